/**
 * Migrates the subscriptions of earlier versions, which were not in the log. The first versions stored plain rows, and
 * later ones sealed them. Plain rows are sealed once; then each sealed row gets a fact in the log, and its seal is
 * removed.
 */
import { encodeUtf8 } from "@attestry/core";
import { alsoKind } from "@attestry/core/map";
import type { NotaryIssuer } from "@attestry/notary/internal/access";
import { factNameOf } from "@attestry/notary/internal/collections";
import type { NotaryState } from "@attestry/notary/internal/map";
import { putRows } from "@attestry/platform/internal/db";
import { createSealCheck, type SealedContent } from "@attestry/platform/internal/keys";
import { selectRows } from "@attestry/platform/internal/sql";
import type { RegisterStore, Subscriber } from "../store/register-store.ts";
import { blindingSubject } from "../store/state/blinding.ts";
import { sealedSubscriptionsSubject, stateContentType } from "../store/state/register-facts.ts";
import type { RegisterProver } from "../store/state/register-prover.ts";
import type { RegisterWriter } from "../store/state/register-writer.ts";
import type { FollowRequest } from "../store/state/subscriptions.ts";
import { writeItem } from "../store/tables/item-kinds.ts";
import type { RegisterTables } from "../store/tables/register-schema.ts";

type FollowedRow = RegisterTables["followed"];

export interface SubscriptionSources {
  readonly store: RegisterStore;
  readonly notaryState: NotaryState;
  readonly prover: Pick<RegisterProver, "readFacts">;
}

/** The number of subscriptions whose facts are logged in one write. */
const pageSize = 400;

function subscriptionSealContent({ id, url, time }: Subscriber, { register, record }: FollowedRow): SealedContent {
  return ["subscription", id, url, time, register, record];
}

/** Whether the log says that no plain rows of the first versions are left. */
async function areSubscriptionsSealed(state: NotaryState): Promise<boolean> {
  return (await state.listEventIndexes(alsoKind, sealedSubscriptionsSubject)).length > 0;
}

/**
 * Seals the plain rows, unless the log says that this was done. Call it under the write lock, before the registers are
 * backfilled.
 * @param hasRegisters Without a register, the log cannot show that this is the first start, so plain rows are removed
 *   instead.
 */
export async function sealSubscriptions(
  { store, issuer }: { readonly store: RegisterStore; readonly issuer: NotaryIssuer },
  hasRegisters: boolean,
): Promise<void> {
  if (await areSubscriptionsSealed(issuer.notaryState)) return;
  for (const follow of await selectRows(store, "follows")) {
    const { id } = follow;
    const rows = (await selectRows(store, "followed", { follow: id })).filter(({ seal }) => seal === "");
    if (rows.length === 0) continue;
    const sealRow = async (row: FollowedRow) => ({
      ...row,
      seal: await issuer.seal(subscriptionSealContent(follow, row)),
    });
    const sealedRows = await Promise.all(rows.map(sealRow));
    if (hasRegisters)
      await store.transaction((tx) => putRows(tx, "followed", ["register", "record", "follow"], sealedRows));
    else await store.write((tx) => writeItem(tx, { kind: "subscription", register: "", id, value: undefined }));
  }
  // If there is no blinding secret yet, no entry is needed here: the secret's entry will have the same subject.
  if ((await issuer.notaryState.listEventIndexes(stateContentType, blindingSubject)).length === 0) return;
  await store.durably(async () => {});
  const subject = sealedSubscriptionsSubject;
  await issuer.register(encodeUtf8(subject), { contentType: stateContentType, subject, also: [subject] });
}

/**
 * Reads a subscription from the rows that an earlier version wrote. Undefined if there are no valid rows, or if the
 * subscription is in the log by now.
 */
export async function readLegacySubscription(
  { store, notaryState, prover }: SubscriptionSources,
  id: string,
): Promise<(FollowRequest & { readonly register: string }) | undefined> {
  const [follow] = await selectRows(store, "follows", { id });
  if (follow === undefined) return undefined;
  const isSealed = createSealCheck(notaryState.keys);
  const needsSeal = await areSubscriptionsSealed(notaryState);
  const rows: FollowedRow[] = [];
  for (const row of await selectRows(store, "followed", { follow: id }))
    if (!needsSeal || (await isSealed(subscriptionSealContent(follow, row), row.seal))) rows.push(row);
  const register = rows[0]?.register;
  if (register === undefined) return undefined;
  const [fact] = await prover.readFacts([factNameOf({ kind: "subscription", register, id })]);
  return fact?.version === 0 ? { follow, register, records: rows.map(({ record }) => record) } : undefined;
}

/**
 * Puts the sealed subscriptions in the log. Call it in a transaction that locks all registers, after the backfill.
 */
export async function logSubscriptions(
  sources: SubscriptionSources,
  tx: Pick<RegisterWriter, "addSubscriptions">,
): Promise<void> {
  const sealedQuery = sources.store.db.selectFrom("followed").select("follow").distinct().where("seal", "<>", "");
  const ids = (await sealedQuery.execute()).map(({ follow }) => follow);
  for (let offset = 0; offset < ids.length; offset += pageSize) {
    const page = [];
    for (const id of ids.slice(offset, offset + pageSize)) page.push(await readLegacySubscription(sources, id));
    const subscriptions = page.filter((subscription) => subscription !== undefined);
    for (const [register, group] of Map.groupBy(subscriptions, (subscription) => subscription.register))
      await tx.addSubscriptions(register, group);
  }
}
