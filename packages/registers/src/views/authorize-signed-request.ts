/**
 * Authorizes a signed request before anything is answered that depends on the register. A sender who may not see an
 * application or order gets the answer for an unused number, whether their signature is valid or not.
 */

import { AttestryError, isAttestryError } from "@attestry/core";
import {
  type Hash,
  isPublicRegister,
  partyOf,
  type Rules,
  readApproval,
  type WrittenApproval,
} from "@attestry/core/register";
import type { Viewer } from "../model/viewer.ts";
import { withParties, withRemovals } from "../records/audience/viewer.ts";
import { findValidSigner } from "../records/recovery/recovery-history.ts";
import { stepHashOf } from "../store/state/application-state.ts";
import { applicationNotFoundError, type ReadContext } from "../store/state/register-context.ts";
import { findRelation, toVisibleReason, type ViewerRelation } from "./application-view.ts";
import { createRegisterView } from "./register-view.ts";

export interface SignedRequest {
  readonly register: string;
  readonly number: number;
  readonly viewer: Viewer;
  /** Undefined if a role authorizes the request instead. */
  readonly approval?: WrittenApproval;
  /** Returns the hash that is signed, given the step's hash; by default, the step's hash itself is signed. */
  readonly signedHashOf?: (stepHash: Hash) => Hash;
}

/**
 * Runs the operation if the viewer or the signer may see the application.
 * @param operation checks the signature itself
 * @returns its result, and the viewer together with the signer
 * @throws MALFORMED_KEY, NOT_FOUND, and the errors of `operation`
 */
export async function runIfVisible<T>(
  context: ReadContext,
  { register, number, viewer: sender, approval, signedHashOf = (hash) => hash }: SignedRequest,
  operation: () => Promise<T>,
): Promise<[T, Viewer]> {
  const { rules } = context.ruleBook.current(register);
  const viewer = await withRemovals(context, register, sender);
  const signers = approval === undefined ? [] : [partyOf(readApproval(approval).key)];
  /** Undefined unless the viewer, or a signer with a valid signature, may see the application. */
  const findVisible = async (): Promise<ViewerRelation | undefined> => {
    const application = await createRegisterView(context, register, viewer).readApplication(number);
    if (application === undefined) return undefined;
    const viewerWithSigner = await withSigner(rules, viewer, signedHashOf(stepHashOf(application)), approval);
    return findRelation(context, rules, viewerWithSigner, application);
  };
  if (!isPublicRegister(rules)) {
    signedHashOf("0".repeat(64)); // a malformed reason is refused before the application is looked up
    if ((await findVisible()) === undefined) throw applicationNotFoundError(register, number);
  }
  try {
    return [await operation(), withParties(viewer, signers)];
  } catch (error) {
    const isConflict = isAttestryError(error) && error.code === "CONFLICT_EXISTS";
    const relation = isConflict ? await findVisible() : undefined;
    if (relation?.application.state !== "refused") throw error;
    const { message } = toVisibleReason(relation.application, relation);
    throw new AttestryError("CONFLICT_EXISTS", `Application ${number} was already decided. It was refused: ${message}`);
  }
}

/** The viewer, together with the signer if the signature is valid. */
export async function withSigner(
  rules: Rules,
  viewer: Viewer,
  hash: Hash,
  approval: WrittenApproval | undefined,
): Promise<Viewer> {
  const signer = approval && (await findValidSigner(approval, hash, rules.page));
  return signer === undefined ? viewer : withParties(viewer, [signer]);
}
