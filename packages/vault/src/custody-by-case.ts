/** Reads custody events with the cases that they may belong to. */
import { vaultActionOf } from "@attestry/core/internal/orders";
import type { CaseDeps } from "./case-actions.ts";
import { type AttributedRecord, attributeEvents, type CopyLink, type Filing, filedCaseIdOf } from "./event-cases.ts";
import type { ProvedObject } from "./state/object-reader.ts";

type CustodyByCaseDeps = Pick<CaseDeps, "reader" | "lookup" | "exhibits" | "caseFiles">;

/** As `Vault.readCustodyByCase`. */
export async function readCustodyByCase(deps: CustodyByCaseDeps, ref: string): Promise<AttributedRecord[]> {
  await deps.lookup.findLatest(ref);
  const records = await Array.fromAsync(await deps.lookup.findAll(ref), (object) => readAttributed(deps, object));
  return records.flat().sort((a, b) => a.entryIndex - b.entryIndex);
}

async function readAttributed(deps: CustodyByCaseDeps, object: ProvedObject): Promise<AttributedRecord[]> {
  const { reader, lookup, exhibits, caseFiles } = deps;
  const records = await reader.readEvents(object);
  const otherObjects = (await exhibits.loadGroup(object)).objects.filter(({ id }) => id !== object.id);
  const otherRecords = await Array.fromAsync(otherObjects, ({ id }) => lookup.readCustodyEvents(id));
  const filings: Filing[] = [];
  let link: CopyLink | undefined;
  for (const record of [records, ...otherRecords].flat().sort((a, b) => a.entryIndex - b.entryIndex)) {
    if (link === undefined && vaultActionOf(record.event) === "linked")
      link = { event: record.event, header: (await lookup.findLatest(record.event.objectId)).header };
    const caseId = filedCaseIdOf(record.event);
    if (caseId !== undefined) filings.push({ ...record, caseFile: await caseFiles.getById(caseId) });
  }
  return attributeEvents(records, object.header, filings, link);
}
