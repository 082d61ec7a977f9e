/** The helpers that the routes of registers share. */

import { isAttestryError } from "@attestry/core";
import type { Party } from "@attestry/core/register";
import type { FastifyRequest } from "fastify";
import type { Access } from "../../access/access.ts";
import type { ActionName, Facts } from "../../access/action-event.ts";
import { principalIfAny, principalOf } from "../../access/hook.ts";
import { can } from "../../access/roles.ts";
import { anybody, type Viewer, withParties } from "../audience/viewer.ts";
import type { Registers } from "../registers.ts";
import type { RegisterParams } from "./values.ts";

export const tags: string[] = ["registers"];
export const security: { administrator: string[] }[] = [{ administrator: [] }];

/** The caller as a viewer, by the roles of their account alone. */
export function accountOf(request: FastifyRequest): Viewer {
  const principal = principalIfAny(request);
  if (principal === undefined || !can(principal, "register:read")) return anybody;
  const isOfficer = can(principal, "register:decide");
  const isAuditor = !isOfficer || principal.roles.has("auditor");
  return {
    roles: [...(isOfficer ? (["officers"] as const) : []), ...(isAuditor ? (["auditors"] as const) : [])],
    parties: [],
  };
}

/**
 * Identifies the viewer by account and by pass.
 * @throws NOT_FOUND, POLICY_UNAUTHORISED for a pass that is not valid
 */
export async function viewerOf(registers: Registers, request: FastifyRequest): Promise<Viewer> {
  const pass = request.headers["x-attestry-pass"];
  if (typeof pass !== "string") return accountOf(request);
  return withParties(accountOf(request), await registers.checkPass((request.params as RegisterParams).register, pass));
}

/**
 * The official or holder that the request's pass identifies. A pass that is not valid is refused later, by the route.
 */
export async function findKnownSender(registers: Registers, request: FastifyRequest): Promise<Party | undefined> {
  try {
    const { parties } = await viewerOf(registers, request);
    return await registers.findKnown((request.params as RegisterParams).register, parties);
  } catch (error) {
    if (isAttestryError(error)) return undefined;
    throw error;
  }
}

/** Returns a function that records what the request's principal is about to do. */
export function announcement(
  access: Access | undefined,
  request: FastifyRequest,
  action: ActionName,
  facts: Facts,
): () => Promise<void> {
  return async () => void (await access?.actions.record(principalOf(request), action, facts));
}
