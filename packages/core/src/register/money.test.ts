import assert from "node:assert/strict";
import { test } from "node:test";
import { formatMoney, parseMoney, writeMoney } from "./money.ts";

test("amounts are read as people write them, to the last cent", () => {
  for (const [text, chosen, amount, currency] of [
    ["250 000,00", "EUR", 25_000_000, "EUR"],
    ["250\u202f000,00 €", undefined, 25_000_000, "EUR"],
    ["250,000.00", "EUR", 25_000_000, "EUR"],
    ["€250.000", "USD", 25_000_000, "EUR"],
    ["250.000,- €", undefined, 25_000_000, "EUR"],
    ["CHF 1’234.5", undefined, 123_450, "CHF"],
    ["$0.07", "USD", 7, "USD"],
    ["2,50,000", "INR", 25_000_000, "INR"],
    ["250.000.000", "JPY", 250_000_000, "JPY"],
    ["1.234,567", "KWD", 1_234_567, "KWD"],
    ["0.500", "KWD", 500, "KWD"],
    ["1234.500 KWD", undefined, 1_234_500, "KWD"],
    ["9999999999999.99", "EUR", 999_999_999_999_999, "EUR"],
  ] as const)
    assert.deepEqual(parseMoney(text, chosen), { amount, currency }, text);
});

test("invalid and ambiguous amounts are refused with different reasons", () => {
  for (const [text, chosen, problem] of [
    ["a lot", "EUR", "unreadable"],
    ["-5", "EUR", "unreadable"],
    ["12,345,67", "EUR", "unreadable"],
    ["250.000,00", undefined, "currency"],
    ["$250", undefined, "currency"],
    ["100 XXQ", "EUR", "currency"],
    ["1.234", "KWD", "unclear"],
    ["0,5", "JPY", "decimals"],
    ["0.500", "EUR", "decimals"],
    ["99.999.999.999.999,99", "EUR", "large"],
  ] as const)
    assert.equal(parseMoney(text, chosen), problem, text);
});

test("an amount is formatted in the reader's language, and in one fixed format for programs", () => {
  const sum = { amount: 25_000_007, currency: "EUR" };
  assert.equal(formatMoney(sum, "en"), "€250,000.07");
  assert.equal(formatMoney(sum, "es").replace(/\s/g, " "), "250.000,07 €");
  assert.equal(formatMoney({ ...sum, currency: "USD" }, "en").replace(/\s/g, " "), "USD 250,000.07");
  assert.equal(formatMoney({ amount: 25_000_007 }, "en"), "25,000,007", "as it stands where no currency was said");
  assert.deepEqual(
    [5, 250].map((amount) => writeMoney({ amount, currency: "EUR" })),
    ["0.05 EUR", "2.50 EUR"],
  );
  assert.equal(writeMoney({ amount: 250, currency: "JPY" }), "250 JPY");
});
