import assert from "node:assert/strict";
import { test } from "node:test";
import { createChangeDraft } from "./change-draft.ts";
import type { Order } from "./court-order.ts";
import { describeOrder, describeStep } from "./describe-step.ts";
import type { Change, Step } from "./register-step.ts";

const [party, digest] = ["a".repeat(64), "d".repeat(64)];
const holding = { party, joint: 1 };
const change: Required<Change>[] = [
  {
    verb: "open",
    record: "2",
    holders: [{ ...holding, share: [1, 2] }],
    parcels: [{ number: "P", area: 5 }],
    entries: ["1.0"],
    fields: [{ name: "place", digest }],
  },
  { verb: "close", record: "3", version: 4 },
  { verb: "move", from: holding, to: holding, share: [1, 3] },
  { verb: "add", kind: "lease", party, amount: 2 ** 53 - 2, currency: "EUR", until: 1_800_000_000, digest },
  { verb: "add", kind: "entitled", party, amount: 0, currency: "JPY", until: 0, digest },
  { verb: "end", entry: "1.1", record: "2" },
  { verb: "set", field: "name of 0123456789abcdef", digest, ranks: ["1.0"], parcels: [{ number: "P1", area: 5 }] },
  { verb: "link", kind: "successor", record: "5", digest },
];
const step: Required<Step> = {
  register: "land",
  rules: digest,
  record: "1",
  version: 2,
  name: "charge",
  change,
  instruments: [digest],
  applicant: party,
  at: { number: 7, time: 1_700_000_000 },
  ledger: { chainId: 1, contract: "c".repeat(40), change: digest },
};

/** Copies of a value, each with the smallest change to one member. */
function variantsOf(value: unknown): unknown[] {
  if (typeof value === "number") return [value + 1];
  if (typeof value === "string") return [`${value.slice(0, -1)}B`];
  if (Array.isArray(value)) return value.flatMap((item, at) => variantsOf(item).map((other) => value.with(at, other)));
  return Object.entries(value as object).flatMap(([name, member]) =>
    name === "verb" ? [] : variantsOf(member).map((other) => ({ ...(value as object), [name]: other })),
  );
}

test("steps or orders that differ in any member read differently", () => {
  for (const other of variantsOf(step))
    assert.notDeepEqual(describeStep(other as Step), describeStep(step), JSON.stringify(other));
  const order: Required<Order> = {
    number: "1",
    register: "land",
    records: ["1"],
    changes: [digest],
    lifts: ["1.0"],
    until: 9,
  };
  for (const other of variantsOf(order))
    assert.notDeepEqual(describeOrder(other as Order), describeOrder(order), JSON.stringify(other));
});

test("a value is shown whole, and only if it matches its hash", () => {
  const draft = createChangeDraft();
  const text = "x".repeat(5000);
  const withValue = { ...step, change: [draft.setField("terms", text)] };
  assert.deepEqual(describeStep(withValue, draft.values).changes, [`sets terms: ${text}`]);
  const forged = draft.values.map((item) => ({ ...item, value: "none" }));
  assert.match(
    describeStep(withValue, forged).changes.join(),
    /^sets terms to a value that is not shown to you \(hash \w{64}\)$/,
  );
});

test("a name cannot pose as a part of the step, or redraw the screen", () => {
  const draft = createChangeDraft();
  const entry = { kind: "lease", party, amount: 123_405, currency: "EUR", until: 4_922_899_200 };
  const lease = draft.addEntry(entry, { name: 'Farm", until 2027\n\u001b[8m\u202e\\' }, false);
  assert.deepEqual(describeStep({ ...step, change: lease }, draft.values).changes, [
    `adds a lease of EUR 1,234.05 for "Farm\\", until 2027\\u000a\\u001b[8m\\u202e\\\\" (${party}), until 2126-01-01 00:00:00 UTC`,
  ]);
});
