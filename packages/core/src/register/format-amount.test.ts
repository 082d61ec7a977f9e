import assert from "node:assert/strict";
import { test } from "node:test";
import { formatAmount } from "./format-amount.ts";

test("dollars have their sign in both languages, and other currencies their code", () => {
  assert.equal(formatAmount({ amount: 1000, currency: "USD" }, "en"), "$10.00");
  assert.equal(formatAmount({ amount: 25_000_007, currency: "USD" }, "es"), "$250,000.07");
  assert.equal(formatAmount({ amount: -850, currency: "USD" }, "en"), "-$8.50");
  assert.equal(formatAmount({ amount: 1000, currency: "CAD" }, "en"), "CAD 10.00");
  assert.equal(formatAmount({ amount: 1000, currency: "JPY" }, "en"), "JPY 1,000");
  assert.equal(formatAmount({ amount: 1000 }, "en"), "1,000");
});
