/** The helpers that the routes of registers share. */

import { isAttestryError } from "@attestry/core";
import type { RegisterParty } from "@attestry/core/register";
import {
  type ActionFacts,
  type ActionName,
  type Principal,
  principalIfAny,
  principalOf,
  withRegisterRoles,
} from "@attestry/notary/internal/access";
import type { AccessControl } from "@attestry/notary/internal/access-store";
import type { FastifyRequest } from "fastify";
import type { Viewer } from "../model/viewer.ts";
import { accountViewerFor } from "../records/audience/viewer.ts";
import type { Registers } from "../registers.ts";
import type { RegisterParams } from "./value-schemas.ts";

/** The caller as a viewer, by the roles of their account alone. @param register default: the one in the address */
export function accountViewerOf(request: FastifyRequest, register?: string): Viewer {
  const requestPrincipal = principalIfAny(request);
  const urlRegister = (request.params as Partial<RegisterParams>).register;
  const principal =
    requestPrincipal && register !== undefined && register !== urlRegister
      ? principalInOtherRegister(requestPrincipal, urlRegister, register)
      : requestPrincipal;
  return accountViewerFor(principal);
}

/** The request's principal has the roles that count only in the URL's register, which must not count in another. */
function principalInOtherRegister(principal: Principal, urlRegister: string | undefined, register: string): Principal {
  const limitedRoles = principal.registerRoles
    ?.filter((limitedRole) => limitedRole.register === urlRegister)
    .map(({ role }) => role);
  return withRegisterRoles({ ...principal, roles: principal.roles.difference(new Set(limitedRoles)) }, register);
}

/**
 * Identifies the viewer by their account, and by their pass or the passkey that opened their session.
 * @throws NOT_FOUND, POLICY_UNAUTHORISED for a pass that is not valid
 */
export async function viewerOf(
  registers: Registers,
  request: FastifyRequest,
  register: string = (request.params as RegisterParams).register,
): Promise<Viewer> {
  const pass = request.headers["x-attestry-pass"];
  const account = accountViewerOf(request, register);
  const proof = { pass: typeof pass === "string" ? pass : undefined, sessionParty: request.principal?.sessionParty };
  return registers.identifyViewer(register, proof, account);
}

/** Whether `viewerOf` has a key to check. */
export function hasKeyProof({ headers, principal }: FastifyRequest): boolean {
  return headers["x-attestry-pass"] !== undefined || principal?.sessionParty !== undefined;
}

/**
 * The official or holder that the request's pass identifies. A pass that is not valid is refused later, by the route.
 */
export async function findKnownSender(
  registers: Registers,
  request: FastifyRequest,
): Promise<RegisterParty | undefined> {
  try {
    const { parties } = await viewerOf(registers, request);
    return await registers.findKnownParty((request.params as RegisterParams).register, parties);
  } catch (error) {
    if (isAttestryError(error)) return undefined;
    throw error;
  }
}

/** Returns a function that records what the request's principal is about to do. */
export function createActionLogger(
  access: AccessControl | undefined,
  request: FastifyRequest,
  action: ActionName,
  facts: ActionFacts,
): () => Promise<void> {
  return async () => void (await access?.actions.record(principalOf(request), action, facts));
}
