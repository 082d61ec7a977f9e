/**
 * Audits the registers. Every step and rule file whose hash is in the log must be stored unchanged, and no others.
 * Replaying each record's steps under the rules then in force must give the stored record.
 */

import { encodeHex, equalBytes, isAttestryError, type Statement, sha256 } from "@attestry/core";
import { erasureContentType, stepContentType } from "@attestry/core/register";
import type { Storage } from "../../db/storage.ts";
import { dataFolder } from "../../folder/data-folder.ts";
import type { Finding } from "../../log/audit/finding.ts";
import type { AuditedLog } from "../../log/audit/read-log.ts";
import { reasonOf } from "../../log/audit/scan.ts";
import type { OwnState } from "../../log/map/own-state.ts";
import { fitOfKeyring, lacksKey } from "../../vault/keyring-fit.ts";
import type { RegisterStore, StoredEntry } from "../store.ts";
import { openRegisterStore } from "../store.ts";
import { auditAmendments } from "./amendments.ts";
import { watchErasures } from "./erasures.ts";
import { cure } from "./records.ts";
import { auditSteps } from "./steps.ts";
import { auditTables } from "./tables.ts";
import { checkRecords, type StorageLocation } from "./threads.ts";

export interface RegistersAuditSummary {
  readonly records: number;
  readonly steps: number;
  /** Names and values that lawful orders have erased. */
  readonly erased: number;
  /** One sentence for each thing that the audit could not check. */
  readonly limits: readonly string[];
}

export interface RegistersAuditOptions {
  readonly storage: Storage;
  /** Where the store is, so that worker threads can open it. */
  readonly location: StorageLocation;
  /** The log, which was audited before. */
  readonly log: AuditedLog;
  /** Names of the notary's own keys, past ones too. */
  readonly issuers: readonly string[];
  /** Builds the map of current state; undefined if the log is damaged. */
  readonly openState: (() => Promise<OwnState & AsyncDisposable>) | undefined;
  readonly passphrase?: string | undefined;
}

const pageSize = 1000;

/** Yields each inconsistency. Returns undefined if there never was a register. */
export async function* auditRegisters(
  options: RegistersAuditOptions,
): AsyncGenerator<Finding, RegistersAuditSummary | undefined> {
  const { storage, log, issuers } = options;
  let store: RegisterStore;
  try {
    store = await openRegisterStore(storage, { readOnly: true });
  } catch (error) {
    const location = storage.isShared ? "the database" : "registers.db";
    if (isAttestryError(error) && error.code === "NOT_FOUND") return yield* auditWithout(log, issuers, location);
    const message = `The registers in ${location} cannot be read: ${reasonOf(error)} ${cure}`;
    yield { record: "storage", problem: "unreadable", at: {}, message };
    return { records: 0, steps: 0, erased: 0, limits: [] };
  }
  try {
    const found: Finding[] = [];
    const replay = auditReplay(store, options);
    let next = await replay.next();
    for (; next.done !== true; next = await replay.next()) {
      if (found.length < maxRemembered) found.push(next.value);
      yield next.value;
    }
    const { records, steps, erased } = next.value;
    if (steps === 0 && records === 0 && found.length === 0 && (await isEmpty(store))) return undefined;
    await using state = await options.openState?.();
    const { folder } = storage;
    const limits = state
      ? yield* auditTables({ store, state, folder, passphrase: options.passphrase, found })
      : [unchecked];
    return { records, steps, erased, limits };
  } finally {
    await store.close();
  }
}

const maxRemembered = 10_000;
const unchecked = "Applications, orders and names in registers were not checked, since the log is damaged.";

async function isEmpty({ rows }: RegisterStore): Promise<boolean> {
  return !(await Promise.all((["applications", "orders", "proposals"] as const).map(rows.hasAny))).includes(true);
}

async function* auditReplay(
  store: RegisterStore,
  options: RegistersAuditOptions,
): AsyncGenerator<Finding, Omit<RegistersAuditSummary, "limits">> {
  const { steps, erased, altered } = yield* auditEntries(store, options);
  const registers = new Set((await store.listRules()).map(({ register }) => register));
  yield* auditAmendments(store, registers);
  const records = yield* checkRecords({ location: options.location, store }, registers);
  yield* auditSteps(store, altered);
  yield* auditKey(store, options.location.data);
  return { records, steps, erased };
}

/**
 * Reports a keyring that lacks the registers' key. A missing keyring is not reported, since an auditor's copy may have
 * none.
 */
async function* auditKey(store: RegisterStore, data: string): AsyncGenerator<Finding> {
  const wrapped = await store.readKey();
  if (wrapped === undefined || fitOfKeyring(dataFolder(data), wrapped) !== "other") return;
  const message = `${lacksKey} It is from before a replacement of that key, or one of the two was changed.`;
  yield { record: "storage", problem: "changed", at: { file: "keys/registers.keyring" }, message };
}

async function* auditWithout(
  log: AuditedLog,
  issuers: readonly string[],
  location: string,
): AsyncGenerator<Finding, undefined> {
  for await (const { index } of log.registered(issuers)) {
    const message = `No registers are in ${location}, and the log has steps of registers from entry ${index} on. ${cure}`;
    yield { record: "storage", problem: "missing", at: { entry: index }, message };
    return undefined;
  }
  return undefined;
}

interface Compared extends Pick<RegistersAuditSummary, "steps" | "erased"> {
  /** Entries whose stored content does not match the hash in the log. */
  readonly altered: ReadonlySet<number>;
}

/** Compares the hashes in the log with the stored content. */
async function* auditEntries(
  store: RegisterStore,
  { log, issuers }: RegistersAuditOptions,
): AsyncGenerator<Finding, Compared> {
  const ends = await log.replaced(issuers);
  const stored = entriesOf(store);
  let row = await stored.next();
  let [steps, erased] = [0, 0];
  const altered = new Set<number>();
  const erasures = watchErasures(store);
  for await (const { index, statement } of log.registered(issuers)) {
    // Statements by a replaced key do not count.
    if (index >= (ends.get(statement.issuer) ?? Number.POSITIVE_INFINITY)) continue;
    for (; row.done !== true && row.value.entry < index; row = await stored.next())
      yield* checkExtra(log, row.value, store.location);
    if (row.done === true || row.value.entry !== index) {
      if (!(await isRecordedSince(store, index, statement))) yield missing(index, statement, store.location);
      continue;
    }
    const digest = sha256(row.value.bytes);
    if (!equalBytes(digest, statement.digest)) {
      const at = { entry: index, subject: statement.subject };
      const hashes = { expected: encodeHex(statement.digest), found: encodeHex(digest) };
      const message = `What ${store.location} has of ${statement.subject} is not what entry ${index} of the log is the hash of. ${cure}`;
      altered.add(index);
      yield { record: "step", problem: "changed", at, ...hashes, message };
    }
    if (statement.contentType === erasureContentType) erased += await erasures.add(index, row.value.bytes);
    else {
      steps += 1;
      if (statement.contentType === stepContentType && !altered.has(index)) erasures.afterStep(row.value.bytes);
    }
    row = await stored.next();
  }
  for (; row.done !== true; row = await stored.next()) yield* checkExtra(log, row.value, store.location);
  yield* erasures.findings();
  return { steps, erased, altered };
}

/** Yields the stored steps, rule files and erasures in the order of their log entries. */
async function* entriesOf(store: RegisterStore): AsyncGenerator<StoredEntry, undefined> {
  for (let after = -1; ; ) {
    const page = await store.scanEntries(after, pageSize);
    yield* page;
    const last = page.at(-1);
    if (last === undefined) return undefined;
    after = last.entry;
  }
}

/** Checks a stored row that the audit did not see in the log. It may have been registered since. */
async function* checkExtra(log: AuditedLog, { entry, bytes }: StoredEntry, location: string): AsyncGenerator<Finding> {
  const statement = await log.entry(entry);
  if (statement !== undefined && equalBytes(statement.digest, sha256(bytes))) return;
  const message = `Something in ${location} says to be entry ${entry} of the log, which is no step of a register. ${cure}`;
  yield { record: "step", problem: "extra", at: { entry }, message };
}

function missing(entry: number, { subject }: Statement, location: string): Finding {
  const message = `Entry ${entry} of the log is a step or rule file of ${subject}, which ${location} does not have. ${cure}`;
  return { record: "step", problem: "missing", at: { entry, subject }, message };
}

/** Whether the row is being recorded right now, or was recorded after the rows were read. */
async function isRecordedSince(store: RegisterStore, entry: number, { digest }: Statement): Promise<boolean> {
  if ((await store.scanEntries(entry - 1, 1)).some((row) => row.entry === entry)) return true;
  return (await store.listPending()).some(({ body }) => equalBytes(sha256(body), digest));
}
