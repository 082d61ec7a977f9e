/**
 * Detects a successor log: a new log that starts with the entries from an old copy of its predecessor, followed by an
 * entry that names the predecessor.
 */
import { encodeHex } from "../../bytes.ts";
import { generationsOf } from "../../log-keys/key-history.ts";
import { parseVerifierKey } from "../../note/vkey.ts";
import { parseStatement, type Statement } from "../../statement/statement.ts";
import { collectEntries } from "../find-entries.ts";
import type { LogKeys } from "../known-logs.ts";
import { expectedErrorMessage, formatEntryRange, MonitorAlarm, type MonitorState } from "./monitor-types.ts";
import { fetchHead, type LogSource, loadServedLog, parseHead, type ServedLog } from "./served-log.ts";

const successionSubject = "predecessor";
const successionContentType = "application/vnd.attestry.succession+json";

export function isSuccession(statement: Pick<Statement, "subject" | "contentType">): boolean {
  return statement.subject === successionSubject && statement.contentType === successionContentType;
}

/** What to report when the notary serves another log than the monitored one. */
export async function explainOtherLog(source: LogSource, state: MonitorState): Promise<MonitorAlarm> {
  const mismatch = `The notary serves the log ${source.status.origin} in place of ${state.keys.origin}.`;
  const advice = "Keep this state file as evidence, and monitor the new log with another.";
  let reason = "Nothing shows that it is a successor.";
  try {
    const log = await loadServedLog(source, await fetchHead(source));
    const description = await describeSuccession(log, state);
    if (description !== undefined)
      return new MonitorAlarm("succession", `${mismatch} ${description} ${advice}`, [state.checkpoint, log.head.note]);
  } catch (error) {
    reason = `Whether it is a successor is not known: ${error instanceof MonitorAlarm ? error.message : expectedErrorMessage(error)}`;
  }
  return new MonitorAlarm("another_log", `${mismatch} ${reason} Check the URL. ${advice}`, [state.checkpoint]);
}

async function describeSuccession(log: ServedLog, state: MonitorState): Promise<string | undefined> {
  const savedHead = parseHead(state.checkpoint);
  const succession = await findSuccession(log, savedHead.origin);
  if (succession === undefined) return undefined;
  const { index, lastKnownSize } = succession;
  const knownKeys = publicKeysOf(state.keys);
  const keysText = publicKeysOf(log.status).some((key) => knownKeys.includes(key))
    ? "It has the old log's keys."
    : "It does not have the old log's keys, so anyone could have made it.";
  let entriesText: string;
  if (await log.tree.extendsTree(savedHead)) entriesText = "It has all entries that this monitor has seen.";
  else if (index < savedHead.size)
    entriesText = `${formatEntryRange(index, savedHead.size)} of the old log, which this monitor has seen, did not come along.`;
  else entriesText = "Its entries are not the ones that this monitor has seen.";
  return `Its entry ${index} names that log as its predecessor, last known at size ${lastKnownSize}. ${keysText} ${entriesText}`;
}

/**
 * Finds the entry that names `origin` as this log's predecessor. The notary's search only supplies candidate indexes;
 * the entry itself is read from the checked tree.
 */
async function findSuccession(
  { notary, tree }: ServedLog,
  origin: string,
): Promise<{ index: number; lastKnownSize: number } | undefined> {
  const notaryIssuers = (await notary.listIssuers()).flatMap(({ isNotary, issuer }) => (isNotary && issuer) || []);
  const { entries } = await collectEntries(notary, { subject: successionSubject }, 100);
  // Any issuer can register such a statement, so statements by the notary's own keys are tried first.
  const candidates = entries.toSorted(
    (a, b) => Number(notaryIssuers.includes(b.issuer)) - Number(notaryIssuers.includes(a.issuer)),
  );
  for (const { index } of candidates.filter((candidate) => isSuccession(candidate) && candidate.index < tree.size)) {
    const [entry = new Uint8Array()] = await tree.entriesFrom(index);
    const statement = parseStatement(entry);
    if (isSuccession(statement) && statement.after?.origin === origin)
      return { index, lastKnownSize: statement.after.size };
  }
  return undefined;
}

/** Each generation's checkpoint keys, without the log's name. */
function publicKeysOf(keys: LogKeys): string[] {
  const bytesOf = (vkey: string): string => encodeHex(parseVerifierKey(vkey).publicKey.bytes);
  return generationsOf(keys).map(({ verifierKeys }) => verifierKeys.map(bytesOf).sort().join());
}
