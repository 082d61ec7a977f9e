/** `trust new --from`: carries the earlier trust file's contents over into the new one. */
import type { TrustJson } from "@attestry/core/internal/trust-draft";
import { readText } from "../settings/cli-settings.ts";
import { readTrust } from "./read-trust.ts";

interface LogEntry {
  readonly origin: string;
  readonly receiptKeys: readonly string[];
  readonly stolenSince?: string;
}

/** @throws USAGE, USAGE_FILE */
export function readPreviousTrustFile(path: string | undefined): TrustJson {
  if (path === undefined) return {};
  readTrust(path, `--from ${path}`);
  return JSON.parse(readText(path));
}

/** The origins of the earlier file's logs that have one of these logs' keys, as a predecessor has. */
export function findPredecessors(logs: readonly object[], previousFile: TrustJson): string[] {
  return ((previousFile["logs"] as LogEntry[] | undefined) ?? [])
    .filter((previousLog) => (logs as LogEntry[]).some((log) => haveCommonKey(log, previousLog)))
    .map(({ origin }) => origin);
}

function haveCommonKey(a: LogEntry, b: LogEntry): boolean {
  return a.receiptKeys.some((key) => b.receiptKeys.includes(key));
}

/**
 * Merges the files. New members override earlier ones. All logs and operators are kept, since old proofs name
 * them.
 */
export function mergeTrustFiles(file: TrustJson, previousFile: TrustJson): TrustJson {
  const definedFields = Object.fromEntries(Object.entries(file).filter(([, value]) => value !== undefined));
  const logs = (file["logs"] as LogEntry[] | undefined) ?? [];
  const previousLogs = (previousFile["logs"] as LogEntry[] | undefined) ?? [];
  const keptLogs = previousLogs.filter(
    (log) => !logs.some((newLog) => newLog.origin === log.origin && haveCommonKey(newLog, log)),
  );
  // A successor log has its predecessor's keys, so a theft of the keys is recorded for both logs. A theft in the
  // earlier file stays recorded, even if the notary no longer reports it.
  const withStolenSince = (log: LogEntry): object => {
    const theftDates = [...previousLogs, ...logs].flatMap(
      (otherLog) => (haveCommonKey(otherLog, log) && otherLog.stolenSince) || [],
    );
    return { ...log, stolenSince: theftDates.sort((a, b) => Date.parse(a) - Date.parse(b))[0] };
  };
  const operatorsOf = (trustFile: TrustJson): { origin: string }[] =>
    (trustFile["operators"] ?? []) as { origin: string }[];
  const operators = [
    ...new Map([previousFile, file].flatMap(operatorsOf).map((operator) => [operator.origin, operator])).values(),
  ];
  return {
    ...previousFile,
    ...definedFields,
    logs: [...keptLogs, ...logs].map(withStolenSince),
    operators: operators.length > 0 ? operators : undefined,
  };
}
