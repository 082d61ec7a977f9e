/**
 * Audits the registers. Every table must be as the log has it, and replaying each record's steps under the rules then in
 * force must give the stored record.
 */
import { isAttestryError } from "@attestry/core";
import { parseErasure, rulesContentType } from "@attestry/core/register";
import { countRows, hasRows, selectRows } from "../../db/sql/select.ts";
import type { Storage } from "../../db/storage.ts";
import { type Bookmarks, piece } from "../../log/audit/bookmarks.ts";
import type { Finding } from "../../log/audit/finding.ts";
import { reasonOf } from "../../log/audit/scan.ts";
import type { OwnState } from "../../log/map/own-state.ts";
import { auditCollections } from "../../log/state/audit.ts";
import { fitOfKeyring, lacksKey } from "../../vault/keyring-fit.ts";
import { documentCollections, histories, itemTables, keyCollections } from "../examine/collections.ts";
import { createExaminer, type Examiner } from "../examine/examiner.ts";
import { openExistingSecrets } from "../secrets/key.ts";
import { createBlinding } from "../state/blinding.ts";
import { describeItem } from "../state/facts.ts";
import { orNone } from "../state/follower.ts";
import { createRuleFiles } from "../state/rule-files.ts";
import type { RegistersUpgrade } from "../state/start.ts";
import { readKey } from "../store/secrets.ts";
import { listRules } from "../store/steps.ts";
import { openRegisterStore, type RegisterStore } from "../store.ts";
import { auditAmendments } from "./amendments.ts";
import { cure, findUnstored } from "./records.ts";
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
  /** It must have the events of all the registers' content types. */
  readonly own: OwnState;
  /** Whether the log has passed its audit. If not, its facts may be incomplete. */
  readonly isLogWhole: boolean;
  readonly upgrade: RegistersUpgrade;
  readonly passphrase?: string | undefined;
  readonly bookmarks?: Bookmarks | undefined;
  /** Called now and then with the number of records replayed. */
  readonly onProgress?: ((done: number) => void) | undefined;
}

type Audit<Result> = AsyncGenerator<Finding, Result>;

/** Yields each inconsistency, but only one for each record. Returns undefined if there never was a register. */
export async function* auditRegisters(options: RegistersAuditOptions): Audit<RegistersAuditSummary | undefined> {
  const { storage, own } = options;
  let store: RegisterStore;
  try {
    store = await openRegisterStore(storage, { readOnly: true });
  } catch (error) {
    const location = storage.isShared ? "the database" : "registers.db";
    if (!isAttestryError(error) || error.code !== "NOT_FOUND") {
      const message = `The registers in ${location} cannot be read: ${reasonOf(error)} ${cure}`;
      yield { record: "storage", problem: "unreadable", at: {}, message };
      return { records: 0, steps: 0, erased: 0, limits: [] };
    }
    for await (const entry of own.scanEvents(rulesContentType)) {
      const message = `No registers are in ${location}, and the log has steps of registers from entry ${entry} on. ${cure}`;
      yield { record: "storage", problem: "missing", at: { entry }, message };
      break;
    }
    return undefined;
  }
  try {
    const named = new Set<string>();
    for (const audit = auditStore(store, options); ; ) {
      const { done, value } = await audit.next();
      if (done) return value;
      const { register, record } = value.at;
      if (record === undefined || named.size < named.add(`${register}/${record}`).size) yield value;
    }
  } finally {
    await store.close();
  }
}

async function* auditStore(
  store: RegisterStore,
  options: RegistersAuditOptions,
): Audit<RegistersAuditSummary | undefined> {
  const { storage, own, location, bookmarks, onProgress } = options;
  const { folder } = storage;
  await own.log.refresh();
  const blinding = createBlinding({ store, state: own, path: folder.registersBlinding, readOnly: true });
  const parts = { store, own, blinding, registers: [], earlier: undefined, opens: async () => true };
  yield* piece(bookmarks, "documents", () => auditCollections(documentCollections, createExaminer(parts)));
  const files = await listRules(store);
  const stored = new Set(files.map(({ register }) => String(register)));
  yield* auditAmendments(store, stored);
  const records = yield* piece(bookmarks, "records", () =>
    checkRecords({ location, store, bookmarks, onProgress }, stored),
  );
  yield* findUnstored(store);
  yield* piece(bookmarks, "histories", () => auditCollections([histories], createExaminer(parts)));
  // A missing keyring is not reported, since an auditor's copy may have none.
  const wrapped = await readKey(store);
  if (wrapped !== undefined && fitOfKeyring(folder, wrapped) === "other") {
    const message = `${lacksKey} It is from before a replacement of that key, or one of the two was changed.`;
    yield { record: "storage", problem: "changed", at: { file: "keys/registers.keyring" }, message };
  }
  const used = (["rules", "steps", "applications", "orders", "proposals"] as const).map((table) =>
    hasRows(store, table),
  );
  if (!(await Promise.all(used)).includes(true)) return undefined;

  const counts = await count(store);
  const summary = (...limits: string[]) => ({ ...counts, records, steps: counts.steps + files.length, limits });
  const unchecked = "Applications, orders and names in registers";
  if (!options.isLogWhole) return summary(`${unchecked} were not checked, since the log is damaged.`);
  const rules = await createRuleFiles(own, store)([...stored]);
  const earlier = await options.upgrade.inspect(store, own, rules);
  if (earlier.lacksFacts)
    return summary(`${unchecked}: the log has no facts about them until this version has started once.`);

  const opened = await openExistingSecrets({ folder, passphrase: options.passphrase }, store).catch(
    (error: unknown) => {
      if (!isAttestryError(error)) throw error;
      return error;
    },
  );
  // Any other error means that the auditor lacks the keyring or its passphrase.
  const isDamaged = opened instanceof Error && /^(FATAL_CORRUPT|VERIFY_|MALFORMED_)/.test(opened.code);
  const secrets = opened instanceof Error ? undefined : opened;
  const on = createExaminer({
    ...parts,
    registers: [...rules.keys()],
    earlier,
    secrets,
    opens: async () => !isDamaged,
  });
  yield* auditCollections(keyCollections, on);
  if ((await blinding.find().catch(() => "lost")) === "lost") return summary(); // harmless: reported
  yield* auditItems(on);
  return summary(
    "Unsigned applications are not in the log: a deleted one is not noticed.",
    ...(opened instanceof Error && !isDamaged ? [`The names in registers were not decrypted: ${opened.message}`] : []),
  );
}

async function* auditItems(on: Examiner): Audit<void> {
  const reported = new Set<string>();
  function* reportDamaged(): Generator<Finding> {
    for (const [name, item] of on.damaged) {
      if (reported.size === reported.add(name).size) continue;
      const message = `What is stored of ${describeItem(item)} differs from the log. ${cure}`;
      const at = { register: item.register, [item.kind]: item.id };
      yield { record: item.kind === "record" ? "record" : "casework", problem: "changed", at, message };
    }
  }
  await itemTables.survey(on);
  yield* reportDamaged();
  yield* auditCollections(itemTables.collections, on);
  yield* reportDamaged();
}

async function count(store: RegisterStore): Promise<Pick<RegistersAuditSummary, "steps" | "erased">> {
  const erasures = await selectRows(store, "erasures");
  const erased = erasures.flatMap(({ body }) => orNone(() => [...parseErasure(body).digests])).length;
  return { steps: await countRows(store, "steps"), erased };
}
