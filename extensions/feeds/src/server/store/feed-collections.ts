/** The feeds' stored state. What must not be lost names no record; what names one is encrypted, and can be deleted. */
import { type AccessRow, accessSchema } from "@attestry/notary/internal/access";
import {
  type DerivedCollection,
  defineDerivedCollection,
  defineSealedCollection,
  type SealedCollection,
} from "@attestry/notary/internal/collections";

const common = { schema: accessSchema, findingKind: "storage" } as const;

export const feedRows: DerivedCollection<AccessRow<"feeds">> = defineDerivedCollection({
  ...common,
  table: "feeds",
  key: ["name"],
  describeRow: ({ name }) => `the feed ${JSON.stringify(name)}`,
});

export const nightRows: DerivedCollection<AccessRow<"feed_nights">> = defineDerivedCollection({
  ...common,
  table: "feed_nights",
  key: ["id"],
  describeRow: ({ id }) => `a feed's night ${id}`,
});

export const alarmRows: DerivedCollection<AccessRow<"feed_alarms">> = defineDerivedCollection({
  ...common,
  table: "feed_alarms",
  key: ["id"],
  describeRow: ({ id }) => `a feed's alarm ${id}`,
});

export const detailRows: SealedCollection<AccessRow<"feed_details">> = defineSealedCollection({
  ...common,
  table: "feed_details",
  key: ["id"],
  describeRow: ({ id }) => `the details of a feed's night or alarm ${id}`,
  content: ({ id, content }) => ["feed details", id, content],
});
