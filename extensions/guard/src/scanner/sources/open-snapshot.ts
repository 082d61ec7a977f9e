/** Chooses the source by its address. The program that embeds the guard supplies the drivers. */
import { readFileSync } from "node:fs";
import { resolve } from "node:path";
import { AttestryError, decodeSavedText } from "@attestry/core";
import { type GuardSettings, usageError } from "../guard-settings.ts";
import type { Dialect } from "../values/value-type.ts";
import { type AccessReader, openAccess } from "./access/access-source.ts";
import { type ExportReader, openExport } from "./export-source.ts";
import type { MysqlSession } from "./mysql/mysql-session.ts";
import { openMysql } from "./mysql/mysql-source.ts";
import type { PostgresConnection } from "./postgres-session.ts";
import { openPostgres } from "./postgres-source.ts";
import type { ChooseRelations, Snapshot } from "./snapshot.ts";
import { openSqlServer, type SqlServerSession } from "./sql-server-source.ts";
import { openSqlite } from "./sqlite-source.ts";

/** The address that a driver receives may contain a password, which must not appear in the driver's errors. */
export interface Drivers extends ExportReader {
  postgres(address: string): Promise<PostgresConnection>;
  sqlServer(address: string): Promise<SqlServerSession>;
  mysql(address: string): Promise<MysqlSession>;
  /** Loads the reader of Access files. */
  access(): Promise<new (file: Buffer) => AccessReader>;
}

type SourceSettings = Pick<GuardSettings, "source" | "passwordFile" | "encoding" | "tables" | "all">;

export const sourceForms =
  "postgres://USER@HOST/DATABASE, the same with mysql://, mariadb:// or sqlserver://, sqlite:FILE, access:FILE, csv:FILE, csv:FOLDER or xlsx:FILE";

const fileSourcePattern = /^(sqlite|access|csv|xlsx):(.+)$/s;
const mysqlUrlPattern = /^(mysql|mariadb):\/\//;

export function isPostgres(source: string): boolean {
  return /^postgres(ql)?:\/\//.test(source);
}

export function dialectOf(source: string): Dialect {
  if (isPostgres(source)) return "postgres";
  if (mysqlUrlPattern.test(source)) return "mysql";
  return (["sqlserver", "sqlite"] as const).find((dialect) => source.startsWith(`${dialect}:`)) ?? "other";
}

/**
 * Returns the source's address in the form that is stored, with a file's path made absolute.
 * @throws USAGE, whose message leaves out the address, since that may contain a password
 */
export function parseSource(input: string): string {
  // A URL's host cannot have the backslash of `HOST\INSTANCE`.
  const text = input.replace(/^sqlserver:\/\/[^/?#]*/, (authority) => authority.replaceAll("\\", "%5C"));
  const [, kind, path] = fileSourcePattern.exec(text) ?? [];
  if (path !== undefined) return `${kind}:${resolve(path)}`;
  const url =
    isPostgres(text) || mysqlUrlPattern.test(text) || text.startsWith("sqlserver://") ? URL.parse(text) : null;
  if (url === null) throw usageError(`--source takes ${sourceForms}.`);
  if (url.password === "" && !url.searchParams.has("password")) return text;
  const hint = "Put it into a file and use --password-file, or set PGPASSWORD, MYSQL_PWD or SQLCMDPASSWORD.";
  throw usageError(`--source has a password, which everybody on this machine can see among the arguments. ${hint}`);
}

/** @param scratchFolder a private folder for temporary files @throws USAGE, USAGE_FILE, UNAVAILABLE_STORAGE */
export function openSnapshot(
  settings: SourceSettings,
  chooseRelations: ChooseRelations,
  drivers: Drivers,
  scratchFolder: string,
): Promise<Snapshot> {
  const { source } = settings;
  const [, kind, path = ""] = fileSourcePattern.exec(source) ?? [];
  if (kind === "sqlite") return openSqlite(path, chooseRelations, scratchFolder);
  if (kind === "csv" || kind === "xlsx") return openExport(kind, path, settings, chooseRelations, drivers);
  if (kind === "access") return openAccess(path, drivers.access, chooseRelations);
  if (mysqlUrlPattern.test(source))
    return openMysql(async () => drivers.mysql(readAddressWithPassword(settings)), chooseRelations);
  if (isPostgres(source))
    return openPostgres(async () => drivers.postgres(readAddressWithPassword(settings)), chooseRelations);
  return openSqlServer(async () => drivers.sqlServer(readAddressWithPassword(settings)), chooseRelations);
}

/**
 * The server's address, with the password added from the password file, which is read on each call.
 * @throws USAGE_FILE
 */
export function readAddressWithPassword({
  source,
  passwordFile,
}: Pick<GuardSettings, "source" | "passwordFile">): string {
  if (passwordFile === undefined) return source;
  const url = new URL(source);
  try {
    url.password = encodeURIComponent(decodeSavedText(readFileSync(passwordFile)).replace(/\r?\n$/, ""));
  } catch (cause) {
    throw new AttestryError("USAGE_FILE", `The password file ${passwordFile} cannot be read.`, { cause });
  }
  return url.href;
}
