/** Staff may hand a closed paper over. But their decision does not cover what happens to its record afterwards. */

import { hasPublicCopies, isSealed } from "@attestry/core/internal/register";
import type { RecordState, Rules } from "@attestry/core/register";
import type { DisclosureDecision, Paper } from "@attestry/vault/internal/papers";
import { readVisibility } from "../records/audience/read-visibility.ts";
import { anonymousViewer, registrarViewer } from "../records/audience/viewer.ts";
import { isUnderReview } from "../records/audience/withdrawals.ts";
import type { ReadContext } from "../store/state/register-context.ts";
import { isPublicPaper, listValidClaims, mayReadPaper } from "./paper-access.ts";

async function isClosedBy(context: ReadContext, paper: Paper, record: RecordState): Promise<boolean> {
  if (paper.kind === "scan") return !(await isPublicPaper(context, paper, record));
  return (await readVisibility(context, anonymousViewer, record)).secrecy !== "none";
}

export async function isClosedPaper(context: ReadContext, paper: Paper): Promise<boolean> {
  for (const { register, number } of await listValidClaims(context, paper)) {
    const record = await context.reader.readRecord(register, number);
    if (record !== undefined && (await isClosedBy(context, paper, record))) return true;
  }
  return false;
}

/** Whether the paper was already closed at the decision, and its record is as it was then. */
async function isCovered(
  context: ReadContext,
  paper: Paper,
  record: RecordState,
  { logSize, closedIds }: DisclosureDecision,
): Promise<boolean> {
  const { reader, ruleBook, profiles } = context;
  const { register, number } = record;
  if ((await reader.readSteps(register, number)).some(({ entry }) => entry >= logSize)) return false;
  if ((await reader.listErasures(register, number)).some(({ entryIndex }) => entryIndex >= logSize)) return false;
  if (closedIds !== undefined) return closedIds.includes(paper.originalId);
  if (await isUnderReview(context, record)) return false;
  // Later rules, or the office's own profile, may be what closed it.
  const effectOf = (rules: Rules): string =>
    [hasPublicCopies(rules), isSealed(rules, record), rules.visibility.confidentialBy].join();
  const earlier = ruleBook.history(register).findLast(({ entryIndex = logSize }) => entryIndex < logSize);
  if (earlier === undefined || effectOf(earlier.rules) !== effectOf(ruleBook.current(register).rules)) return false;
  const { access } = await readVisibility(context, anonymousViewer, record, ["access"]);
  return access === "public" || (await profiles.read(register)).version === 0;
}

export async function mayStayDisclosed(
  context: ReadContext,
  paper: Paper,
  decision: DisclosureDecision,
): Promise<boolean> {
  const claims = await listValidClaims(context, paper);
  for (const claim of claims) {
    const record = await context.reader.readRecord(claim.register, claim.number);
    if (record === undefined) continue;
    if (!(await mayReadPaper(context, paper, claim, registrarViewer))) return false;
    if ((await isClosedBy(context, paper, record)) && !(await isCovered(context, paper, record, decision)))
      return false;
  }
  return claims.length > 0 || !paper.awaitsUpgrade;
}
