/**
 * Replays records' steps and compares the results with the stored records, a range of records at a time, on any thread.
 */

import { isDeepStrictEqual } from "node:util";
import { isAttestryError } from "@attestry/core";
import type { CodedAuditFinding } from "@attestry/core/client";
import { tryParseJson, v } from "@attestry/core/internal/schema";
import { parseRules, type RecordState } from "@attestry/core/register";
import type { AuditFinding } from "@attestry/notary/internal/audit";
import { selectRows } from "@attestry/platform/internal/sql";
import type { JoinBuilder } from "kysely";
import { type HistoryStep, parseHistoryStep, type StoredStep } from "../model/history-step.ts";
import { listDifferingParts, parseStoredRecord } from "../records/compare-records.ts";
import { type RulesInForce, replayRecord } from "../records/replay-record.ts";
import type { RegisterStore } from "../store/register-store.ts";
import { scanRecords } from "../store/tables/record-queries.ts";
import type { RegisterTables } from "../store/tables/register-schema.ts";
import { listRules, readHistories, readSteps } from "../store/tables/step-queries.ts";

/** A range of a register's record numbers: those after `after`, up to `to` or, without `to`, up to the end. */
export interface RecordRange {
  readonly register: string;
  readonly after: string;
  readonly to?: string | undefined;
}

export interface CheckedRange {
  readonly recordCount: number;
  readonly findings: readonly AuditFinding[];
}

/** How many records a thread gets in one request, and reads at once. */
export const recordsPerRange = 20;
export const repairHint = "Save the audit's report first. Then stop the notary, and run attestry repair.";

/** By record, the steps that were read ahead, because each round trip to a database is slow. */
type Histories = ReadonlyMap<string, readonly StoredStep[]>;

/** @throws UNAVAILABLE_STORAGE, FATAL_CORRUPT */
type CheckRange = (range: RecordRange) => Promise<CheckedRange>;

export function createRangeCheck(store: RegisterStore): CheckRange {
  const rulesCache = new Map<string, Promise<RulesInForce>>();

  function rulesOf(register: string): Promise<RulesInForce> {
    const files = rulesCache.get(register) ?? readRules(store, register);
    rulesCache.set(register, files);
    return files;
  }

  async function checkWithRetry(
    histories: Histories,
    register: string,
    record: string,
    state: string,
  ): Promise<AuditFinding[]> {
    const recordRef = { register, number: record };
    let problem = await checkRecord(store, histories, recordRef, state, await rulesOf(register));
    const mayHaveChanged = problem !== undefined && tryParseJson(state, v.unknown()) !== undefined;
    const currentState = mayHaveChanged
      ? (await selectRows(store, "records", { register, record }))[0]?.state
      : undefined;
    if (currentState !== undefined && currentState !== state) {
      rulesCache.delete(register); // the record changed while its steps were read, perhaps under newer rules
      problem = await checkRecord(store, new Map(), recordRef, currentState, await rulesOf(register));
    }
    return problem === undefined ? [] : [{ record: "record", at: { register, record }, ...problem }];
  }

  return async ({ register, after, to }) => {
    const findings: AuditFinding[] = [];
    let recordCount = 0;
    for (let cursor = after; ;) {
      const scanned = await scanRecords(store, register, cursor, recordsPerRange);
      // The end of the range is found with ===, not <, since the database may sort differently from JavaScript.
      const endIndex = scanned.findIndex(({ record }) => record === to);
      const page = endIndex < 0 ? scanned : scanned.slice(0, endIndex + 1);
      const histories = await readHistories(
        store,
        register,
        page.map(({ record }) => record),
      );
      // Checking the records concurrently makes them pass through each phase (parsing, signatures, rules) together,
      // which uses the processor's caches better.
      const pageFindings = await Promise.all(
        page.map(({ record, state }) => checkWithRetry(histories, register, record, state)),
      );
      findings.push(...pageFindings.flat());
      recordCount += page.length;
      const lastRow = page.at(-1);
      if (lastRow === undefined || lastRow.record === to) return { recordCount, findings };
      cursor = lastRow.record;
    }
  };
}

/** The replay starts from the records, so by itself it would miss one that was deleted. */
export async function* findMissingRecords({ db }: RegisterStore): AsyncGenerator<AuditFinding> {
  const joinRecords = (join: JoinBuilder<RegisterTables, "touched" | "records">) =>
    join.onRef("records.register", "=", "touched.register").onRef("records.record", "=", "touched.record");
  const query = db.selectFrom("touched").leftJoin("records", joinRecords).where("records.record", "is", null);
  for (const { register, record } of await query.select(["touched.register", "touched.record"]).execute()) {
    const message = `The storage has steps of record ${record} of the register "${register}", but not the record. ${repairHint}`;
    yield { code: "record-missing", record: "record", problem: "missing", at: { register, record }, message };
  }
}

async function readRules(store: RegisterStore, register: string): Promise<RulesInForce> {
  const rules = (await listRules(store)).filter((file) => file.register === register);
  return rules.map(({ text, entry }) => ({ rules: parseRules(text), entryIndex: entry }));
}

async function checkRecord(
  store: RegisterStore,
  histories: Histories,
  recordRef: { readonly register: string; readonly number: string },
  storedState: string,
  files: RulesInForce,
): Promise<(CodedAuditFinding & Pick<AuditFinding, "problem" | "message" | "differences">) | undefined> {
  const name = `Record ${recordRef.number} of the register "${recordRef.register}"`;
  const readHistory = async (register: string, record: string): Promise<HistoryStep[]> =>
    (histories.get(record) ?? (await readSteps(store, register, record))).map(parseHistoryStep);
  let derived: RecordState | undefined;
  try {
    derived = await replayRecord({ readSteps: readHistory }, recordRef, files);
  } catch (error) {
    if (!isAttestryError(error)) throw error;
    return {
      code: "history-invalid",
      problem: "changed",
      message: `${name} does not follow from its steps: ${error.message}`,
    };
  }
  if (derived === undefined)
    return { code: "record-unopened", problem: "extra", message: `${name} has no steps that opened it. ${repairHint}` };
  const text = JSON.stringify(derived);
  if (storedState === text || isDeepStrictEqual(tryParseJson(storedState, v.unknown()), JSON.parse(text)))
    return undefined;
  // A finding goes into files, mails and the server's log, so it names parts of the record, and never a value.
  const parts = listDifferingParts(derived, parseStoredRecord(storedState));
  const notRead = { status: "not-read" } as const;
  return {
    code: "record-changed",
    problem: "changed",
    differences: parts.map((field) => ({ field, logged: notRead, stored: notRead })),
    message: `${name} was changed outside Attestry. What differs: ${parts.join(", ")}. ${repairHint}`,
  };
}
