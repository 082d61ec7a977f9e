/** `trust new --from`: carries the earlier trust file's contents over into the new one. */
import { isDeepStrictEqual } from "node:util";
import { readText } from "../settings/settings.ts";
import { readTrust } from "./read.ts";

interface LogEntry {
  readonly origin: string;
  readonly receiptKeys: readonly string[];
  readonly stolenSince?: string;
}

/** A trust file as JSON. */
export type Members = Readonly<Record<string, unknown>>;

/** @throws USAGE, USAGE_FILE */
export function readEarlier(path: string | undefined): Members {
  if (path === undefined) return {};
  readTrust(path, `--from ${path}`);
  return JSON.parse(readText(path));
}

/**
 * Merges the files: new members override earlier ones, and all logs, their operators and ledgers are kept, since old proofs name them.
 */
export function withEarlier(file: Members, earlier: Members): Members {
  const given = Object.fromEntries(Object.entries(file).filter(([, value]) => value !== undefined));
  const [logs = [], earlierLogs = []] = [file, earlier].map((one) => one["logs"] as LogEntry[] | undefined);
  const shareKey = (a: LogEntry, b: LogEntry): boolean => a.receiptKeys.some((key) => b.receiptKeys.includes(key));
  const kept = earlierLogs.filter((log) => !logs.some((now) => now.origin === log.origin && shareKey(now, log)));
  // A successor log has its predecessor's keys, so a theft of the keys is recorded for both logs. A theft in the
  // earlier file stays recorded, even if the notary no longer reports it.
  const withTheft = (log: LogEntry): object => {
    const thefts = [...earlierLogs, ...logs].flatMap((other) => (shareKey(other, log) && other.stolenSince) || []);
    return { ...log, stolenSince: thefts.sort((a, b) => Date.parse(a) - Date.parse(b))[0] };
  };
  const ledgers = [earlier, file]
    .flatMap((one) => one["ledgers"] ?? [])
    .filter((ledger, at, all) => all.findIndex((other) => isDeepStrictEqual(other, ledger)) === at);
  const operatorsOf = (one: Members): { origin: string }[] => (one["operators"] ?? []) as { origin: string }[];
  const operators = [...new Map([earlier, file].flatMap(operatorsOf).map((one) => [one.origin, one])).values()];
  return {
    ...earlier,
    ...given,
    logs: [...kept, ...logs].map(withTheft),
    operators: operators.length > 0 ? operators : undefined,
    ledgers: ledgers.length > 0 ? ledgers : undefined,
  };
}
