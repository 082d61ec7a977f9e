import assert from "node:assert/strict";
import { test } from "node:test";
import { feeTables } from "../../../test-kit/fee-tables.ts";
import { billFor } from "../counter-fields.ts";
import { parseRules } from "../rule-file.ts";
import { calculateFees, type FeeQuery } from "./calculate-fees.ts";
import { describeBill, parseBill } from "./describe-bill.ts";
import { pruneFees } from "./parse-fees.ts";
import { checkProfile, parseProfile } from "./parse-profile.ts";
import type { FeeSchedule, Profile } from "./register-profile.ts";

const kinds = ["deed", "mortgage", "release", "lien"];
const rules = parseRules(
  JSON.stringify({
    register: "deeds",
    version: 1,
    title: "Deeds",
    states: ["recorded"],
    officials: { keeper: [] },
    fields: { kind: { type: "choice", of: kinds } },
    steps: { record: { from: ["none"], to: "recorded", needs: ["keeper"], change: ["open", "set"] } },
  }),
);

function profileWith(fees: object): Profile {
  const fields = { kind: { choices: Object.fromEntries(kinds.map((kind) => [kind, kind])) } };
  const profile = parseProfile(JSON.stringify({ register: "deeds", fields, fees: { currency: "USD", ...fees } }));
  checkProfile(profile, rules);
  return profile;
}

const item = { label: "Fee", for: ["record"], amount: 0 };
const query: FeeQuery = { serviceName: "record", day: "2026-06-01", fieldValues: { kind: "deed" } };
const storey = feeTables["Storey County"]?.fees as FeeSchedule;

for (const [office, { fees, examples }] of Object.entries(feeTables))
  test(`the fees of ${office} give their worked totals`, () => {
    for (const { kind, names, exemption, total, ...rest } of examples) {
      const lines = [...Array.from({ length: names }, () => ({ role: "grantor" })), { role: "parcel" }];
      const exemptions = exemption === undefined ? [] : [{ name: exemption, reason: "As declared" }];
      assert.equal(billFor(profileWith(fees), { ...rest, lines, exemptions, fieldValues: { kind } }).total, total);
    }
  });

test("a kind that is written in capitals or as an initial is taxed too", () => {
  for (const kind of ["DEED", "d", " deed "]) {
    const instrument = { day: query.day, pages: 1, lines: [], fieldValues: { kind }, price: 100_000 };
    assert.equal(billFor(profileWith(storey), instrument).total, 3890);
  }
});

test("a tax is rounded once, as its table says, and is exact where floating point is not", () => {
  const taxOf = (rate: object, price: number): number =>
    calculateFees(profileWith({ items: [{ ...item, rate }] }).fees as FeeSchedule, { ...query, price }).total;
  const byRounding = (rate: object, price: number): number[] =>
    ["up", "nearest", "down"].map((rounding) => taxOf({ ...rate, rounding }, price));
  assert.deepEqual(byRounding({ brackets: [{ percent: 1.1 }] }, 100_000), [1100, 1100, 1100]);
  assert.deepEqual(byRounding({ brackets: [{ percent: 0.5 }] }, 100), [1, 1, 0]);
  assert.deepEqual(byRounding({ brackets: [{ percent: 0.5 }] }, 99), [1, 0, 0]);
  assert.deepEqual(byRounding({ unit: 500, brackets: [{ amount: 7 }] }, 1250), [21, 21, 14]);
  assert.deepEqual(byRounding({ unit: 500, brackets: [{ amount: 7 }] }, 1001), [21, 14, 14]);
  const brackets = [{ upTo: 1000, amount: 1 }, { amount: 10 }];
  assert.equal(taxOf({ unit: 500, rounding: "up", marginal: true, brackets }, 1001), 12);
  assert.deepEqual(
    [1000, 1001].map((price) => taxOf({ unit: 500, rounding: "up", brackets }, price)),
    [2, 30],
  );
  assert.equal(taxOf({ rounding: "down", brackets: [{ percent: 99.999999 }] }, 10 ** 15 - 1), 999_999_989_999_999);
});

test("a tax without a price, and an exemption without a fee or a reason, are refused", () => {
  const refused: [Partial<FeeQuery>, string][] = [
    [{}, "price"],
    [{ exemptions: [{ name: "parent-to-child", reason: " " }] }, "exemption_reason"],
    [{ price: 1, exemptions: [{ name: "constructor", reason: "Yes" }] }, "exemption"],
    [{ fieldValues: { kind: "lien" }, exemptions: [{ name: "parent-to-child", reason: "Yes" }] }, "exemption"],
  ];
  for (const [change, fault] of refused)
    assert.throws(() => calculateFees(storey, { ...query, ...change }), {
      code: "MALFORMED_REQUEST",
      data: { fault, day: query.day },
    });
});

test("a bill says what a tax was on, and why a line is free", () => {
  const noteOf = (change: Partial<FeeQuery>): unknown =>
    describeBill(parseBill(JSON.stringify(calculateFees(storey, { ...query, ...change }))), "en")[1];
  assert.deepEqual(noteOf({ price: 30_000_000 }), {
    label: "Transfer tax",
    value: "$1,170.00",
    note: "On $300,000.00",
  });
  assert.deepEqual(noteOf({ exemptions: [{ name: "parent-to-child", reason: "Daughter" }] }), {
    label: "Transfer tax",
    value: "$0.00",
    note: "Exempt: Parent to child (Daughter)",
  });
});

test("a table that could be read in two ways is refused", () => {
  const withRate = (brackets: object[], more = {}): object => ({
    items: [{ ...item, rate: { rounding: "up", brackets }, ...more }],
  });
  const tables: [object, RegExp][] = [
    [withRate([]), /brackets: it has none/],
    [withRate([{ amount: 1 }]), /otherwise "percent"/],
    [withRate([{ percent: 0.0000001 }]), /six decimals/],
    [withRate([{ upTo: 5, percent: 1 }]), /except the last/],
    [withRate([{ upTo: 5, percent: 1 }, { upTo: 5, percent: 1 }, { percent: 1 }]), /must be above/],
    [withRate([{ percent: 1 }], { ifTaxed: true }), /neither "per" nor "ifTaxed"/],
    [{ items: [{ ...item, waivedBy: ["friend"] }] }, /"friend" is not an exemption/],
    [{ items: [{ ...item, unless: { kind: ["will"] } }] }, /"will" is not a choice/],
    [{ later: [{ from: "2027-02-30" }] }, /a day like/],
    [{ later: [{ from: "2027-01-01" }, { from: "2027-01-01" }] }, /must be after/],
  ];
  for (const [fees, message] of tables) assert.throws(() => profileWith(fees), { code: "MALFORMED_RULES", message });
});

test("a kind that is removed takes its own fees with it, and no others", () => {
  const { items } = pruneFees(feeTables["Wake County"]?.fees as FeeSchedule, (_, kind) => kind !== "mortgage");
  assert.deepEqual(
    items.map(({ label, unless }) => `${label.en}/${unless?.["kind"] ?? ""}`),
    [...["Recording/release", "Further pages/release", "Further names/release", "Excise tax/"]],
  );
});

test("fees count parcels and references, each once, beyond those that are included", () => {
  const items = [
    { ...item, amount: 5700 },
    { ...item, amount: 500, per: "parcel" },
    { ...item, amount: 700, per: "reference", after: 1 },
  ];
  function totalOf(parcels: readonly string[], refers: readonly string[] = []): number {
    const lines = [{ role: "grantor", name: "PINE, AL" }, ...parcels.map((name) => ({ role: "parcel", name }))];
    return billFor(profileWith({ items }), { day: query.day, pages: 1, lines, refers, fieldValues: {} }).total;
  }
  assert.equal(totalOf(["12-01"]), 6200);
  assert.equal(totalOf(["12-01", "12-02", "12-03"]), 7200);
  assert.equal(totalOf(["12-01", "12 1"]), 6200);
  assert.equal(totalOf([], ["2026-000001"]), 5700);
  assert.equal(totalOf([], ["2026-000001", "2026-1", "2026-000002", "2026-000003"]), 7100);
});
