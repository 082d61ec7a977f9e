/** A guard's settings. Each scan registers their hash, so any change to them is detected. */
import { AttestryError } from "@attestry/core";
import { hashDocument, type ScanFinding } from "@attestry/core/row";

/** The rules that name no column. */
const tableRuleKinds = ["append-only", "no-delete", "fixed-files"] as const;

export type GuardRule =
  | { readonly kind: (typeof tableRuleKinds)[number] }
  | { readonly kind: "fixed"; readonly column: string }
  /** A closed row must not change. It is closed if the column equals `value` or, without `value`, is not null. */
  | { readonly kind: "closed"; readonly column: string; readonly value?: string };

export interface TableSettings {
  /** The guard's name for the table. It stays when the table is renamed, and through new settings. */
  readonly name: string;
  /** Its name in the source when these settings were made, if that differs from `name`. */
  readonly called?: string | undefined;
  /** Whether it was named beside `all`, as a view must be. */
  readonly isNamed?: boolean | undefined;
  /** The columns that identify a row. Default: the primary key. */
  readonly key?: readonly string[] | undefined;
  readonly rules: readonly GuardRule[];
  /** The schema that had the table when it was added. */
  readonly schema?: string | undefined;
  /** The columns that name files, each with the absolute path of the folder that has them. */
  readonly files?: readonly { readonly column: string; readonly folder: string }[] | undefined;
  /** Whether `all` included it although it was unreadable. Until it is readable, it raises a notice, not an alarm. */
  readonly isWithheld?: boolean | undefined;
}

export interface GuardSettings {
  readonly name: string;
  /** 32 random bytes in hexadecimal: the secret with which the rows' keys are hashed. */
  readonly secret: string;
  /** The source's address, without a password. */
  readonly source: string;
  readonly passwordFile?: string | undefined;
  /** The character encoding, if the source is an exported file. */
  readonly encoding?: string | undefined;
  readonly tables: readonly TableSettings[];
  /** Whether every table of the source is guarded, also those that `tables` lacks because they are newer. */
  readonly all?: boolean | undefined;
  /** The default rules that were not declined for every table. The tables that `all` finds later get them. */
  readonly defaultRules?: readonly GuardRule[] | undefined;
  /** Columns that are not guarded, unless they are part of the key: `TABLE.COLUMN`, where `*` stands for any text. */
  readonly ignore?: readonly string[] | undefined;
  /** The PostgreSQL publication whose changes are followed by logical replication. */
  readonly publication?: string | undefined;
  /** The SHA-256 of the application's token, if every change must be vouched for. */
  readonly vouchToken?: string | undefined;
  /** Whether the rows' values are kept, so that earlier ones can be proved. */
  readonly keep?: boolean | undefined;
  /** The most rows to read in a second. */
  readonly rate?: number | undefined;
  /** The proposals that a person accepted last. The scan that follows scan `after` reports them. */
  readonly accepted?: { readonly after: number; readonly findings: readonly ScanFinding[] } | undefined;
  /** The hash of the last scan of an earlier guard of this name, whose state is lost. */
  readonly follows?: string | undefined;
}

export const hashSettings = (settings: GuardSettings): string => hashDocument(JSON.stringify(settings));

/** Checks a guard's name, which is used in a folder name, a subject and a replication slot's name. @throws USAGE */
export function checkGuardName(name: string): void {
  if (/^[a-z0-9][a-z0-9_-]{0,39}$/.test(name)) return;
  throw usageError(
    `A guard's name has up to 40 small letters, digits, "-" and "_", and starts with a letter or digit.`,
  );
}

export function usageError(message: string): AttestryError {
  return new AttestryError("USAGE", message);
}

/** Splits `TABLE:REST`. A table's name may have colons, so the longest matching name is taken. @throws USAGE */
export function splitTablePrefix(
  option: string,
  text: string,
  tables: readonly string[],
): [table: string, rest: string] {
  const table = findLongest(tables.filter((name) => text.startsWith(`${name}:`)));
  if (table === undefined) throw usageError(`${option} ${text}: begin with the name of a guarded table, and a colon.`);
  return [table, text.slice(table.length + 1)];
}

export const ruleForms = `${tableRuleKinds.join(", ")}, fixed:COLUMN or closed:COLUMN=VALUE`;

/** @throws USAGE */
export function parseRule(text: string, table: string, columns: readonly string[]): GuardRule {
  const tableKind = tableRuleKinds.find((kind) => kind === text);
  if (tableKind !== undefined) return { kind: tableKind };
  const [, kind, rest = ""] = /^(fixed|closed):(.+)$/s.exec(text) ?? [];
  if (kind !== "fixed" && kind !== "closed")
    throw usageError(`--rule takes TABLE: followed by ${ruleForms}, not "${text}".`);
  if (columns.includes(rest)) return { kind, column: rest };
  const column = findLongest(columns.filter((name) => rest.startsWith(`${name}=`)));
  if (kind === "closed" && column !== undefined) return { kind, column, value: rest.slice(column.length + 1) };
  throw usageError(`--rule ${text}: the table ${table} has no such column. It has: ${columns.join(", ")}.`);
}

export const coversWholeRows = ({ kind }: GuardRule): boolean => kind === "append-only" || kind === "closed";

export function encodeRule(rule: GuardRule): string {
  if (!("column" in rule)) return rule.kind;
  return `${rule.kind}:${rule.column}${"value" in rule ? `=${rule.value}` : ""}`;
}

/** `COLUMN=FOLDER`. @throws USAGE */
export function parseFileOption(
  text: string,
  table: string,
  columns: readonly string[],
): { column: string; folder: string } {
  const column = findLongest(columns.filter((name) => text.startsWith(`${name}=`)));
  if (column !== undefined) return { column, folder: text.slice(column.length + 1) };
  throw usageError(`--file takes TABLE:COLUMN=FOLDER. The table ${table} has: ${columns.join(", ")}.`);
}

/**
 * Whether a pattern matches the column.
 * @param names the table's names, with and without its schema
 * @param column undefined asks whether it matches every column that the table could have
 */
export function isIgnored(
  patterns: GuardSettings["ignore"],
  names: readonly string[],
  column: string | undefined,
): boolean {
  return (patterns ?? []).some((pattern) => {
    const parts = pattern.split("*").map(RegExp.escape);
    const regex = new RegExp(`^${parts.join(".*")}$`, "s");
    return names.some((name) => regex.test(`${name}.${column ?? "\0"}`));
  });
}

function findLongest(names: readonly string[]): string | undefined {
  return names.toSorted((a, b) => b.length - a.length)[0];
}
