/** Chooses the source by its address. The program that embeds the guard supplies the drivers. */
import { readFileSync } from "node:fs";
import { resolve } from "node:path";
import { AttestryError, decodeSavedText } from "@attestry/core";
import { type Settings, usage } from "../settings.ts";
import { openExported, type ReadExport } from "./exported.ts";
import { openPostgres } from "./postgres.ts";
import type { PostgresConnection } from "./postgres-session.ts";
import type { Choose, Snapshot } from "./source.ts";
import { openSqlServer, type SqlServerSession } from "./sql-server.ts";
import { openSqlite } from "./sqlite.ts";

/** The address that a driver receives may contain a password, which must not appear in the driver's errors. */
export interface Drivers {
  postgres(address: string): Promise<PostgresConnection>;
  sqlServer(address: string): Promise<SqlServerSession>;
  readonly readExport: ReadExport;
}

type SourceSettings = Pick<Settings, "source" | "passwordFile" | "encoding" | "tables">;

const file = /^(sqlite|csv|xlsx):(.+)$/s;

export function isPostgres(source: string): boolean {
  return /^postgres(ql)?:\/\//.test(source);
}

/**
 * Returns the source's address in the form that is stored, with a file's path made absolute.
 * @throws USAGE, whose message leaves out the address, since that may contain a password
 */
export function parseSource(text: string): string {
  const [, kind, path] = file.exec(text) ?? [];
  if (path !== undefined) return `${kind}:${resolve(path)}`;
  const url = isPostgres(text) || text.startsWith("sqlserver://") ? URL.parse(text) : null;
  if (url === null) {
    const servers = "postgres://USER@HOST/DATABASE, sqlserver://USER@HOST/DATABASE";
    throw usage(`--source takes ${servers}, sqlite:FILE, csv:FILE, csv:FOLDER or xlsx:FILE.`);
  }
  if (url.password === "" && !url.searchParams.has("password")) return text;
  const cure = "Put it into a file and use --password-file, or set PGPASSWORD or SQLCMDPASSWORD.";
  throw usage(`--source has a password, which everybody on this machine can see among the arguments. ${cure}`);
}

/** @param scratch a private folder for temporary files @throws USAGE, USAGE_FILE, UNAVAILABLE_STORAGE */
export function openSnapshot(
  settings: SourceSettings,
  choose: Choose,
  drivers: Drivers,
  scratch: string,
): Promise<Snapshot> {
  const { source } = settings;
  const [, kind, path = ""] = file.exec(source) ?? [];
  if (kind === "sqlite") return openSqlite(path, choose, scratch);
  if (kind === "csv" || kind === "xlsx") return openExported(kind, path, settings, choose, drivers.readExport);
  if (isPostgres(source)) return openPostgres(async () => drivers.postgres(addressOf(settings)), choose);
  return openSqlServer(async () => drivers.sqlServer(addressOf(settings)), choose);
}

/**
 * The server's address, with the password added from the password file, which is read on each call.
 * @throws USAGE_FILE
 */
export function addressOf({ source, passwordFile }: Pick<Settings, "source" | "passwordFile">): string {
  if (passwordFile === undefined) return source;
  const url = new URL(source);
  try {
    url.password = encodeURIComponent(decodeSavedText(readFileSync(passwordFile)).replace(/\r?\n$/, ""));
  } catch (cause) {
    throw new AttestryError("USAGE_FILE", `The password file ${passwordFile} cannot be read.`, { cause });
  }
  return url.href;
}
