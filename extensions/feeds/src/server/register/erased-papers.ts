/** An office's own system keeps a paper that was erased here, and may export it again with other bytes. */
import type { Hash, RecordState } from "@attestry/core/register";
import { findRecordedScan, readValueSetBy, scanSubjectOf } from "@attestry/registers/internal/records";
import type { HistoryStep, ReadContext } from "@attestry/registers/internal/store";
import type { NewClaim } from "@attestry/vault/internal/papers";
import type { ItemToWrite } from "../model/feed-target.ts";
import { papersOf } from "../model/stored-papers.ts";
import { readDocumentIds } from "./stored-files.ts";

async function hasErasedScan(context: ReadContext, papers: readonly NewClaim["paper"][]): Promise<boolean> {
  for (const paper of papers)
    if ("subject" in paper && (await context.vaultPapers?.find(paper.subject))?.state === "erased") return true;
  return false;
}

async function mayRestoreScan(
  context: ReadContext,
  record: RecordState,
  history: readonly HistoryStep[],
  hashes: readonly Hash[],
): Promise<boolean> {
  const steps = history.filter(({ setsScan }) => setsScan);
  if (steps.length === 0)
    return hasErasedScan(context, (await context.feedFacts?.listAlarmPapers(record.register, record.number)) ?? []);
  for (const step of steps) {
    if (step !== steps.at(-1) && !hashes.some((hash) => step.documents.includes(hash))) continue;
    const id = await readValueSetBy(context, record, [step], "counter-scan");
    const scan =
      id === undefined ? undefined : await findRecordedScan(context, record, scanSubjectOf(record.register, id));
    if (scan?.state === "erased") return true;
  }
  return false;
}

async function mayRestoreDocument(
  context: ReadContext,
  { register, number }: RecordState,
  history: readonly HistoryStep[],
  hashes: readonly Hash[],
): Promise<boolean> {
  const fileLists = history.flatMap(({ origin, documents }) =>
    origin === "feed" && documents.length > 0 ? [documents] : [],
  );
  const known = hashes.filter((hash) => fileLists.some((files) => files.includes(hash)));
  const replaced = known.length < hashes.length ? (fileLists.at(-1) ?? []) : [];
  for (const hash of new Set([...hashes, ...replaced])) {
    const { subject } = await readDocumentIds(context, register, number, hash);
    if ((await context.vaultPapers?.find(subject))?.state === "erased") return true;
  }
  return false;
}

const mayRestore = { scan: mayRestoreScan, document: mayRestoreDocument };

/**
 * Whether one of these files is an erased paper of the record, or would take the place of one.
 * @param hashes as `listFileHashes` gives them
 */
export function mayRestoreErasedPaper(
  context: ReadContext,
  record: RecordState,
  history: readonly HistoryStep[],
  hashes: readonly Hash[],
): Promise<boolean> {
  return mayRestore[context.kindOf(record.register).fileType](context, record, history, hashes);
}

/** Several records may get the same scan, so another's erasure can take it while the item's alarm waits. */
export function hasLostScan(context: ReadContext, register: string, item: ItemToWrite): Promise<boolean> {
  return hasErasedScan(context, papersOf(register, item));
}
