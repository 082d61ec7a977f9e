/**
 * The log that a recorder belongs to, noted for each address in `recorder-log.json` in the data folder. Other commands
 * accept any new log at a known address. A recorder runs unattended, so it accepts only a successor.
 */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { AttestryError, encodeHex, encodeUtf8, parseVerifierKey } from "@attestry/core";
import { createNotaryClient, type NotaryStatus } from "@attestry/core/client";
import { keysToPin, type LogKeys, sameKeys } from "@attestry/core/client/judge";
import { fallbackIf, hasCode, ifValid } from "@attestry/core/internal/fallback";
import { derivePredecessorKeys, generationsOf } from "@attestry/core/internal/log-keys";
import { fileErrorFactory, parseSettings, recordSchemaOf, type Schema, v } from "@attestry/core/internal/schema";
import { writeFileAtomic } from "../files/write-file.ts";
import { readText } from "../settings/cli-settings.ts";
import { contactNotary, type NotaryConnection } from "../settings/contact-notary.ts";
import type { PinStore } from "../settings/pin-store.ts";
import { type Output, sanitize } from "../terminal/output.ts";

const keyMembers = { verifierKeys: v.array(v.string()), receiptKey: v.string() };
const logKeysSchema: Schema<LogKeys> = v.looseObject({
  origin: v.string(),
  ...keyMembers,
  earlierKeys: v.optional(v.array(v.looseObject(keyMembers))),
});

const notePath = (data: string): string => join(data, "recorder-log.json");

/** @throws USAGE_FILE */
function readOwnLogs(data: string): Readonly<Record<string, LogKeys>> {
  const path = notePath(data);
  if (!existsSync(path)) return {};
  const createError = fileErrorFactory("USAGE_FILE", path, "Remove it: the device then trusts the log that it finds.");
  return parseSettings(readText(path), recordSchemaOf(logKeysSchema), createError);
}

/** @throws UNAVAILABLE_STORAGE, USAGE_FILE */
export function saveOwnLog(data: string, server: string, keys: LogKeys): void {
  const text = JSON.stringify({ ...readOwnLogs(data), [server]: keysToPin(keys) });
  writeFileAtomic(notePath(data), encodeUtf8(`${text}\n`), { durable: true, mode: 0o600 });
}

/** Returns a function like `contactNotary`. It also throws VERIFY_UNTRUSTED for a log that is no successor. */
export function createOwnNotaryContact(
  server: string,
  data: string,
  output: Pick<Output, "note">,
): () => Promise<NotaryConnection> {
  /** The log's keys, while they cannot be written. */
  let unsaved: LogKeys | undefined;
  return async () => {
    const saved = readOwnLogs(data)[server];
    const own = unsaved ?? saved;
    async function checkLog(status: NotaryStatus, pins: PinStore): Promise<void> {
      if (own === undefined || own.origin === status.origin) return;
      if (await isSuccessor(server, status, pins.find(own.origin) ?? own)) return;
      const message = `The server at ${server} serves the log ${status.origin}, which is not a successor of ${own.origin}. Someone may be impersonating it. If this device should use that log, remove ${notePath(data)}.`;
      throw new AttestryError("VERIFY_UNTRUSTED", message, { data: { origin: own.origin, now: status.origin } });
    }
    const connection = await contactNotary(server, data, { checkLog, toleratesFullDisk: true });
    const { status } = connection;
    if (own !== undefined && own.origin !== status.origin)
      output.note(sanitize(`The server was restored: its log is now ${status.origin}, in place of ${own.origin}.`));
    unsaved = status;
    ifValid(() => {
      if (saved === undefined || !sameKeys(saved, status)) saveOwnLog(data, server, status);
      unsaved = undefined;
    });
    return connection;
  };
}

/**
 * A successor begins with its predecessor's keys. Its list of predecessors would not do: if an older backup is restored a
 * second time, the second successor has never heard of the first.
 */
async function isSuccessor(url: string, status: NotaryStatus, own: LogKeys): Promise<boolean> {
  const checkKeys = (shown: NotaryStatus): void => {
    if (!sameKeys(shown, status)) throw new AttestryError("VERIFY_UNTRUSTED", "The server shows two sets of keys.");
  };
  const notary = createNotaryClient({ url, checkKeys });
  await notary.newestCheckpoint(); // anybody can show keys, so the log must have signed with them
  if (sharesKeys([status], own)) return true;
  const sources = await notary.trustSources().catch(fallbackIf(hasCode("NOT_FOUND"), undefined));
  return sharesKeys(await derivePredecessorKeys(status, sources?.predecessors ?? []), own);
}

/** Whether one of the logs has had the same keys as `own`. Keys that either side knows to be stolen do not count. */
export function sharesKeys(logs: readonly LogKeys[], own: LogKeys): boolean {
  const ownKeys = listKeySets(own);
  return logs.flatMap(listKeySets).some((keys) => ownKeys.includes(keys));
}

/** Each generation's keys, without the log's name. */
function listKeySets(log: LogKeys): string[] {
  const toHex = (verifierKey: string): string => encodeHex(parseVerifierKey(verifierKey).publicKey.bytes);
  return generationsOf(log)
    .filter(({ stolenSince }) => stolenSince === undefined)
    .map(({ receiptKey, verifierKeys }) => [receiptKey, ...verifierKeys.map(toHex).sort()].join());
}
