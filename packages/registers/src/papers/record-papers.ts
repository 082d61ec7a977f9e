/** Finds a record's papers, for erasing them. */
import { AttestryError } from "@attestry/core";
import type { RecordName } from "@attestry/vault/internal/papers";
import type { Vault } from "@attestry/vault/internal/vault";
import { documentsOf } from "../applications/application-documents.ts";
import { wasEverFed } from "../records/audience/withdrawals.ts";
import { listScanSubjects } from "../records/record-scans.ts";
import { computeScanHashes, scanSubjectOf } from "../records/scan-hashes.ts";
import type { DocumentNote } from "../store/register-store.ts";
import type { ReadContext } from "../store/state/register-context.ts";

/** The documents of all the record's applications. */
export async function* listDocuments(
  { reader }: ReadContext,
  { register, number }: RecordName,
): AsyncGenerator<DocumentNote> {
  const steps = await reader.readSteps(register, number);
  const { knownItems: listed } = await reader.listApplications(register, { record: number }, 10_000);
  for (const applicationNumber of new Set([...steps, ...listed].map((item) => item.number))) {
    const application = await reader.readApplication(register, applicationNumber);
    if (application !== undefined) yield* documentsOf(application);
  }
}

/** The subjects of the papers that a feed has stored for the record's alarms. Such a scan has no claim. */
export async function listAlarmSubjects(
  context: ReadContext,
  vault: Pick<Vault, "readObject">,
  { register, number }: RecordName,
): Promise<string[]> {
  if (!wasEverFed(context, register)) return [];
  if (context.feedFacts === undefined)
    throw new AttestryError("POLICY_FORBIDDEN", `This server has no feeds, so it cannot find all files of ${number}.`);
  const papers = await context.feedFacts.listAlarmPapers(register, number);
  return Array.fromAsync(papers, async (paper) => ("id" in paper ? await vault.readObject(paper.id) : paper).subject);
}

/**
 * The subjects under which the vault may have the record's papers.
 * @param fileHash only those with this SHA-256
 * @throws POLICY_FORBIDDEN if all are asked for, and the record no longer names one
 */
export async function listPaperSubjects(
  context: ReadContext,
  vault: Pick<Vault, "readObject">,
  { register, number }: RecordName,
  fileHash?: string,
): Promise<Set<string>> {
  const subjects = new Set<string>();
  for await (const { hash, object } of listDocuments(context, { register, number }))
    if (fileHash === undefined || hash === fileHash) subjects.add((await vault.readObject(object)).subject);
  if (fileHash !== undefined)
    return subjects.add(scanSubjectOf(register, (await computeScanHashes(context, register, fileHash)).id));
  const record = await context.reader.readRecord(register, number);
  for (const subject of record === undefined ? [] : await listScanSubjects(context, record)) {
    const message =
      "Nothing was erased: the value that named a scan is erased. Name each document by its id or SHA-256.";
    if (subject === undefined) throw new AttestryError("POLICY_FORBIDDEN", message);
    subjects.add(subject);
  }
  return subjects;
}
