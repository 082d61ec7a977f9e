import assert from "node:assert/strict";
import { test } from "node:test";
import { describeItem } from "../../registers/state/facts.ts";
import type { ItemKind } from "../../registers/store.ts";
import { itemOf } from "./items.ts";

test("every item of a register is named by its kind, id and register", () => {
  const kinds: Readonly<Record<ItemKind, string>> = {
    record: "record",
    titles: "parcel",
    application: "application",
    objections: "application",
    line: "record",
    claims: "parcel",
    order: "order",
    orders: "record",
    proposals: "rules",
    erasures: "record",
    extracts: "record",
    subscription: "subscription",
    followers: "subscription",
  };
  for (const [stored, kind] of Object.entries(kinds)) {
    const what = describeItem({ kind: stored as ItemKind, register: "land", id: "4 b" });
    assert.deepEqual(itemOf(what), { kind, register: "land", ...(kind !== "rules" && { id: "4 b" }) });
  }
  assert.deepEqual(itemOf('an item of the register "births"'), { kind: "other", register: "births" });
  assert.deepEqual(itemOf("the stored record 4f"), { kind: "object", id: "4f" });
});
