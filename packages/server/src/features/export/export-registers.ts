/** The registers' part of an export: a file for each record, and its rows in the tables. */

import { encodeBase64, encodeHex } from "@attestry/core";
import type { RegisterRecord } from "@attestry/core/client";
import { fallbackIf } from "@attestry/core/internal/fallback";
import type { Notary } from "@attestry/notary/internal/notary";
import type { ArchivedRecord, Attachment, RegisterDescription } from "@attestry/registers/internal/registers";
import type { Requester } from "@attestry/vault/internal/papers";
import type { Vault } from "@attestry/vault/internal/vault";
import { type ExportPage, type Row, type TableName, toSafeName } from "./export-page.ts";
import { isDamage, locateStoredFile } from "./export-stored-files.ts";

interface RecordDeps {
  readonly vault?: Vault | undefined;
  readonly requester: Requester;
  readonly notary: Pick<Notary, "proofFile">;
}

const folderOf = (register: string): string => `registers/${toSafeName(register, 8)}`;
const yesOrNo = (isTrue: boolean): string => (isTrue ? "yes" : "no");

export async function addRegister(
  page: ExportPage,
  { notary }: RecordDeps,
  register: string,
  { ruleFiles, profile, missingCount }: RegisterDescription,
): Promise<void> {
  for (const { version, text, entryIndex } of ruleFiles) {
    const path = `${folderOf(register)}/rules-${version}-entry-${entryIndex}.json`;
    page.addFile(path, text);
    page.addFile(`${path}.proof`, await notary.proofFile(entryIndex));
  }
  if (profile !== undefined) page.addJson(`${folderOf(register)}/profile.json`, profile);
  if (missingCount === 0) return;
  const message = `The notary's database lacks ${missingCount} of the records that its log has in the register ${register}.`;
  page.addProblem({ code: "missing", register, message });
}

export async function addRecord(page: ExportPage, deps: RecordDeps, archived: ArchivedRecord): Promise<void> {
  const { record, publicRecord, closed, versions, erasures, openings, attachments } = archived;
  const { register, number } = record;
  const name = toSafeName(number, 16);
  const path = `${folderOf(register)}/records/${name.slice(-2)}/${name}.json`;
  const proofOf = async (index: number): Promise<string> => encodeBase64(await deps.notary.proofFile(index));
  const images = (await Array.fromAsync(attachments, (attachment) => describeImage(deps, attachment))).filter(
    (image) => image !== undefined,
  );
  page.addJson(path, {
    closed,
    record,
    public: publicRecord ?? null,
    images,
    values: Array.from(openings, ([digest, { salt, field, value }]) => ({
      digest,
      salt: encodeHex(salt),
      field,
      value,
    })),
    versions: await Array.fromAsync(versions, async ({ version, step, entryIndex }) => ({
      version,
      step: encodeBase64(step),
      proof: await proofOf(entryIndex),
    })),
    erasures: await Array.fromAsync(erasures, async ({ body, entryIndex }) => ({
      erasure: encodeBase64(body),
      proof: await proofOf(entryIndex),
    })),
  });
  const addRow = (table: TableName, row: Row, isPublic: boolean): void =>
    page.addRow(table, [register, number, ...row, yesOrNo(isPublic)]);
  addRow("records", [record.version, record.state, closed.join(" "), path], publicRecord?.state === record.state);
  // A row is public only if the public's view of the record gives the very same row.
  const publicRows = new Set((publicRecord ? listRows(publicRecord, archived) : []).map((row) => JSON.stringify(row)));
  for (const [table, row] of listRows(record, archived))
    addRow(table, row, publicRows.has(JSON.stringify([table, row])));
  for (const { version, values } of versions) {
    const publicChanges = publicRecord?.steps.find((step) => step.version === version)?.changes ?? [];
    for (const { field, value } of values) {
      const isPublic = publicChanges.some(({ verb, role, text }) => verb === "set" && role === field && text === value);
      if (value !== undefined) addRow("field-history", [version, field, value], isPublic);
    }
  }
  for (const { version, kind, id, state, file, isPublic } of images) {
    addRow("images", [version, kind, id, state, file], isPublic);
    const message = `An image of version ${version} of record ${number} in the register ${register} cannot be read.`;
    if (state === "unreadable") page.addProblem({ code: "damaged", register, item: number, message });
  }
}

interface Image extends Omit<Attachment, "ref"> {
  readonly state: "whole" | "erased" | "unreadable";
  readonly id?: string;
  readonly file?: string;
}

/** Undefined for a document that the export leaves out, and reports with the stored files. */
async function describeImage(
  { vault, requester }: RecordDeps,
  { ref, ...attachment }: Attachment,
): Promise<Image | undefined> {
  const unreadable: Image = { ...attachment, isPublic: false, state: "unreadable" };
  if (vault === undefined || ref === undefined) return unreadable;
  const describe = async (): Promise<Image | undefined> => {
    const object = await vault.readObject(ref);
    if (object.state === "erased") return { ...attachment, isPublic: false, state: "erased", id: object.id };
    if (attachment.kind === "document" && !(await vault.papers.allows(requester, "object:export", object)))
      return undefined;
    return { ...attachment, state: "whole", id: object.id, file: (await locateStoredFile(vault, object)).path };
  };
  return describe().catch(fallbackIf(isDamage, unreadable));
}

function listRows(record: RegisterRecord, { wrongLinks }: ArchivedRecord): (readonly [TableName, Row])[] {
  const inTable = (table: TableName, rows: readonly Row[]) => rows.map((row) => [table, row] as const);
  const { holders, entries, parcels, fields, links = [], steps } = record;
  return [
    ...inTable(
      "holders",
      holders.map(({ party, name, share, joint }) => [party, name, share, joint]),
    ),
    ...inTable(
      "entries",
      entries.map(({ id, kind, party, name, text, rank, amount, currency, until, order }) => [
        id,
        kind,
        party,
        name,
        text,
        rank,
        amount,
        currency,
        until,
        order,
      ]),
    ),
    ...inTable(
      "parcels",
      parcels.map(({ number, area, statedArea }) => [number, area, statedArea]),
    ),
    ...inTable(
      "fields",
      fields.flatMap(({ name, value }) => (value === undefined ? [] : [[name, value]])),
    ),
    ...inTable(
      "links",
      links.map(({ kind, record: linked }) => [kind, linked, yesOrNo(wrongLinks.includes(linked))]),
    ),
    ...inTable(
      "versions",
      steps.map(({ version, name, application, lodgedAt, registeredAt, entryIndex, closed, opened }) => [
        version,
        name,
        application,
        lodgedAt,
        registeredAt,
        entryIndex,
        closed?.join(" | "),
        opened?.join(" | "),
      ]),
    ),
    // The table of the fields' history has each value that was set, in full.
    ...inTable(
      "changes",
      steps.flatMap(({ version, changes = [] }) =>
        changes
          .filter(({ verb }) => verb !== "set")
          .map(({ verb, role, from, to, share, amount, currency, text }) => [
            version,
            verb,
            role,
            from,
            to,
            share,
            amount,
            currency,
            text,
          ]),
      ),
    ),
  ];
}
