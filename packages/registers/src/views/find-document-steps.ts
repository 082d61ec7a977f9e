/** Finds the registered steps that a document supports. A hidden step is treated as if it did not exist. */

import { encodeHex, sha256 } from "@attestry/core";
import type { PaperStep } from "@attestry/core/client";
import { confirmsFiles, isRecordedInError } from "@attestry/core/internal/register";
import { type Hash, isPartlyGranted } from "@attestry/core/register";
import type { HistoryStep } from "../model/history-step.ts";
import type { DocumentAnswer } from "../model/register-kind.ts";
import type { Shown, Viewer } from "../model/viewer.ts";
import { computeScanHashes } from "../records/scan-hashes.ts";
import { documentKey, exactRange } from "../store/index/index-keys.ts";
import type { ReadContext } from "../store/state/register-context.ts";
import { skipMismatch } from "../store/state/skip-mismatch.ts";
import { createRegisterView, type RegisterView } from "./register-view.ts";

/** One deed may be for several titles, and the file of an import supports thousands of steps. */
const maxSteps = 8;
const maxCandidates = 200;

/** The kinds of data that are read to describe a step. */
const requiredItemKinds = ["record", "history", "record-value"];

export interface DocumentSteps {
  readonly steps: readonly Shown<PaperStep>[];
  readonly incomplete?: true;
}

/**
 * Oldest first, in each register. If damage may hide a step, every empty result is flagged as incomplete. So the
 * result neither denies that a step exists nor reveals which document has a hidden one.
 * @param viewerIn an account's roles may count in one register only
 * @param key from the code of an order's certified copy
 */
export async function findStepsByDocument(
  context: ReadContext,
  hash: Hash,
  viewerIn: (register: string) => Promise<Viewer>,
  key?: string,
): Promise<DocumentSteps> {
  const isCaughtUp = await context.searchIndex.catchUp();

  const searchedRegisters: string[] = [];
  const answers: DocumentAnswer[] = [];
  const orderSteps: HistoryStep[] = [];
  for (const register of context.ruleBook.registers) {
    const view = createRegisterView(context, register, await viewerIn(register));
    if (!maySeeAnyStep(view)) continue;
    const { scan, candidates } = await findCandidates(context, register, hash);
    const lookup = { register, viewer: view.viewer, hash, key, scan, maxCount: maxSteps - answers.length };
    const found = await context.kindOf(register).describeDocument(context, lookup, candidates);
    searchedRegisters.push(register);
    answers.push(...found.answers);
    orderSteps.push(...(found.orderSteps ?? []));
  }

  const isComplete = isCaughtUp && (answers.length > 0 || (await provesAbsence(context, searchedRegisters)));
  return {
    steps: withoutStandingOfFreezes(withoutMistakes(answers), orderSteps),
    ...(!isComplete && { incomplete: true }),
  };
}

function maySeeAnyStep({ grants, viewer, rules }: RegisterView): boolean {
  return isPartlyGranted(grants, "step") || viewer.parties.length > 0 || confirmsFiles(rules);
}

/** The steps that the index has under the file's hash, or under the salted hash that the file would have as a scan. */
async function findCandidates(context: ReadContext, register: string, hash: Hash) {
  const { searchIndex, ruleBook } = context;
  const hasScans = ruleBook.history(register).some((file) => "record" in file.rules.steps);
  const scan = hasScans ? await computeScanHashes(context, register, hash) : undefined;

  const keys = (scan ? [hash, scan.saltedHash] : [hash]).map((named) => exactRange(documentKey(register, named)));
  const candidates = await searchIndex.readLoggedStepsAt(searchIndex.find([keys], { maxCount: maxCandidates }));
  return { scan, candidates };
}

async function provesAbsence({ issuer, searchIndex }: ReadContext, registers: readonly string[]): Promise<boolean> {
  const { mismatches } = issuer.notaryState.log;
  const isDamaged = registers.some((register) => requiredItemKinds.some((kind) => mismatches.has({ register, kind })));
  return !isDamaged && searchIndex.checkComplete().catch(skipMismatch(false));
}

/** Drops the mistaken steps if the file is on record where it belongs. That does not make a mistaken certified copy valid. */
function withoutMistakes(answers: readonly DocumentAnswer[]): readonly DocumentAnswer[] {
  const copies = answers.filter(({ shown }) => shown.caption !== undefined);
  if (copies.length > 0 && copies.every(({ shown }) => isRecordedInError(shown))) return copies;

  const standing = answers.filter(({ shown }) => !isRecordedInError(shown));
  return standing.length > 0 ? standing : answers;
}

/**
 * A freeze or a release names the court's step that it carries out, and that step's documents. It does not say whether
 * the order holds: a freeze outlasts a stay, and a reinstatement does not bring it back. So if the order itself gives no
 * answer, its standing is unknown.
 */
function withoutStandingOfFreezes(
  answers: readonly DocumentAnswer[],
  orderSteps: readonly HistoryStep[],
): Shown<PaperStep>[] {
  if (answers.some(({ shown }) => shown.order !== undefined)) return answers.map(({ shown }) => shown);

  const orderHashes = orderSteps.map(({ registeredStep }) => encodeHex(sha256(registeredStep.step)));
  return answers.map(({ step, shown }) => {
    const { ended: _, ...withoutEnding } = shown;
    return step.documents.some((hash) => orderHashes.includes(hash)) ? { ...withoutEnding, incomplete: true } : shown;
  });
}
