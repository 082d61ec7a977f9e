/** Audits the rows that have no entry in the log: uploads, labels, and pending custody events. */
import { thumbprintUri } from "@attestry/core";
import type { StoredObject } from "../catalogue/catalogue.ts";
import { examineLabel } from "../labels.ts";
import { pages } from "../pages.ts";
import { isOwnEvent } from "../state/pending.ts";
import { isLabelStated } from "../state/stated.ts";
import { isUploadWhole } from "../state/uploads.ts";
import { reasonOf, type VaultAudit } from "./context.ts";

const pageSize = 500;
const maxPending = 10_000;
/** The most seconds between an erasure and the removal of the object's label. */
const labelDelay = 30;

/** Yields after each row. */
export async function* checkUnlogged(audit: VaultAudit): AsyncGenerator<void> {
  for (const check of [checkUploads, checkLabels, checkPending]) {
    try {
      yield* check(audit);
    } catch (error) {
      audit.found.push({ record: "storage", problem: "unreadable", at: {}, message: reasonOf(error) });
    }
    yield;
  }
}

async function* checkUploads({ catalogue, isSealed, keys, found }: VaultAudit): AsyncGenerator<void> {
  const readObject = (id: string) => catalogue.readObject(id).catch(() => undefined); // harmless: reported
  if (isSealed === undefined) return;
  for await (const upload of pages((after) => catalogue.listUploads(after, pageSize))) {
    const { id, seal } = upload;
    const at = { object: id };
    // An upload without a seal is from the first releases, and counts as removed.
    if (seal !== undefined && !(await isUploadWhole(upload, isSealed, keys))) {
      found.push({ record: "upload", problem: "changed", at, message: `Upload ${id} was inserted or edited.` });
    } else if ((await readObject(id)) && (await catalogue.readUpload(id))) {
      found.push({ record: "upload", problem: "older", at, message: `Upload ${id} was stored, but is there again.` });
    }
    yield;
  }
}

async function* checkLabels({ catalogue, keys, found }: VaultAudit): AsyncGenerator<void> {
  const read = async (after: string | undefined) =>
    (await catalogue.listLabelled(after, pageSize)).map((id) => ({ id }));
  for await (const { id } of pages(read)) {
    // harmless: reported
    const key = (await catalogue.readUpload(id)) ?? (await catalogue.readObject(id).catch(() => undefined));
    const parts = await catalogue.readLabel(id);
    const at = { object: id };
    if (key === undefined && parts.length > 0) {
      found.push({ record: "label", problem: "extra", at, message: `The label ${id} belongs to no object.` });
    } else if (key !== undefined && parts.length > 0 && isLongErased(key)) {
      const message = `The label of object ${id} is there, although the object was erased.`;
      found.push({ record: "label", problem: "extra", at, message });
    } else if (key !== undefined && keys !== undefined && (await examineLabel(keys, key, parts)) === "damaged") {
      const message = `The label of object ${id} was changed, or is another object's.`;
      found.push({ record: "label", problem: "changed", at, message });
    }
    yield;
  }
}

/** Reports an object that was stored with a file name, and has none now. */
export async function checkFileName({ catalogue, keys, log, found }: VaultAudit, row: StoredObject): Promise<void> {
  const { id, state, storedIndex } = row;
  if (state !== "whole" || !isLabelStated(id, (await log.entry(storedIndex))?.facts)) return;
  const parts = await catalogue.readLabel(id, "file");
  const label = keys && (await examineLabel(keys, row, parts));
  if (parts.length > 0 && (typeof label !== "object" || "file" in label)) return;
  if ((await catalogue.readObject(id))?.state !== "whole") return; // the object was erased meanwhile
  found.push({
    record: "label",
    problem: "missing",
    at: { object: id },
    message: `The label of object ${id} is missing.`,
  });
}

/** Whether the object was erased so long ago that its label, which is removed just afterwards, must be gone. */
function isLongErased(row: object & { readonly erasedAt?: number | undefined }): boolean {
  return row.erasedAt !== undefined && Date.now() / 1000 - row.erasedAt > labelDelay;
}

async function* checkPending({ catalogue, issuers, found }: VaultAudit): AsyncGenerator<void> {
  for (const row of await catalogue.listPending(maxPending)) {
    if (isOwnEvent(row, (thumbprint) => issuers.includes(thumbprintUri(thumbprint)))) continue;
    const { objectId: object, sequence } = row;
    const message = `Custody event ${sequence} of ${object} waits for the log, but the notary did not record it.`;
    found.push({ record: "event", problem: "extra", at: { object, sequence }, message });
    yield;
  }
}
