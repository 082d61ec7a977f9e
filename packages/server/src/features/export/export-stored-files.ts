/** The vault's part of an export: stored files and cases, each with its label, its custody and their proofs. */

import { encodeBase64, encodeHex } from "@attestry/core";
import { fallbackIf, hasCode } from "@attestry/core/internal/fallback";
import type { Notary } from "@attestry/notary/internal/notary";
import { toIsoTime } from "@attestry/platform/internal/system";
import type { Requester } from "@attestry/vault/internal/papers";
import { toCustodyJson, toObjectJson } from "@attestry/vault/internal/routes";
import type { CustodyRecord, Vault, VaultCase, VaultObject } from "@attestry/vault/internal/vault";
import type { ExportPage, StoredFileEntry } from "./export-page.ts";

export interface StoredFileDeps {
  readonly vault: Vault;
  readonly requester: Requester;
  readonly notary: Pick<Notary, "proofFile">;
}

/** Errors that concern one item, and would come again. */
export const isDamage: (error: unknown) => boolean = hasCode("UNAVAILABLE_MISMATCH", "FATAL_CORRUPT", "NOT_FOUND");

const folderOf = (id: string): string => `vault/files/${id.slice(-2)}`;

/** The notary stores a register's scans and documents inside a message, so that their hashes confirm no guess. */
const wrapperPattern = /^Message-ID: <[0-9a-f]+@attestry\.invalid>\r\n.*?\r\n\r\n/s;
const maxHeadBytes = 8192;

const extensionsByStart: readonly (readonly [RegExp, string])[] = [
  [/^%PDF-/, "pdf"],
  [/^(II\*|MM.\*)/s, "tif"],
  [/^\xff\xd8\xff/, "jpg"],
  [/^\x89PNG/, "png"],
];
/** Any other file ends in `.bin`, so that a double click never runs what somebody has stored. */
const keptExtensions =
  /\.(pdf|tiff?|jpe?g|png|heic|gif|mp4|m4a|mov|mkv|avi|ts|webm|wav|mp3|txt|json|gpx|srt|docx|xlsx|eml|zip)$/i;

/** Where the content of an object that is not erased goes, without the message around it. */
export async function locateStoredFile(vault: Vault, object: VaultObject): Promise<StoredFileEntry> {
  const { id, size, contentHash, contentType, subject } = object;
  const chunks: Buffer[] = [];
  if (contentType === "message/rfc822" && size > 0)
    for await (const chunk of vault.readWithoutLogging(id, 0, Math.min(size, maxHeadBytes)))
      chunks.push(Buffer.from(chunk));
  const start = Buffer.concat(chunks).toString("latin1");
  const head = wrapperPattern.exec(start)?.[0] ?? "";
  const name = (await vault.readLabel(id)).file?.name ?? subject;
  const extension =
    extensionsByStart.find(([pattern]) => pattern.test(start.slice(head.length)))?.[1] ??
    keptExtensions.exec(name)?.[1]?.toLowerCase() ??
    // A feed's scan with one file for each page is an archive of them.
    (head !== "" && start.startsWith("PK", head.length) ? "zip" : "bin");
  return {
    path: `${folderOf(id)}/${id}.${extension}`,
    size: size - head.length,
    sha256: encodeHex(contentHash),
    ...(head !== "" && { head: Buffer.from(head, "latin1").toString("base64") }),
  };
}

/** `withheld`: a record's paper that the exporter may not read. */
type ObjectOutcome = "added" | "no-content" | "withheld";

/** Adds an object, or the problem that it cannot be read. Of an erased object it adds only the facts and the custody. */
export async function addStoredObject(
  page: ExportPage,
  deps: StoredFileDeps,
  object: VaultObject,
): Promise<ObjectOutcome> {
  const { id, state, subject, contentType, size, storedAt } = object;
  const details = await readDetails(deps, object).catch(fallbackIf(isDamage, undefined));
  if (details === undefined) {
    page.addProblem({
      code: "damaged",
      item: id,
      message: `The stored file ${id}, or its record, differs from the notary's log.`,
    });
    return "no-content";
  }
  if (details === "ownerless") {
    const message = `The stored file ${id} was left out: no record has this paper, so nothing says who may read it.`;
    page.addProblem({ code: "sealed", item: id, message });
    return "no-content";
  }
  if (typeof details === "string") return details;
  const { entry, label, exhibit, events, custody, proof, paper } = details;
  const recordClass = paper === undefined ? object.recordClass : undefined;
  const { holds, retainUntil } = exhibit.object;
  const protection = state === "whole" && { holds, retainUntil: Math.max(retainUntil, object.retainUntil) };
  const partOf = exhibit.object.id === id ? undefined : exhibit.object.id;
  const cases = exhibit.cases.map(({ number }) => number);
  const { file, notes } = label ?? {};
  if (entry !== undefined) page.addStoredFile(entry, id);
  page.addJson(`${folderOf(id)}/${id}.about.json`, {
    ...toObjectJson({ ...object, ...protection, ...(paper && { retainUntil: storedAt }) }),
    paper,
    file: entry?.path,
    label: label && { file, notes },
    partOf,
    redactedCopyOf: exhibit.sourceId,
    cases,
    proof: encodeBase64(proof),
    custody,
  });
  page.addRow("files", [
    ...[id, subject, file?.name, state, contentType, entry?.size ?? size, recordClass, toIsoTime(storedAt)],
    ...[retainUntil > storedAt ? toIsoTime(retainUntil) : "", holds.join(" | "), partOf, exhibit.sourceId],
    ...[notes?.title, notes?.officer, notes?.notes, notes?.category, notes?.recorded, entry?.path],
  ]);
  for (const number of cases) page.addRow("case-files", [number, id]);
  addCustodyRows(page, events);
  return entry === undefined ? "no-content" : "added";
}

async function readDetails(deps: StoredFileDeps, object: VaultObject) {
  const { vault, notary } = deps;
  const isErased = object.state === "erased";
  const paper = await vault.papers.read(object);
  // An erased paper is described to its register's staff, so that their earlier exports drop it too.
  if (
    paper !== undefined &&
    !(await vault.papers.allows(deps.requester, isErased ? "custody:read" : "object:export", object))
  ) {
    if (paper.claims.length > 0 || paper.awaitsUpgrade) return "withheld";
    if (isErased) return "no-content";
    return (await vault.papers.allows(deps.requester, "custody:read", object)) ? "ownerless" : "withheld";
  }
  return {
    paper: paper && { records: isErased ? [] : await vault.papers.requireOwner().listRecords(paper) },
    entry: isErased ? undefined : await locateStoredFile(vault, object),
    label: isErased ? undefined : await vault.readLabel(object.id),
    exhibit: await vault.readExhibit(object.id),
    proof: await notary.proofFile(object.entryIndex),
    ...(await proveCustody(deps, await vault.readCustodyEvents(object.id))),
  };
}

async function proveCustody({ notary }: StoredFileDeps, events: readonly CustodyRecord[]) {
  const custody = await Array.fromAsync(events, async (event) => ({
    ...toCustodyJson(event),
    proof: encodeBase64(await notary.proofFile(event.entryIndex)),
  }));
  return { events, custody };
}

function addCustodyRows(page: ExportPage, events: readonly CustodyRecord[]): void {
  for (const { event, entryIndex } of events) {
    const { objectId, sequence, time, action, who, purpose } = event;
    const order = "order" in event ? event.order : undefined;
    page.addRow("custody", [objectId, sequence, toIsoTime(time), action, who, purpose, order, entryIndex]);
  }
}

export async function addCase(page: ExportPage, deps: StoredFileDeps, vaultCase: VaultCase): Promise<void> {
  const { id, number, isOpen } = vaultCase;
  const read = async () => ({
    label: await deps.vault.readLabel(id),
    ...(await proveCustody(deps, await deps.vault.readCaseEvents(id))),
  });
  const details = await read().catch(fallbackIf(isDamage, undefined));
  if (details === undefined)
    return page.addProblem({
      code: "damaged",
      item: number,
      message: `The case ${number} differs from the notary's log.`,
    });
  const { notes } = details.label;
  const openedAt = toIsoTime(vaultCase.openedAt);
  page.addJson(`vault/cases/${id}.json`, { id, number, isOpen, openedAt, notes, custody: details.custody });
  page.addRow("cases", [id, number, isOpen ? "open" : "closed", openedAt, notes?.title, notes?.officer, notes?.notes]);
  addCustodyRows(page, details.events);
}
