/**
 * Authorizes a signed request before anything is answered that depends on the register. Whoever may not see an
 * application or order gets the answer for an unused number, whether their signature is valid or not.
 */
import { isAttestryError } from "@attestry/core";
import {
  checkApprovals,
  type Hash,
  isPublicRegister,
  partyOf,
  type Rules,
  readApproval,
  type WrittenApproval,
} from "@attestry/core/register";
import { type Viewer, withParties } from "../audience/viewer.ts";
import { type Application, hashOf } from "../state/application.ts";
import { noApplication, type ReadContext } from "../state/context.ts";
import { relationTo } from "./application.ts";

export interface SignedRequest {
  readonly register: string;
  readonly number: number;
  readonly viewer: Viewer;
  /** Undefined where a role takes its place. */
  readonly signed?: WrittenApproval;
  /** What is signed, given the step's hash; default: that hash. */
  readonly hashFor?: (step: Hash) => Hash;
}

/**
 * Runs the operation if the viewer or the signer may see the application.
 * @param operation checks the signature itself
 * @returns its result, and the viewer together with the signer
 * @throws MALFORMED_KEY, NOT_FOUND, and what `operation` throws
 */
export async function ifVisible<T>(
  context: ReadContext,
  { register, number, viewer, signed, hashFor = (hash) => hash }: SignedRequest,
  operation: () => Promise<T>,
): Promise<[T, Viewer]> {
  const { rules } = context.rules.current(register);
  const signers = signed === undefined ? [] : [partyOf(readApproval(signed).key)];
  if (!isPublicRegister(rules)) {
    const isVisible = async (application: Application): Promise<boolean> => {
      const known = await withSigner(rules, viewer, hashFor(hashOf(application)), signed);
      return (await relationTo(context, rules, known, application)) !== undefined;
    };
    hashFor("0".repeat(64)); // a malformed reason is refused before the application is looked up
    const application = await context.reader.readApplication(register, number);
    if (application === undefined || !(await isVisible(application))) throw noApplication(register, number);
  }
  return [await operation(), withParties(viewer, signers)];
}

/** The viewer, together with the signer if the signature is valid. */
export async function withSigner(
  rules: Rules,
  viewer: Viewer,
  hash: Hash,
  signed: WrittenApproval | undefined,
): Promise<Viewer> {
  if (signed === undefined) return viewer;
  try {
    return withParties(viewer, await checkApprovals(hash, [readApproval(signed)], rules.page));
  } catch (error) {
    if (isAttestryError(error)) return viewer;
    throw error;
  }
}
