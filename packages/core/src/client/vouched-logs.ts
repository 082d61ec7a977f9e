/** Which logs count when there is no trust file (docs/format/verification.md#without-a-trust-file). */
import { equalBytes } from "../bytes.ts";
import { isInUse, sameKeys } from "../log-keys/pins.ts";
import type { ProofFile } from "../statement/proof-file.ts";
import type { TrustedLog } from "../trust/trust-file.ts";
import type { CheckedNotary } from "./check-notary.ts";
import {
  keysOfReceipt,
  type LogKeys,
  listPinsFrom,
  type Pins,
  proofItself,
  trustEntriesForNewKeys,
} from "./known-logs.ts";

interface LogChoiceOptions {
  readonly pins: Pins;
  readonly isNotaryNamed?: boolean | undefined;
  readonly takesKeysOfProofs?: boolean | undefined;
}

interface LogChoice {
  /** The logs with whose keys the proof is verified. */
  readonly logs: readonly TrustedLog[];
  /** If it is known which of those are the named notary's: their names. No other log's paper is in force. */
  readonly namedOrigins?: readonly string[];
}

/** @param histories the key changes that the proof carries */
export function chooseLogs(
  proof: ProofFile,
  histories: readonly LogKeys[],
  { reached: connection, isTrusted, trust }: CheckedNotary,
  { pins, isNotaryNamed, takesKeysOfProofs }: LogChoiceOptions,
): LogChoice {
  const withProofLogs = (known: readonly TrustedLog[]): readonly TrustedLog[] =>
    takesKeysOfProofs ? [...known, ...listProofLogs(proof, histories, known)] : known;
  if (!isNotaryNamed || connection === undefined) return { logs: withProofLogs(trust.logs) };
  const vouchedFor = (origins: readonly string[]): TrustedLog[] =>
    withProofLogs(listRelatedLogs(trust.logs, origins)).filter(({ isNamedByProof }) => !isNamedByProof);
  // If the notary contradicts its pin, either may be the impostor. The paper keeps its verdict, but nothing is in force.
  if ("status" in connection)
    return { logs: vouchedFor([connection.status.origin]), ...(!isTrusted && { namedOrigins: [] }) };
  const earlierOrigins = listPinsFrom(pins, connection.url).map(({ origin }) => origin);
  return {
    logs: withProofLogs(trust.logs),
    ...(earlierOrigins.length > 0 && { namedOrigins: vouchedFor(earlierOrigins).map(({ origin }) => origin) }),
  };
}

/** The logs of these names, and their predecessors and successors. */
function listRelatedLogs(logs: readonly TrustedLog[], origins: readonly string[]): TrustedLog[] {
  const own = logs.filter(({ origin }) => origins.includes(origin));
  return [...Map.groupBy(logs, ({ origin }) => origin)].flatMap(([origin, generations]) =>
    origins.includes(origin) ? generations : listVouchedGenerations(generations, own),
  );
}

/**
 * The logs whose keys the proof itself carries. If a known log vouches for one receipt, no other receipt's keys are
 * taken, since a forger could add a receipt of their own log beside that one.
 */
function listProofLogs(proof: ProofFile, histories: readonly LogKeys[], known: readonly TrustedLog[]): TrustedLog[] {
  if (proof.receipts.some(({ claims }) => known.some(({ origin }) => origin === claims.iss))) return [];
  const proofLogs = proof.receipts
    .flatMap((receipt) => keysOfReceipt(receipt) ?? [])
    .map((keys) => trustEntriesForNewKeys(histories.find((history) => sameKeys(history, keys)) ?? keys, proofItself));
  const vouched = proofLogs.flatMap((generations) => listVouchedGenerations(generations, known));
  return vouched.length > 0 ? vouched : proofLogs.flat();
}

/**
 * A successor begins with its predecessor's keys, so a known log vouches for a generation of another log that has its
 * keys. Both sides sign a key change, so it also vouches for the earlier generations, and for later ones unless it has
 * given those keys up. What limits its own keys limits these too.
 * @param generations one log's, oldest first
 */
function listVouchedGenerations(generations: readonly TrustedLog[], known: readonly TrustedLog[]): TrustedLog[] {
  const shared = generations.findLast((generation) => known.some((log) => hasSameKeys(log, generation)));
  if (shared === undefined) return [];
  const vouchers = known.filter((log) => hasSameKeys(log, shared));
  const vouched = vouchers.every(isInUse) ? generations : generations.slice(0, generations.indexOf(shared) + 1);
  return vouched.map((log) => ({
    ...log,
    ...(log.isNamedByProof && { isNamedByProof: false, basis: `the pinned keys of the log ${vouchers[0]?.origin}` }),
    lastSize: least([log, ...vouchers].map(({ lastSize }) => lastSize)),
    stolenSince: least([log, ...vouchers].map(({ stolenSince }) => stolenSince)),
  }));
}

/** Compares every key. With the receipt key alone, a forger could put their own checkpoint beside a true receipt. */
function hasSameKeys(a: TrustedLog, b: TrustedLog): boolean {
  const includesAll = (keys: readonly Uint8Array[], wanted: readonly Uint8Array[]): boolean =>
    wanted.every((wantedKey) => keys.some((key) => equalBytes(key, wantedKey)));
  return includesAll(keysOf(a), keysOf(b)) && includesAll(keysOf(b), keysOf(a));
}

function keysOf({ receiptKeys, verifierKeys }: TrustedLog): Uint8Array[] {
  return [...receiptKeys, ...verifierKeys.map(({ publicKey }) => publicKey.bytes)];
}

function least(limits: readonly (number | undefined)[]): number | undefined {
  const given = limits.filter((limit) => limit !== undefined);
  return given.length === 0 ? undefined : Math.min(...given);
}
