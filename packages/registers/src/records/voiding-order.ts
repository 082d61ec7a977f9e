/** Finds the court's order that has struck an instrument. */

import { voidSubject } from "@attestry/core/internal/proofs";
import { findVoidingOrder, voidLinkKind } from "@attestry/core/internal/register";
import { isGranted, isPublicRegister, type RecordState, type Rules } from "@attestry/core/register";
import type { HistoryStep } from "../model/history-step.ts";
import type { RegisterApplication } from "../store/state/application-state.ts";
import { endingClaimsOf } from "../store/state/paper-endings.ts";
import type { ReadContext } from "../store/state/register-context.ts";

/**
 * The number under which the order is recorded; undefined if the instrument is not void.
 * @param application for a record as it will be after this application's step
 * @throws UNAVAILABLE_MISMATCH
 */
export async function readVoidingOrder(
  context: ReadContext,
  record: RecordState,
  application?: RegisterApplication,
): Promise<string | undefined> {
  if (!record.links.some(({ kind }) => kind === voidLinkKind)) return undefined;
  const digest = record.fields.find(({ name }) => name === "counter-wrong")?.digest;
  const wrongValue =
    digest && (await (await context.loadSecrets()).decryptAll([digest], application, [record]))(digest)?.value;
  return findVoidingOrder(record.links, wrongValue);
}

/** For the claim `also` of a paper's statement. The log is public, so it names only an order that everybody may see. */
export function publicVoidSubjects(
  rules: Pick<Rules, "visibility">,
  order: string | undefined,
  digest: Uint8Array,
): string[] {
  return order !== undefined && isOrderPublic(rules) ? [voidSubject(order, digest)] : [];
}

export function isOrderPublic(rules: Pick<Rules, "visibility">): boolean {
  return isPublicRegister(rules) && isGranted(rules.visibility.public, "links");
}

/**
 * Revokes a paper that was just issued of a void instrument. Its proof then carries the revocation, so that no verifier
 * of any version lets it pass, even offline.
 */
export async function revokeAsVoid(
  { issuer }: Pick<ReadContext, "issuer">,
  rules: Pick<Rules, "visibility">,
  paper: { readonly subject: string; readonly leafHash: Uint8Array; readonly order: string },
): Promise<void> {
  const ending = { reason: "void", order: isOrderPublic(rules) ? paper.order : undefined } as const;
  await issuer.register(paper.leafHash, endingClaimsOf(paper.subject, paper.leafHash, ending));
}

/** The step that has linked the order; undefined if the instrument is not void. @throws UNAVAILABLE_MISMATCH */
export async function findVoidingStep(
  context: ReadContext,
  record: RecordState,
  history: readonly HistoryStep[],
): Promise<HistoryStep | undefined> {
  const order = await readVoidingOrder(context, record);
  if (order === undefined) return undefined;
  return history.findLast(({ parsedStep }) =>
    parsedStep.change.some(
      (change) => change.verb === "link" && change.kind === voidLinkKind && change.record === order,
    ),
  );
}
