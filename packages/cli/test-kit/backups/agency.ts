/** An agency with a server and a backup, and the truth about both: what was recorded, and what each copy holds. */
import assert from "node:assert/strict";
import { randomBytes } from "node:crypto";
import { mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { createAccessClient } from "@attestry/core/client";
import { type RunningServer, startServer } from "@attestry/server";
import { waitUntil } from "../../../platform/test-kit/postgres/until.ts";
import { loadKey, notarize } from "../../src/library/index.ts";
import { run } from "../program.ts";

export interface Entry {
  readonly content: Uint8Array;
  readonly proof: Uint8Array;
  /** When the server acknowledged it, in milliseconds of Unix time. */
  readonly time: number;
}

export interface Backup {
  readonly location: string;
  readonly passphraseFile: string | undefined;
  readonly isOnServersDisk: boolean;
  /** The entries that are known to have reached it. */
  readonly entries: Set<Entry>;
  isMounted: boolean;
}

/** A data folder, with the server that runs on it. */
export interface Copy {
  readonly data: string;
  readonly database?: string | undefined;
  readonly passphraseFile: string | undefined;
  readonly entries: Entry[];
  server?: RunningServer | undefined;
}

export interface Agency {
  /** The commands' home, which is on the server's own disk. */
  readonly home: string;
  /** A folder on another disk. */
  readonly share: string;
  office: Copy;
  /** The backup that the office's settings name. */
  backup: Backup;
  /** Last night's image of the server. */
  image?: (Copy & { readonly backup: Backup }) | undefined;
  readonly servers: RunningServer[];
  readonly checked: Set<string>;
}

export const newName = (kind: string) => `${kind}-${randomBytes(4).toString("hex")}`;
export const readPassphrase = (file: string | undefined) => file && readFileSync(file, "utf8");
export const passphraseOption = (file: string | undefined) => (file ? ["--passphrase-file", file] : []);

export async function attestry({ home }: Agency, ...args: string[]) {
  const { code, stdout, stderr } = await run(args, { home });
  return { code, text: stdout + stderr };
}

export async function succeed(agency: Agency, ...args: string[]) {
  const { code, text } = await attestry(agency, ...args);
  assert.equal(code, 0, `attestry ${args.join(" ")} failed: ${text}`);
  return text;
}

export function chooseBackup(place: Pick<Agency, "home" | "share" | "office">, isOnServersDisk: boolean): Backup {
  const { data, passphraseFile, database } = place.office;
  const location = join(isOnServersDisk ? place.home : place.share, newName("backup"));
  mkdirSync(data, { recursive: true, mode: 0o700 });
  const settings = { backupTo: location, backupKeep: 1, passphraseFile, database };
  writeFileSync(join(data, "settings.yaml"), JSON.stringify(settings), { mode: 0o600 });
  return { location, passphraseFile, isOnServersDisk, entries: new Set(), isMounted: true };
}

/** As `attestry up` does, with shorter intervals. */
export async function start(agency: Agency, copy: Copy): Promise<void> {
  const passphrase = readPassphrase(copy.passphraseFile);
  const { location } = agency.backup;
  copy.server = await startServer({
    data: copy.data,
    port: 0,
    registers: [],
    ...(passphrase && { passphrase }),
    ...(copy.database && { database: copy.database }),
    backups: { location, keep: 1, intervalSeconds: 3600, firstDelaySeconds: 0, incrementSeconds: 0.5 },
    heartbeatTimes: { intervalMs: 1000, silenceMs: 3_600_000 },
    checkTimes: { firstDelayMs: Number.POSITIVE_INFINITY, intervalMs: Number.POSITIVE_INFINITY },
  });
  agency.servers.push(copy.server);
}

export async function stop(copy: Copy): Promise<void> {
  await copy.server?.close();
  copy.server = undefined;
}

const urlOf = ({ server }: Copy) => server?.url ?? assert.fail("the server is stopped");
export const addressOptions = (copy: Copy) => ["--server", urlOf(copy), "--data", copy.data];
export const administratorOf = (copy: Copy) =>
  createAccessClient({ url: urlOf(copy), token: readFileSync(join(copy.data, "admin.token"), "utf8").trim() });

export async function record(copy: Copy): Promise<Entry> {
  const content = randomBytes(16);
  const key = await loadKey(join(copy.data, "keys/issuer.pem"), { passphrase: readPassphrase(copy.passphraseFile) });
  const { proof } = await notarize(content, { server: urlOf(copy), data: copy.data, key });
  const entry = { content, proof, time: Date.now() };
  copy.entries.push(entry);
  return entry;
}

export const awaitIdle = (copy: Copy) =>
  waitUntil(async () => (await administratorOf(copy).backups()).running === undefined, 100);

/** Whether nothing stands in the way of the office's backup. */
export const canBackUp = ({ office, backup }: Agency) =>
  backup.isMounted && backup.passphraseFile === office.passphraseFile;

/** Chooses "Back up now", as the schedule does each hour. */
export async function backUpNow(agency: Agency, copy: Copy): Promise<void> {
  await awaitIdle(copy);
  await administratorOf(copy).startBackup();
  await awaitIdle(copy);
  if (!canBackUp(agency)) return;

  const { failure } = await administratorOf(copy).backups();
  assert.equal(failure, undefined, `the snapshot failed: ${failure?.message}`);
  for (const entry of copy.entries) agency.backup.entries.add(entry);
}

export async function endAgency({ servers, home, share }: Agency): Promise<void> {
  for (const server of servers) await server.close();
  for (const folder of [home, share]) rmSync(folder, { recursive: true, force: true });
}
