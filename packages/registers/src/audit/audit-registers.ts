/**
 * Audits the registers. Every table must be as the log has it, and replaying each record's steps under the rules then in
 * force must give the stored record.
 */

import { type AttestryError, isAttestryError } from "@attestry/core";
import type { AuditLimit } from "@attestry/core/client";
import { createAuditLimit } from "@attestry/core/internal/audit";
import { parseErasure, rulesContentType } from "@attestry/core/register";
import { type AuditFinding, reasonOf, runBookmarked } from "@attestry/notary/internal/audit";
import { auditCollections } from "@attestry/notary/internal/collections";
import type { NotaryState } from "@attestry/notary/internal/map";
import type { Storage } from "@attestry/platform/internal/db";
import { countRows, hasRows, selectRows } from "@attestry/platform/internal/sql";
import { readKeyringStatus, registersKeyMissingMessage } from "@attestry/vault/internal/vault";
import { openRegisterStore, type RegisterStore } from "../store/register-store.ts";
import { loadExistingSecrets } from "../store/secrets/secrets-key.ts";
import { createBlinding } from "../store/state/blinding.ts";
import { emptyIfThrows } from "../store/state/index-updater.ts";
import { describeItem } from "../store/state/register-facts.ts";
import { createRuleFileReader } from "../store/state/rule-files.ts";
import { readWrappedKey } from "../store/tables/secret-queries.ts";
import { listRules } from "../store/tables/step-queries.ts";
import { needsBackfill } from "../upgrade/backfill-registers.ts";
import { auditAmendments } from "./audit-amendments.ts";
import { findMissingRecords, repairHint } from "./check-record-range.ts";
import { type CheckRecordsOptions, checkRecords } from "./check-records.ts";
import {
  documentCollections,
  historyCollection,
  itemTables,
  keyCollections,
} from "./collections/register-collections.ts";
import { createInspector, type RegisterInspector } from "./collections/register-inspector.ts";

export interface RegistersAuditSummary {
  readonly records: number;
  readonly steps: number;
  /** Names and values that lawful orders have erased. */
  readonly erased: number;
  /** What the audit could not check. */
  readonly limits: readonly AuditLimit[];
}

export interface RegistersAuditOptions extends Omit<CheckRecordsOptions, "store"> {
  readonly storage: Storage;
  /** It must have the events of all the registers' content types. */
  readonly notaryState: NotaryState;
  /** Whether the log has passed its audit. If not, its facts may be incomplete. */
  readonly isLogIntact: boolean;
  readonly passphrase?: string | undefined;
}

type FindingStream<Result> = AsyncGenerator<AuditFinding, Result>;

/** Yields each inconsistency, but only one for each record. Returns undefined if there never was a register. */
export async function* auditRegisters(
  options: RegistersAuditOptions,
): FindingStream<RegistersAuditSummary | undefined> {
  const { storage, notaryState } = options;
  let store: RegisterStore;
  try {
    store = await openRegisterStore(storage, { readOnly: true });
  } catch (error) {
    const location = storage.isShared ? "the database" : "registers.db";
    if (!isAttestryError(error) || error.code !== "NOT_FOUND") {
      const message = `The registers in ${location} cannot be read: ${reasonOf(error)} ${repairHint}`;
      yield { code: "registers-unreadable", record: "storage", problem: "unreadable", at: {}, message };
      return { records: 0, steps: 0, erased: 0, limits: [] };
    }
    for await (const entry of notaryState.scanEvents(rulesContentType)) {
      const message = `No registers are in ${location}, and the log has steps of registers from entry ${entry} on. ${repairHint}`;
      yield { code: "registers-missing", record: "storage", problem: "missing", at: { entry }, message };
      break;
    }
    return undefined;
  }
  try {
    const reportedRecords = new Set<string>();
    const audit = auditStore(store, options);
    for (;;) {
      const { done, value } = await audit.next();
      if (done) return value;
      const { register, record } = value.at;
      if (record !== undefined) {
        const recordKey = `${register}/${record}`;
        if (reportedRecords.has(recordKey)) continue;
        reportedRecords.add(recordKey);
      }
      yield value;
    }
  } finally {
    await store.close();
  }
}

async function* auditStore(
  store: RegisterStore,
  options: RegistersAuditOptions,
): FindingStream<RegistersAuditSummary | undefined> {
  const { storage, notaryState, bookmarks } = options;
  const { folder } = storage;
  await notaryState.log.refresh();
  const blinding = createBlinding({ store, notaryState, path: folder.registersBlinding, readOnly: true });
  const deps = { store, notaryState, blinding, registers: [], canUnwrapKey: async () => true };
  yield* runBookmarked(bookmarks, "documents", () => auditCollections(documentCollections, createInspector(deps)));
  const ruleFiles = await listRules(store);
  const storedRegisters = new Set(ruleFiles.map(({ register }) => String(register)));
  const recoveries = yield* auditAmendments(store, storedRegisters, options);
  const recordCount = yield* runBookmarked(bookmarks, "records", () =>
    checkRecords({ ...options, store }, storedRegisters),
  );
  yield* findMissingRecords(store);
  yield* runBookmarked(bookmarks, "histories", () => auditCollections([historyCollection], createInspector(deps)));
  // A missing keyring is no damage, since an auditor's copy may have none. The names are then not checked.
  const wrappedKey = await readWrappedKey(store);
  if (wrappedKey !== undefined && readKeyringStatus(folder, wrappedKey) === "other") {
    const message = `${registersKeyMissingMessage} It is from before a replacement of that key, or one of the two was changed.`;
    yield {
      code: "file-changed",
      params: { file: "keys/registers.keyring" },
      record: "storage",
      problem: "changed",
      at: { file: "keys/registers.keyring" },
      message,
    };
  }
  const tableHasRows = (["rules", "steps", "applications", "orders", "proposals"] as const).map((table) =>
    hasRows(store, table),
  );
  if (!(await Promise.all(tableHasRows)).includes(true)) return undefined;

  const totals = await countStepsAndErasures(store);
  const createSummary = (...limits: AuditLimit[]) => ({
    ...totals,
    records: recordCount,
    steps: totals.steps + ruleFiles.length,
    limits: [...recoveries, ...limits],
  });
  if (!options.isLogIntact) return createSummary(createAuditLimit("registers-damaged-log"));
  const rules = await createRuleFileReader(notaryState, store)([...storedRegisters]);
  if (await needsBackfill(notaryState, rules)) return createSummary(createAuditLimit("registers-not-upgraded"));

  const secretsOrError = await loadExistingSecrets({ folder, passphrase: options.passphrase }, store).catch(
    (error: unknown) => {
      if (!isAttestryError(error)) throw error;
      return error;
    },
  );
  // Any other error means that the auditor lacks the keyring or its passphrase.
  const isDamaged = secretsOrError instanceof Error && /^(FATAL_CORRUPT|VERIFY_|MALFORMED_)/.test(secretsOrError.code);
  const secrets = secretsOrError instanceof Error ? undefined : secretsOrError;
  const inspector = createInspector({
    ...deps,
    registers: [...rules.keys()],
    secrets,
    canUnwrapKey: async () => !isDamaged,
  });
  yield* auditCollections(keyCollections, inspector);
  if ((await blinding.findFactStore().catch(() => "lost")) === "lost") return createSummary(); // harmless: reported
  yield* auditItems(inspector);
  return createSummary(
    createAuditLimit("unsigned-applications"),
    ...(secretsOrError instanceof Error && !isDamaged ? [describeUnreadNames(secretsOrError)] : []),
  );
}

function describeUnreadNames({ code, message }: AttestryError): AuditLimit {
  const reason = code === "USAGE_PASSPHRASE" ? "Give the passphrase of their key: --passphrase-file FILE." : message;
  return createAuditLimit("registers-names", { reason });
}

async function* auditItems(inspector: RegisterInspector): FindingStream<void> {
  const reported = new Set<string>();
  function* reportDamaged(): Generator<AuditFinding> {
    for (const [name, item] of inspector.damagedItems) {
      if (reported.has(name)) continue;
      reported.add(name);
      const message = `What is stored of ${describeItem(item)} differs from the log. ${repairHint}`;
      const location = { register: item.register, [item.kind]: item.id };
      const code = item.kind === "record" ? "record-changed" : "item-changed";
      yield { code, record: item.kind === "record" ? "record" : "casework", problem: "changed", at: location, message };
    }
  }
  await itemTables.scanItems(inspector);
  yield* reportDamaged();
  yield* auditCollections(itemTables.collections, inspector);
  yield* reportDamaged();
}

async function countStepsAndErasures(store: RegisterStore): Promise<Pick<RegistersAuditSummary, "steps" | "erased">> {
  const erasures = await selectRows(store, "erasures");
  const erased = erasures.flatMap(({ body }) => emptyIfThrows(() => [...parseErasure(body).digests])).length;
  return { steps: await countRows(store, "steps"), erased };
}
