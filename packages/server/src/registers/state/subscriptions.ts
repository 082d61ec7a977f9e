/**
 * Subscriptions to alerts are not in the log, since anybody can make one. The notary seals each row of `followed`
 * together with the subscriber's address, and sends only what a sealed row asks for.
 */
import { encodeUtf8 } from "@attestry/core";
import { alsoKind } from "@attestry/core/map";
import type { NotaryIssuer } from "../../access/notary-issuer.ts";
import { createSealCheck, type SealedContent } from "../../keys/seal.ts";
import type { OwnState } from "../../log/map/own-state.ts";
import type { RegisterTables } from "../store/schema.ts";
import type { Follow, RegisterStore } from "../store.ts";
import { blindingSubject } from "./blinding.ts";
import { sealedSubscriptionsSubject, stateContentType } from "./facts.ts";

type Followed = RegisterTables["followed"];
type Target = Pick<Followed, "register" | "record">;

export interface Subscription extends Follow {
  /** The rows with a valid seal. */
  readonly followed: readonly Followed[];
}

export function subscriptionContent({ id, url, time }: Follow, { register, record }: Target): SealedContent {
  return ["subscription", id, url, time, register, record];
}

/** Undefined if it has ended. */
export async function readSubscription(
  store: RegisterStore,
  { keys }: OwnState,
  id: string,
): Promise<Subscription | undefined> {
  // The rows are read before the subscription, so that one that ends between the two reads does not look damaged.
  const rows = await store.rows.find("followed", { follow: id });
  const follow = await store.readFollow(id);
  if (follow === undefined) return undefined;
  const isSealed = createSealCheck(keys);
  const valid = await Promise.all(rows.map((row) => isSealed(subscriptionContent(follow, row), row.seal)));
  return { ...follow, followed: rows.filter((_, at) => valid[at]) };
}

export function followsAny({ followed }: Subscription, register: string, records: readonly string[]): boolean {
  return followed.some((row) => row.register === register && records.includes(row.record));
}

interface Sealing {
  readonly store: RegisterStore;
  readonly issuer: NotaryIssuer;
}

async function sealed({ issuer }: Sealing, follow: Follow, { register, record }: Target): Promise<Followed> {
  const seal = await issuer.seal(subscriptionContent(follow, { register, record }));
  return { register, record, follow: follow.id, seal };
}

/** Subscribes everybody who follows one of the records `from` to their successor records `to`. */
export async function passOnFollows(
  parts: Sealing,
  register: string,
  from: readonly string[],
  to: readonly string[],
): Promise<void> {
  if (to.length === 0) return;
  const { store, issuer } = parts;
  const rows: Followed[] = [];
  for (const id of new Set((await store.rows.find("followed", { register, record: from })).map((row) => row.follow))) {
    const subscription = await readSubscription(store, issuer.state, id);
    if (subscription === undefined || !followsAny(subscription, register, from)) continue;
    for (const record of to) rows.push(await sealed(parts, subscription, { register, record }));
  }
  if (rows.length > 0) await store.putFollowed(rows);
}

/** Whether the log says that every subscription has a seal. Earlier versions stored them without. */
export async function areSubscriptionsSealed(state: OwnState): Promise<boolean> {
  return (await state.indexesOf(alsoKind, sealedSubscriptionsSubject)).length > 0;
}

/**
 * A one-time upgrade: seals the subscriptions of an earlier version. Call it under the write lock.
 * @param hasRegisters Without a register, the log cannot show that this is the first start, so unsealed subscriptions
 *   are removed instead.
 */
export async function adoptSubscriptions(parts: Sealing, hasRegisters: boolean): Promise<void> {
  const { store, issuer } = parts;
  if (await areSubscriptionsSealed(issuer.state)) return;
  for (const id of await store.listFollows()) {
    const follow = await store.readFollow(id);
    const rows = (await store.rows.find("followed", { follow: id })).filter(({ seal }) => seal === "");
    if (follow === undefined || rows.length === 0) continue;
    if (hasRegisters) await store.putFollowed(await Promise.all(rows.map((row) => sealed(parts, follow, row))));
    else await store.removeFollow(id);
  }
  // If there is no blinding secret yet, no entry is needed here: the secret's entry will have the same subject.
  if ((await issuer.state.indexesOf(stateContentType, blindingSubject)).length === 0) return;
  await store.durably(async () => {});
  const subject = sealedSubscriptionsSubject;
  await issuer.register(encodeUtf8(subject), { contentType: stateContentType, subject, also: [subject] });
}
