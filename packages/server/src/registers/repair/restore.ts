/** Restores one missing item or row, from derived data or an older copy, and only to the value that the log has. */
import { decodeHex, equalBytes } from "@attestry/core";
import type { RecordState } from "@attestry/core/register";
import type { NotaryIssuer } from "../../access/notary-issuer.ts";
import type { Fact } from "../../log/map/own-state.ts";
import type { Derived } from "../derive/replay.ts";
import { doubtful, type Examiner } from "../examine/examiner.ts";
import type { Lack } from "../examine/lacking.ts";
import { areCurrent } from "../examine/row-rules.ts";
import { likenessOf } from "../fields/likeness.ts";
import type { Blinding } from "../state/blinding.ts";
import { stateEntry } from "../state/entries.ts";
import { describeItem, digestOf, fits, type ItemId, nameOf, unknown } from "../state/facts.ts";
import type { RegisterLogWriter } from "../state/log-writer.ts";
import { hasOwnRows } from "../store/items.ts";
import { type ItemChange, type ItemKind, type ItemValues, keysOf } from "../store.ts";
import type { Mender } from "./mender.ts";

export interface Restoring {
  readonly mender: Mender;
  readonly on: Examiner;
  readonly derived: Derived;
  readonly issuer: NotaryIssuer;
  readonly blinding: Blinding;
  readonly logWriter: RegisterLogWriter;
}

/**
 * For each kind of item, the rows that restoring it replaces, which are first saved as evidence. Items that are lists
 * of others are repaired together with their members.
 */
const evidence: { readonly [K in ItemKind]?: (register: string, id: string) => Parameters<Mender["saveRows"]> } = {
  record: (register, record) => ["records", { register, record }],
  application: (register, id) => ["applications", { register, number: Number(id) }],
  objections: (register, id) => ["objections", { register, application: Number(id) }],
  order: (register, number) => ["orders", { register, number }],
  proposals: (register) => ["proposals", { register }],
  extracts: (register, record) => ["extracts", { register, record }],
  subscription: (_, id) => ["follows", { id }],
};

export async function restoreItem(parts: Restoring, { item, of }: Lack): Promise<void> {
  const { mender } = parts;
  if (item.kind === "orders") return restoreOrders(parts, item);
  const rows = evidence[item.kind]?.(item.register, item.id);
  const value = rows && (await findValue(parts, item));
  if (rows === undefined || value === undefined) return;
  // Storing an application again removes its seal, so a sealed row is saved as evidence even if its value is right.
  const isSealed = (row: object): boolean => Boolean(Reflect.get(row, "seal"));
  if (of === "rows" || (await mender.store.rows.find(...rows)).some(isSealed)) await mender.saveRows(...rows);
  if (item.kind === "subscription") await mender.saveRows("followed", { follow: item.id });
  if (item.kind === "record") await saveWrongIndexRows(mender, value as RecordState);
  const change = { ...item, value } as ItemChange;
  if (change.kind === "record")
    await mender.store.putDerived(item.register, [{ number: change.value.changed.number, after: [change.value] }]);
  else if (hasOwnRows(change)) await mender.store.putItems([change]);
  mender.mended(describeItem(item));
}

/** Saves a record's wrong index rows as evidence, since storing the record will replace them. */
async function saveWrongIndexRows({ store, saveRows }: Mender, state: RecordState): Promise<void> {
  const of = { register: state.register, record: state.number };
  for (const row of await store.rows.find("found_by", of))
    if (!keysOf(state).includes(row.key)) await saveRows("found_by", row);
  for (const row of await store.rows.find("likenesses", of))
    if (!likenessOf(state).some(({ digest }) => equalBytes(decodeHex(digest), row.digest)))
      await saveRows("likenesses", row);
}

/** The value that matches the item's fact, if any source has it. */
async function findValue<K extends ItemKind>(parts: Restoring, item: ItemId<K>): Promise<ItemValues[K] | undefined> {
  const { mender, on, derived, issuer, blinding, logWriter } = parts;
  const { kind, register, id } = item;
  const [fact] = (await on.prover.facts([nameOf(item)])) as [Fact];
  const replayed = kind === "record" ? derived.scratch.readRecord(register, id)?.state : undefined;
  if (replayed !== undefined && equalBytes(fact.value ?? unknown, unknown)) {
    // The log's fact for this record is "unknown", because one of its steps was missing at the upgrade. That step is
    // available now, so the record's real fact is written to the log.
    const next = (await blinding.open(issuer)).next(fact, digestOf(replayed));
    await logWriter.write([stateEntry(register, { changes: [], facts: [next] })]);
    return replayed as ItemValues[K];
  }
  const stored = await Promise.all(
    [mender.store, mender.older].map(async (from) => (await from?.readItems(kind, register, [id]))?.get(id)),
  );
  const candidates = [
    replayed,
    kind === "extracts" ? derived.scratch.listExtracts(register, id) : undefined,
    ...stored,
  ];
  return candidates.find((value) => value !== undefined && fits(fact, value)) as ItemValues[K] | undefined;
}

/**
 * Restores all orders of the register, since a record's list of orders is derived from them. The backup's orders are
 * included, because a deleted order exists only there.
 */
async function restoreOrders(parts: Restoring, { register }: ItemId): Promise<void> {
  const { store, older } = parts.mender;
  const numbers = new Set([
    ...(await store.listOrderNumbers(register)),
    ...((await older?.listOrderNumbers(register)) ?? []),
  ]);
  for (const id of numbers) {
    const isWhole = (await parts.on.items("order", register, [id])).get(id) !== doubtful;
    await restoreItem(parts, { item: { kind: "order", register, id }, of: isWhole ? "index" : "rows" });
  }
}

export async function restoreValues({ mender, on }: Restoring, { item, hashes = [] }: Lack): Promise<void> {
  const { older } = mender;
  if (older === undefined) return;
  const number = Number(item.id);
  const application = item.kind === "application" ? await on.application(item.register, number) : undefined;
  const isOpen = application !== undefined && application !== doubtful && application.decidedAt === undefined;
  for (const digest of hashes.map((hash) => decodeHex(hash))) {
    const copies = [
      ...(await older.rows.find("secrets", { digest })),
      ...(await older.rows.find("applied_secrets", { digest })),
    ];
    const copy = copies[(await areCurrent(on, copies)).indexOf(true)];
    if (copy === undefined) continue;
    const row = {
      digest,
      sealed: copy.sealed,
      look_up: copy.look_up ?? (mender.store.isShared ? new Uint8Array() : null),
    };
    await (isOpen
      ? mender.put("applied_secrets", { ...row, register: item.register, number })
      : mender.put("secrets", row));
  }
}
