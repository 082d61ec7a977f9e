/**
 * Extends trust along a log's key changes. Trust moves only forwards, only from keys that are not known to be replaced,
 * and never from stolen keys, because the thief could have signed the change.
 */

import { equalBytes } from "../bytes.ts";
import { parseThumbprintUri, thumbprintUri } from "../cose/cose-key.ts";
import { AttestryError } from "../errors.ts";
import { parseVerifierKey } from "../note/vkey.ts";
import type { ProofFile } from "../statement/proof-file.ts";
import { withInheritedReceipts } from "../statement/receipt.ts";
import type { Trust, TrustedLog } from "../trust/trust-file.ts";
import { type Generation, generationsOf, type KeyHistory, readKeyHistory } from "./key-history.ts";
import { isInUse } from "./pins.ts";

/** The trust after these changes; unchanged if they do not start from trusted keys. */
export function followKeys(initialTrust: Trust, history: KeyHistory): Trust {
  const trust = propagateKeyThefts(initialTrust);
  if (history.earlierKeys === undefined) return trust;
  const { origin } = history;
  const generations = generationsOf(history);
  const generationOf = (log: TrustedLog): number =>
    log.origin === origin ? generations.findIndex((generation) => namesKeys(log, generation)) : -1;
  const [startLog] = trust.logs.filter(isInUse).sort((a, b) => generationOf(b) - generationOf(a));
  if (startLog === undefined || generationOf(startLog) < 0) return trust;
  const [startGeneration, ...laterGenerations] = generations.slice(generationOf(startLog));
  const updatedLogs = trust.logs.map((log) => withEnd(log, generations[generationOf(log)]));
  // An existing trust entry for a later generation takes precedence, and changes are not followed from a generation
  // that the trust marks as replaced or stolen.
  const canFollow =
    startGeneration?.stolenSince === undefined && !trust.logs.some((log) => generationOf(log) > generationOf(startLog));
  const basis = `${startLog.basis}, by way of the log's signed key changes`;
  const { isNamedByProof } = startLog;
  const addedLogs = canFollow
    ? laterGenerations.map((generation) => ({ ...trustedLog({ ...generation, origin }, basis), isNamedByProof }))
    : [];
  return propagateKeyThefts({ ...trust, logs: [...updatedLogs, ...addedLogs] });
}

/** Marks stolen keys as stolen for every log that uses them, since a successor log has its predecessor's keys. */
export function propagateKeyThefts(trust: Trust): Trust {
  if (trust.logs.every(({ stolenSince }) => stolenSince === undefined)) return trust;
  const logs = trust.logs.map((log) => {
    const isKeyOfLog = (key: Uint8Array): boolean => log.receiptKeys.some((logKey) => equalBytes(logKey, key));
    const theftTimes = trust.logs.flatMap(({ receiptKeys, stolenSince = [] }) =>
      receiptKeys.some(isKeyOfLog) ? stolenSince : [],
    );
    return theftTimes.length === 0 ? log : { ...log, stolenSince: Math.min(...theftTimes) };
  });
  return { ...trust, logs };
}

/** The key changes that a proof carries. @throws as `checkKeyChanges` */
export async function readProofKeys({ receipts }: Pick<ProofFile, "receipts">): Promise<KeyHistory[]> {
  const histories: KeyHistory[] = [];
  for (const { evidence } of withInheritedReceipts(receipts)) {
    const history = evidence.keyChanges && (await readKeyHistory(evidence.keyChanges));
    if (history !== undefined) histories.push(history);
  }
  return histories;
}

/**
 * Builds the trust entry for a log whose keys do not come from a trust file; `basis` names the source of that trust.
 * @throws MALFORMED_KEY
 */
export function trustedLog(keys: KeyHistory, basis: string): TrustedLog {
  const { origin, verifierKeys, receiptKey } = keys;
  const thumbprint = parseThumbprintUri(receiptKey);
  if (thumbprint === undefined || verifierKeys.length === 0)
    throw new AttestryError("MALFORMED_KEY", `The log ${origin} does not show its keys.`);
  return withEnd({ origin, verifierKeys: verifierKeys.map(parseVerifierKey), receiptKeys: [thumbprint], basis }, keys);
}

/** Whether the trusted keys are of that generation. */
export function namesKeys(log: TrustedLog, { verifierKeys, receiptKey }: Generation): boolean {
  return (
    log.receiptKeys.some((thumbprint) => thumbprintUri(thumbprint) === receiptKey) &&
    log.verifierKeys.every(({ text }) => verifierKeys.includes(text))
  );
}

/** Applies a generation's `lastSize` and `stolenSince` to the trusted log, where they are stricter than its own. */
export function withEnd(log: TrustedLog, { lastSize, stolenSince }: Partial<Generation> = {}): TrustedLog {
  const since = stolenSince === undefined ? undefined : Date.parse(stolenSince) / 1000;
  return {
    ...log,
    ...(lastSize !== undefined && { lastSize: Math.min(lastSize, log.lastSize ?? lastSize) }),
    ...(since !== undefined && { stolenSince: Math.min(since, log.stolenSince ?? since) }),
  };
}
