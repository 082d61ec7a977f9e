/** Records in `registers.db`, and the steps, rule files and erasures behind them. */
import type { RecordState } from "@attestry/core/register";
import type { RegisterStore } from "../store.ts";
import type { AtOnce } from "./at-once.ts";
import type { Queries } from "./queries.ts";

/** The highest character: an upper bound for prefix searches. */
const last = "\u{10ffff}";

type RecordMethods = AtOnce<
  Pick<
    RegisterStore,
    | "readRecord"
    | "readRecords"
    | "listRules"
    | "countRecords"
    | "findRecords"
    | "searchRecords"
    | "scanRecords"
    | "skipRecords"
    | "readSteps"
    | "readHistories"
    | "scanEntries"
    | "keysOf"
    | "scanSteps"
    | "newestStep"
  >
>;

/** @param hasErasures false for a read-only file of an earlier version, which has no erasure table */
export function recordMethods({ get, all }: Queries, hasErasures: boolean): RecordMethods {
  const rules = all("SELECT register, text, entry FROM rules WHERE entry > ? ORDER BY entry");
  const record = get("SELECT state FROM records WHERE register = ? AND record = ?");
  const count = get("SELECT count(*) AS count FROM records WHERE register = ?");
  const found = all("SELECT record FROM found_by WHERE register = ? AND key = ? ORDER BY record LIMIT ?");
  const numbered = all(
    "SELECT record FROM records WHERE register = ? AND record >= ? AND record < ? ORDER BY record LIMIT ?",
  );
  const keyed = all(
    "SELECT record FROM found_by WHERE register = ? AND key >= ? AND key < ? ORDER BY key, record LIMIT ?",
  );
  const records = all("SELECT record, state FROM records WHERE register = ? AND record > ? ORDER BY record LIMIT ?");
  const skipped = get("SELECT record FROM records WHERE register = ? AND record > ? ORDER BY record LIMIT 1 OFFSET ?");
  const stepsOf = all(
    "SELECT number, step, entry FROM touched JOIN steps USING (register, number) WHERE register = ? AND record = ? ORDER BY entry",
  );
  const entries = all(`SELECT entry, step AS bytes FROM steps WHERE entry > ?1
    UNION ALL SELECT entry, CAST(text AS BLOB) AS bytes FROM rules WHERE entry > ?1
    ${hasErasures ? "UNION ALL SELECT entry, body AS bytes FROM erasures WHERE entry > ?1" : ""} ORDER BY entry LIMIT ?2`);
  const steps = all("SELECT register, number, step, entry FROM steps WHERE entry > ? ORDER BY entry LIMIT ?");
  const newest = get("SELECT register, number, step, entry FROM steps ORDER BY entry DESC LIMIT 1");
  const keys = all("SELECT key FROM found_by WHERE register = ? AND record = ?");
  const readRecord = (register: string, number: string): RecordState | undefined => {
    const row = record(register, number);
    return row && (JSON.parse(row["state"] as string) as RecordState);
  };
  return {
    listRules: (after = -1) => rules(after) as never[],
    readRecord,
    readRecords: (register, numbers) => numbers.flatMap((number) => readRecord(register, number) ?? []),
    countRecords: (register) => count(register)?.["count"] as number,
    findRecords(register, keys, limit) {
      const rows = keys.flatMap((key) => found(register, key, limit));
      return [...new Set(rows.map((row) => row["record"] as string))].sort().slice(0, limit);
    },
    searchRecords(register, begins, limit) {
      const found = [
        ...numbered(register, begins, begins + last, limit),
        ...keyed(register, `parcel:${begins}`, `parcel:${begins}${last}`, limit),
      ];
      return [...new Set(found.map((row) => row["record"] as string))].slice(0, limit);
    },
    scanRecords: (register, after, limit) => records(register, after, limit) as never[],
    skipRecords: (register, after, count) => skipped(register, after, count - 1)?.["record"] as string | undefined,
    readHistories: (register, records) =>
      new Map(
        records.map((number) => [
          number,
          {
            steps: stepsOf(register, number) as never[],
            keys: keys(register, number).map((row) => row["key"] as string),
          },
        ]),
      ),
    readSteps: (register, number) => stepsOf(register, number) as never[],
    scanEntries: (after, limit) => entries(after, limit) as never[],
    scanSteps: (after, limit) => steps(after, limit) as never[],
    newestStep: () => newest() as never,
    keysOf: (register, number) => keys(register, number).map((row) => row["key"] as string),
  };
}
