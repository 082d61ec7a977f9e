/** What a guard was told to do. Each scan registers the hash of these settings, so a change to them shows. */
import { AttestryError } from "@attestry/core";

export type Rule =
  | { readonly kind: "append-only" }
  | { readonly kind: "fixed"; readonly column: string }
  /** A row is closed if the column has that value; without one, if the column is not null. */
  | { readonly kind: "closed"; readonly column: string; readonly value?: string };

export interface TableSettings {
  readonly name: string;
  /** The columns that identify a row. Default: the primary key. */
  readonly key?: readonly string[] | undefined;
  readonly rules: readonly Rule[];
}

export interface Settings {
  readonly name: string;
  /** 32 random bytes in hexadecimal, under which the keys of rows are hashed. */
  readonly secret: string;
  /** The source's address, without a password. */
  readonly source: string;
  readonly passwordFile?: string | undefined;
  /** Of an exported table. */
  readonly encoding?: string | undefined;
  readonly tables: readonly TableSettings[];
  /** The publication whose changes are followed. */
  readonly publication?: string | undefined;
  /** The SHA-256 of the application's token, if every change must be vouched for. */
  readonly vouchToken?: string | undefined;
  /** Whether the rows' values are kept, so that earlier ones can be proved. */
  readonly keep?: boolean | undefined;
  /** The record class in which the vault keeps the values that are no longer current. */
  readonly vault?: string | undefined;
  /** The most rows to read in a second. */
  readonly rate?: number | undefined;
  /** The hash of the last scan of an earlier guard of this name, whose state is lost. */
  readonly follows?: string | undefined;
}

/** The name is part of a folder's, a subject and a replication slot's. @throws USAGE */
export function checkName(name: string): void {
  if (/^[a-z0-9][a-z0-9_-]{0,39}$/.test(name)) return;
  throw usage(`A guard's name has up to 40 small letters, digits, "-" and "_", and starts with a letter or digit.`);
}

export function usage(message: string): AttestryError {
  return new AttestryError("USAGE", message);
}

/** Splits `TABLE:REST`. A table's name may have colons, so the longest name that fits is taken. @throws USAGE */
export function splitTable(option: string, text: string, tables: readonly string[]): [table: string, rest: string] {
  const table = longest(tables.filter((name) => text.startsWith(`${name}:`)));
  if (table === undefined) throw usage(`${option} ${text}: begin with the name of a --table, and a colon.`);
  return [table, text.slice(table.length + 1)];
}

/** `append-only`, `fixed:COLUMN`, `closed:COLUMN` or `closed:COLUMN=VALUE`. @throws USAGE */
export function parseRule(text: string, table: string, columns: readonly string[]): Rule {
  if (text === "append-only") return { kind: text };
  const [, kind, rest = ""] = /^(fixed|closed):(.+)$/s.exec(text) ?? [];
  if (kind !== "fixed" && kind !== "closed")
    throw usage(`--rule takes TABLE:append-only, TABLE:fixed:COLUMN or TABLE:closed:COLUMN=VALUE, not "${text}".`);
  if (columns.includes(rest)) return { kind, column: rest };
  const column = longest(columns.filter((name) => rest.startsWith(`${name}=`)));
  if (kind === "closed" && column !== undefined) return { kind, column, value: rest.slice(column.length + 1) };
  throw usage(`--rule ${text}: the table ${table} has no such column. It has: ${columns.join(", ")}.`);
}

function longest(names: readonly string[]): string | undefined {
  return names.toSorted((a, b) => b.length - a.length)[0];
}
