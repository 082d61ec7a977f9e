/** Lets the audit and the repair read registers that have not been upgraded yet. Nothing is changed. */
import type { RecordState } from "@attestry/core/register";
import type { ItemSources } from "@attestry/notary/internal/collections";
import { createSealCheck, type SealCheck } from "@attestry/platform/internal/keys";
import type { AnyRow } from "@attestry/platform/internal/sql";
import { isOutlineField } from "../fields/place-fields.ts";
import { createLegacySealCheck, isOutdatedExtract } from "./legacy-rows.ts";
import { readLegacySubscription, type SubscriptionSources } from "./legacy-subscriptions.ts";

export interface RowChecks extends Pick<ItemSources, "awaitsUpgrade" | "requiredPartFor"> {
  /** Accepts a seal of any format. */
  readonly hasValidSeal: SealCheck;
}

export function createRowChecks(sources: SubscriptionSources): RowChecks {
  const isSealed = createSealCheck(sources.notaryState.keys);
  const hasLegacySeal = createLegacySealCheck(sources.notaryState.keys);
  return {
    hasValidSeal: async (content, seal) => (await isSealed(content, seal)) || hasLegacySeal(content, seal),
    awaitsUpgrade: (table, row) => awaitsUpgrade(sources, table, row),
    requiredPartFor,
  };
}

/** Whether an earlier version wrote the row, and the upgrade will take it over. */
async function awaitsUpgrade(sources: SubscriptionSources, table: string, row: AnyRow): Promise<boolean> {
  if (table === "extracts") return isOutdatedExtract(sources.notaryState, row);
  if (!["follows", "followed", "deliveries"].includes(table)) return false;
  const subscription = await readLegacySubscription(sources, String(row["follow"] ?? row["id"]));
  if (subscription === undefined || table !== "followed") return subscription !== undefined;
  return subscription.register === row["register"] && subscription.records.includes(String(row["record"]));
}

/** Outlines had no row in `places` until there was an index map. */
function requiredPartFor(table: string, value: unknown): unknown {
  if (table !== "places") return value;
  const record = value as RecordState;
  return { ...record, fields: record.fields.filter(({ name }) => !isOutlineField(name)) };
}
