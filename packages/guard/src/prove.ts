/** Makes the proof of a row. Its values come from the source, or from the guard if it keeps them. */
import { AttestryError } from "@attestry/core";
import type { NotaryClient, VaultClient } from "@attestry/core/client";
import { encodeRowProof, type ShownRow, type TableDescription } from "@attestry/core/row";
import { type Layout, openNamed } from "./catalogue/named.ts";
import type { Guard } from "./guard.ts";
import { loggedScan } from "./log.ts";
import { keyReader } from "./scan/spill.ts";
import { usage } from "./settings.ts";
import type { Row } from "./sources/source.ts";
import { hashOf, hasValue, keyText, saltOf } from "./state/cells.ts";
import { readRow, type Version } from "./state/rows.ts";
import { lastNumber, readScan } from "./state/scans.ts";
import { type Erased, type Erasure, eraseEarlier, readKept } from "./vault.ts";

export interface RowQuestion {
  readonly table: string;
  /** For a key of several columns: their values with commas between them, or as a JSON array. */
  readonly key: string;
  /** The columns to show in the proof. Default: all. The key's columns are always shown. */
  readonly columns?: readonly string[] | undefined;
  /** The number of the scan as of which the row is proved. Default: the newest. */
  readonly scan?: number | undefined;
  /** Opens the vault, if the values are stored there. The vault records `purpose` as the reason for reading them. */
  vault(): VaultClient;
  readonly purpose: string;
}

type Values = Map<string, string | null>;

/**
 * @returns the text of the proof's file
 * @throws USAGE, NOT_FOUND; VERIFY_DIGEST if a value has changed since the scan and the old one was not stored
 */
export async function proveRow(
  guard: Guard,
  notary: NotaryClient,
  question: RowQuestion,
): Promise<{ row: ShownRow; text: string }> {
  const scan = await loggedScan(guard.state, notary, question.scan);
  const at = scan.tables.findIndex(({ name }) => name === question.table);
  const table = scan.tables[at];
  if (table === undefined)
    throw usage(
      `Scan ${scan.number} has no table ${question.table}. It has: ${scan.tables.map(({ name }) => name).join(", ")}.`,
    );
  const names = table.columns.map(({ name }) => name);
  const shown = new Set([...table.key, ...(question.columns ?? names).flatMap((text) => columnsOf(text, table))]);
  const key = parseKey(question.key, table);
  const found = readRow(guard.state, table, scan.number, keyText(key));
  if (found === undefined)
    throw new AttestryError("NOT_FOUND", `At scan ${scan.number} the table ${table.name} had no row ${question.key}.`);
  const { cells } = found.version;
  const text = found.version.kept;
  const kept = text === null ? undefined : await readKept(text, question.vault, question.purpose);
  const values = await findValues(guard, table, { ...found.version, kept }, key, shown);
  const lost = [...shown].filter((name) => !values.has(name));
  if (lost.length > 0) {
    const cure = "Choose other columns with --columns, or a later scan. A guard with --keep can prove earlier values.";
    const message = `The source no longer has what scan ${scan.number} saw in this row's ${lost.join(", ")}. ${cure}`;
    throw new AttestryError("VERIFY_DIGEST", message, { data: { columns: lost } });
  }
  const listed = names.filter((name) => shown.has(name)).map((name) => [name, values.get(name) ?? null]);
  const row = {
    guard: scan.guard,
    scan: scan.number,
    time: scan.time,
    table: table.name,
    values: Object.fromEntries(listed),
  };
  const evidence = {
    cells: names.map((name, column) => (shown.has(name) ? saltOf(cells, column) : hashOf(cells, column))),
    salts: hashOf(cells, names.length),
    path: found.path,
    table: scan.texts.tables[at] as string,
    scan: scan.texts.document,
    proof: await notary.proofFile(scan.entry),
  };
  return { row, text: encodeRowProof(row, evidence) };
}

/** Erases a row's earlier values, even if its table is no longer guarded. @throws as `eraseEarlier` */
export function eraseRow(
  { state }: Guard,
  vault: () => VaultClient,
  question: Omit<Erasure, "table"> & { readonly table: string },
): Promise<Erased> {
  for (let number = Math.min(question.scan ?? Infinity, lastNumber(state)); number > 0; number--) {
    const table = readScan(state, number).tables.find(({ name }) => name === question.table);
    if (table !== undefined)
      return eraseEarlier(state, vault, { ...question, table, key: keyText(parseKey(question.key, table)) });
  }
  throw usage(`No scan has a table ${question.table}.`);
}

/** Parses a column name, or a comma-separated list of them. @throws USAGE */
function columnsOf(text: string, { name: table, columns }: TableDescription): string[] {
  const names = columns.map(({ name }) => name);
  const wanted = names.includes(text) ? [text] : text.split(",");
  const unknown = wanted.find((name) => !names.includes(name));
  if (unknown !== undefined) throw usage(`The table ${table} has no column ${unknown}. It has: ${names.join(", ")}.`);
  return wanted;
}

function parseKey(text: string, { name, key }: TableDescription): string[] {
  if (key.length === 1) return [text];
  let values: unknown;
  try {
    values = JSON.parse(text);
  } catch {
    values = text.split(","); // harmless: probe
  }
  if (Array.isArray(values) && values.length === key.length) return values.map(String);
  throw usage(`The key of ${name} is ${key.join(",")}. Give a value for each, with commas or as a JSON array.`);
}

/** Returns the wanted values that are still available, each checked against its cell's hash. */
async function findValues(
  { state, drivers }: Guard,
  table: TableDescription,
  { cells, kept, text }: Omit<Version, "kept"> & { readonly kept: Row | undefined },
  key: readonly string[],
  wanted: ReadonlySet<string>,
): Promise<Values> {
  const values: Values = new Map(table.key.map((name, at) => [name, key[at] as string]));
  const take = ({ columns }: Layout, row: Row): void => {
    for (const [at, { name }] of columns.entries()) {
      const [column, value = null] = [table.columns.findIndex((one) => one.name === name), row[at]];
      if (column >= 0 && hasValue(cells, column, value)) values.set(name, value);
    }
  };
  if (kept !== undefined) take(table, kept);
  if ([...wanted].every((name) => values.has(name))) return values;
  const tables = [{ name: table.name, key: table.key, rules: [] }];
  const snapshot = await openNamed({ ...state.settings(), tables }, drivers, state.scratch);
  try {
    for (const layout of snapshot.layouts) {
      const textOf = keyReader(layout);
      for (const row of await snapshot.find(layout, key)) if (textOf(row) === text) take(layout, row);
    }
    return values;
  } finally {
    await snapshot.close();
  }
}
