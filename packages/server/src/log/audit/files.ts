/** Audits the SQLite files of a data folder as files: their pages, their tables, and code that was put into them. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import type { DatabaseSync } from "node:sqlite";
import { isAttestryError } from "@attestry/core";
import { toStorageError } from "../../db/sqlite/database.ts";
import { openReadOnly } from "../../db/sqlite/read-only.ts";
import { newsTables } from "../../registers/sqlite/news.ts";
import type { Finding } from "./finding.ts";

export interface DatabaseFile {
  readonly file: string;
  /** Those that every version has. */
  readonly tables: readonly string[];
  /** Its driver checks its pages, later in the audit. */
  readonly hasOwnCheck?: true;
  /** It is in the data folder even when the log is in a shared database. */
  readonly isLocal?: true;
}

const files: readonly DatabaseFile[] = [
  { file: "log.db", tables: [], hasOwnCheck: true }, // without its tables no audit starts
  { file: "issuers.db", tables: ["issuers", "chains"] },
  { file: "access.db", tables: ["credentials", "sessions", "actions"], isLocal: true },
  { file: "anchors.db", tables: ["anchor"], isLocal: true },
  { file: "vault.db", tables: ["vault_schema", "vault_object", "vault_custody", "vault_upload"], hasOwnCheck: true },
  {
    file: "registers.db",
    tables: [
      "rules",
      "steps",
      "touched",
      "records",
      "found_by",
      "pending",
      "secrets",
      "secrets_key",
      "applications",
      "extracts",
    ],
  },
];

/** A missing file is reported by the part of the audit that needs it. @throws UNAVAILABLE_STORAGE */
export function checkFiles(folder: string, isShared: boolean): Finding[] {
  const used = files.filter(({ file, isLocal }) => (isLocal || !isShared) && existsSync(join(folder, file)));
  return used.flatMap((one) => checkFile(folder, one));
}

/** @throws UNAVAILABLE_STORAGE */
export function checkFile(folder: string, one: DatabaseFile): Finding[] {
  try {
    using database = openReadOnly(join(folder, one.file));
    return [...checkDatabase(database, one)];
  } catch (cause) {
    const error = toStorageError(cause, folder);
    if (!isAttestryError(error) || error.code !== "FATAL_CORRUPT") throw error;
    return [finding(one.file, "unreadable", `is damaged: ${(cause as Error).message}`)];
  }
}

function* checkDatabase(database: DatabaseSync, { file, tables, hasOwnCheck }: DatabaseFile): Generator<Finding> {
  const schema = database.prepare("SELECT lower(type) AS type, name, sql FROM sqlite_schema").all();
  const missing = tables.filter((table) => !schema.some(({ type, name }) => type === "table" && name === table));
  if (missing.length > 0) yield finding(file, "missing", `lacks these tables: ${missing.join(", ")}`);
  // A trigger can undo a revocation later, while every row is correct today.
  for (const { type, name } of schema.filter(
    ({ type, sql }) => type === "view" || (type === "trigger" && !isOwnTrigger(String(sql))),
  ))
    yield finding(file, "extra", `has the ${type} "${name}", which the notary did not create`);
  if (hasOwnCheck) return;
  const result = String(database.prepare("PRAGMA integrity_check(1)").get()?.["integrity_check"]);
  if (result !== "ok") yield finding(file, "unreadable", `is damaged: ${result.split("\n").at(-1)}`);
}

function isOwnTrigger(sql: string): boolean {
  const plain = (text: string): string => text.replaceAll("IF NOT EXISTS ", "").replace(/\s+/g, " ");
  return plain(newsTables).includes(plain(sql));
}

function finding(file: string, problem: Finding["problem"], what: string): Finding {
  return { record: "storage", problem, at: { file }, message: `${file} ${what}. Restore it from a backup.` };
}
