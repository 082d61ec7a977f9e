/**
 * Checks the casework that an earlier version stored: applications, objections, orders and proposed rules. That version
 * did not log casework, so it can be checked only by its signatures, and against the steps that are in the log.
 */
import { encodeHex, isAttestryError, sha256 } from "@attestry/core";
import {
  answerHash,
  checkApprovals,
  type Hash,
  hashesIn,
  missingForAmendment,
  parseOrder,
  parseRules,
  readApproval,
  recordsOf,
  type WrittenApproval,
} from "@attestry/core/register";
import type { NotaryIssuer } from "@attestry/notary/internal/access";
import type { ItemId } from "@attestry/notary/internal/collections";
import { selectRows } from "@attestry/platform/internal/sql";
import type { ReplayStore } from "../derive/replay-store.ts";
import {
  parcelsOpenedBy,
  type RegisterItemChange,
  type RegisterStore,
  type StoredApplication,
} from "../store/register-store.ts";
import {
  encodeApplication,
  isDecided,
  isPending,
  parseApplication,
  type RegisterApplication,
  stepHashOf,
  unsignedSealContentOf,
} from "../store/state/application-state.ts";
import { toStoredItem } from "../store/state/register-facts.ts";
import type { LoggedRuleFile } from "../store/state/rule-files.ts";
import { readItems } from "../store/tables/item-kinds.ts";
import { putUnsignedApplication } from "../store/tables/pending-entries.ts";

export interface LegacyItemsDeps {
  readonly store: RegisterStore;
  readonly issuer: NotaryIssuer;
  readonly replayStore: ReplayStore;
  readonly register: string;
  readonly ruleFiles: readonly LoggedRuleFile[];
}

const pageSize = 200;

/**
 * Yields, in batches, the items to record as facts. An item that fails its check is reported, and if it is an open
 * application, it is also refused.
 */
export async function* readVerifiedApplicationItems(deps: LegacyItemsDeps): AsyncGenerator<RegisterItemChange[]> {
  const { store, issuer, register } = deps;
  const lists = { line: new Map<string, number[]>(), claims: new Map<string, number[]>() };
  const query = store.db.selectFrom("applications").select("number").where("register", "=", register);
  const ids = (await query.orderBy("number").execute()).map(({ number }) => String(number));
  for (let offset = 0; offset < ids.length; offset += pageSize) {
    const rows = (await readItems(store, "application", register, ids.slice(offset, offset + pageSize))).values();
    const changes: RegisterItemChange[] = [];
    for (const row of rows) {
      const application = await readVerifiedApplication(deps, row);
      if (application === undefined) continue;
      const { number, step, state } = application;
      const id = String(number);
      const value = encodeApplication(application);
      if (state === "received")
        await putUnsignedApplication(store, value, await issuer.seal(unsignedSealContentOf(value)), []);
      else changes.push({ kind: "application", register, id, value });
      const objections = await readVerifiedObjections(deps, application);
      if (objections.length > 0) changes.push({ kind: "objections", register, id, value: objections });
      if (isPending(application)) addToLists(lists.line, recordsOf(step), number);
      if (state === "submitted") addToLists(lists.claims, parcelsOpenedBy(step), number);
    }
    yield changes;
  }
  for (const kind of ["line", "claims"] as const)
    yield [...lists[kind]].map(([id, value]) => ({ kind, register, id, value }));
  yield await readVerifiedOrders(deps);
  yield await readVerifiedProposals(deps);
}

function addToLists<T>(lists: Map<string, T[]>, ids: readonly string[], member: T): void {
  for (const id of new Set(ids)) lists.set(id, [...(lists.get(id) ?? []), member]);
}

async function readVerifiedApplication(
  deps: LegacyItemsDeps,
  row: StoredApplication,
): Promise<RegisterApplication | undefined> {
  const { store, replayStore, register } = deps;
  const item = { kind: "application", register, id: String(row.number) } as const;
  const stored = await checkOrReport(deps, item, async () => {
    const parsed = parseApplication(row);
    const { at, record, register: stepRegister } = parsed.step;
    return (
      at.number === row.number && at.time === row.time && record === row.record && stepRegister === register && parsed
    );
  });
  if (stored === undefined) return undefined;
  const news = await selectRows(store, "news", { register, application: row.number });
  const times = new Map(news.map(({ state, time }) => [state, time]));
  const hashes = [...hashesIn(stored.step.change)];
  const appliedSecrets = isDecided(stored)
    ? []
    : await selectRows(store, "applied_secrets", { register, number: row.number });
  const supplied = appliedSecrets
    .map(({ digest }) => encodeHex(digest))
    .filter((hash) => hashes.includes(hash))
    .sort();
  const signedAt = times.get("waiting") ?? (isPending(stored) ? row.time : undefined);
  const application = { ...stored, supplied, notes: undefined, signedAt, decidedAt: times.get(stored.state) };
  const loggedHash = replayStore.readStep(register, row.number);
  if (loggedHash === stepHashOf(stored)) {
    const times = { signedAt: signedAt ?? row.time, decidedAt: application.decidedAt ?? row.time };
    return { ...application, ...times, state: "registered", code: "ALLOWED", message: "" };
  }
  if (loggedHash !== undefined) return void reportMismatch(deps, item);
  if (stored.state === "refused") return application;
  const isIntact =
    stored.state !== "registered" && (await areApprovalsValid(deps, stepHashOf(stored), stored.approvals));
  if (isIntact) return { ...application, decidedAt: undefined };
  reportMismatch(deps, item);
  const message = "It was changed in the database: its signatures or the log do not fit it. Make it again.";
  return { ...application, approvals: [], state: "refused", code: "ALTERED", message, decidedAt: signedAt ?? row.time };
}

async function readVerifiedObjections(deps: LegacyItemsDeps, application: RegisterApplication) {
  const { register, number } = application;
  const validObjections = [];
  const stored = await readItems(deps.store, "objections", register, [String(number)]);
  for (const objection of stored.get(String(number)) ?? []) {
    const hash = (): Hash =>
      answerHash({ kind: "objection", about: stepHashOf(application), reason: objection.reason });
    const item = { kind: "objections", register, id: String(number) } as const;
    if (await checkOrReport(deps, item, () => areApprovalsValid(deps, hash(), [objection.signed])))
      validObjections.push(objection);
  }
  return validObjections;
}

async function readVerifiedOrders(deps: LegacyItemsDeps): Promise<RegisterItemChange[]> {
  const { store, register } = deps;
  const changes: RegisterItemChange[] = [];
  const orderIdsByRecord = new Map<string, string[]>();
  const numbers = (await selectRows(store, "orders", { register })).map(({ number }) => number).sort();
  for (const [id, value] of await readItems(store, "order", register, numbers)) {
    const order = await checkOrReport(deps, { kind: "order", register, id }, async () => {
      const parsed = parseOrder(value.body);
      const matchesRow = parsed.number === id && parsed.register === register;
      return matchesRow && (await areApprovalsValid(deps, encodeHex(sha256(value.body)), value.approvals)) && parsed;
    });
    if (order === undefined) continue;
    changes.push({ kind: "order", register, id, value });
    addToLists(orderIdsByRecord, order.records, id);
  }
  return [
    ...changes,
    ...[...orderIdsByRecord].map(([id, value]): RegisterItemChange => ({ kind: "orders", register, id, value })),
  ];
}

/**
 * Returns the valid proposals. One that needs no approval is dropped, since anybody could have inserted it. If it was
 * the notary's own, the notary creates it again.
 */
async function readVerifiedProposals(deps: LegacyItemsDeps): Promise<RegisterItemChange[]> {
  const { store, register, ruleFiles } = deps;
  const item = { kind: "proposals", register, id: "" } as const;
  const stored = (await readItems(store, "proposals", register, [""])).get("") ?? [];
  const value = [];
  for (const proposal of stored) {
    const { id, text, approvals } = proposal;
    const proposedRules = await checkOrReport(
      deps,
      item,
      async () => parseRules(text).draft === id && (await areApprovalsValid(deps, id, approvals)) && parseRules(text),
    );
    const currentRules = (ruleFiles.at(-1) as LoggedRuleFile).rules;
    if (proposedRules !== undefined && missingForAmendment(currentRules, proposedRules, []).length > 0)
      value.push(proposal);
  }
  return stored.length === 0 ? [] : [{ ...item, value }];
}

/**
 * A passkey signs for the web origin named by the rules of its time, so the web origins of all rule files are tried.
 */
async function areApprovalsValid(
  { ruleFiles }: LegacyItemsDeps,
  hash: Hash,
  approvals: readonly WrittenApproval[],
): Promise<boolean> {
  if (!Array.isArray(approvals)) return false;
  const passkeyOrigins = [...new Set(ruleFiles.map(({ rules }) => rules.page))];
  for (const approval of approvals) {
    const checks = passkeyOrigins.map(async (passkeyOrigin) =>
      checkApprovals(hash, [readApproval(approval)], passkeyOrigin),
    );
    if (!(await Promise.allSettled(checks)).some(({ status }) => status === "fulfilled")) return false;
  }
  return true;
}

/** The check's result. If the check returns false or finds the row malformed, this reports it and returns undefined. */
async function checkOrReport<T>(
  deps: LegacyItemsDeps,
  item: ItemId,
  check: () => Promise<T | false>,
): Promise<T | undefined> {
  const result = await check().catch((error: unknown) => {
    if (isAttestryError(error) && error.code.startsWith("MALFORMED_")) return false as const;
    throw error;
  });
  if (result !== false) return result;
  reportMismatch(deps, item);
  return undefined;
}

function reportMismatch({ issuer }: LegacyItemsDeps, item: ItemId): void {
  issuer.notaryState.log.mismatches.report(toStoredItem(item));
}
