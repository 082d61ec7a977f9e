import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import { createState } from "../../../test-kit/sample-state.ts";
import type { Voucher } from "./voucher.ts";
import { openVoucherInbox } from "./voucher-inbox.ts";
import { openVoucherMatcher } from "./voucher-matcher.ts";

type Values = Record<string, string>;
const [fromStream, fromScan] = [true, false];

/** Each voucher is for deed 1: its new values, or its removal. */
function createMatcher(t: TestContext, ...vouchers: (Values | "removed")[]) {
  const state = createState(t);
  const [inbox, matcher] = [openVoucherInbox(state.folder), openVoucherMatcher(state)];
  t.after(() => [inbox, matcher].forEach((opened) => void opened.close()));
  const toVoucher = (values: Values | "removed"): Voucher => ({
    table: "deeds",
    key: "1",
    columns: [],
    ...(values === "removed" ? { removed: true, values: {} } : { removed: false, values }),
  });
  inbox.add(vouchers.map(toVoucher));
  return {
    state,
    matcher,
    vouch: (values: Values) => inbox.add([toVoucher(values)]),
    stored: () => inbox.findForRow("deeds", "1").map(({ voucher }) => voucher.values),
    change: (values: Values, isOneWrite = fromScan) =>
      matcher.findUnvouchedColumns("deeds", "1", new Map(Object.entries(values)), isOneWrite),
    remove: (isOneWrite = fromScan) => matcher.isRemovalVouched("deeds", "1", isOneWrite),
  };
}

test("a voucher covers its own values in its own row, once", (t) => {
  const { matcher, change } = createMatcher(t, { owner: "Ada" });
  const values = new Map([["owner", "Ada"]]);
  assert.deepEqual(matcher.findUnvouchedColumns("liens", "1", values, fromScan), ["owner"]);
  assert.deepEqual(matcher.findUnvouchedColumns("deeds", "2", values, fromScan), ["owner"]);
  assert.deepEqual(change({ owner: "Eve" }), ["owner"]);
  assert.deepEqual(change({ price: "1", owner: "Ada", tax: "0" }), ["price", "tax"]);
  assert.deepEqual(change({ owner: "Ada" }), ["owner"]);
});

test("several vouchers together cover a change, and later ones stay for later changes", (t) => {
  const { change } = createMatcher(t, { owner: "Ada", tax: "0" }, { price: "1" }, { owner: "Ada" });
  assert.deepEqual(change({ owner: "Ada", tax: "0", price: "1" }), []);
  assert.deepEqual(change({ owner: "Ada" }), []);
});

for (const [finder, isOneWrite, left] of [
  ["a scan", fromScan, ["owner"]],
  ["the stream", fromStream, []],
] as const) {
  const effect = isOneWrite ? "leaves earlier vouchers" : "uses up earlier vouchers";
  test(`a change that ${finder} found ${effect}`, (t) => {
    const { change } = createMatcher(t, { owner: "Ada" }, { owner: "Bo" }, { owner: "Cy" });
    assert.deepEqual(change({ owner: "Cy" }, isOneWrite), []);
    for (const owner of ["Ada", "Bo"]) assert.deepEqual(change({ owner }, isOneWrite), left);
  });

  test(`a removal that ${finder} found ${effect}, and leaves later ones`, (t) => {
    const { change, remove } = createMatcher(t, { owner: "Ada" }, "removed", { owner: "Bo" });
    assert.deepEqual([remove(isOneWrite), remove(isOneWrite)], [true, false]);
    assert.deepEqual([change({ owner: "Ada" }), change({ owner: "Bo" })], [left, []]);
  });
}

test("a voucher for a removal allows one removal and no change, and one for a change no removal", (t) => {
  const { change, remove, vouch } = createMatcher(t, "removed");
  assert.deepEqual(change({ owner: "Ada" }), ["owner"]);
  vouch({ owner: "Ada" });
  assert.deepEqual([remove(), remove(), remove(fromStream)], [true, false, false]);
  assert.deepEqual(change({ owner: "Ada" }), []);
});

test("a voucher stays unused if its scan is rolled back", (t) => {
  const { state, change } = createMatcher(t, { owner: "Ada" });
  state.db.exec("BEGIN");
  change({ owner: "Ada" });
  state.db.exec("ROLLBACK");
  assert.deepEqual(change({ owner: "Ada" }), []);
});

test("used vouchers are deleted after the scan, and unused ones after an hour", (t) => {
  t.mock.timers.enable({ apis: ["Date"], now: 5000 });
  const { state, matcher, change, stored } = createMatcher(t, { owner: "Ada" }, { price: "1" }, { owner: "Bo" });
  change({ owner: "Ada", price: "1" });
  matcher.deleteUsed(5000 + 3_600_000);
  assert.deepEqual(stored(), [{ owner: "Bo" }]);
  assert.deepEqual(state.db.prepare("SELECT * FROM used_vouchers").all(), []);
  matcher.deleteUsed(5001 + 3_600_000);
  assert.deepEqual(stored(), []);
});
