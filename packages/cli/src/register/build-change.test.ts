// Tests which changes the options of `attestry register apply` produce.
import assert from "node:assert/strict";
import { test } from "node:test";
import { type Change, isByName, parseRules } from "@attestry/core/register";
import { landRules } from "../../../core/src/register/rules/shipped-rules.ts";
import { buildChange } from "./build-change.ts";

test("a share is sold with a mortgage for the buyer, and each has their own name", () => {
  const [seller, buyer, bank] = ["a".repeat(64), "b".repeat(64), "c".repeat(64)];
  const rule = parseRules(landRules).steps["transfer"];
  assert.ok(rule);
  const record = { number: "1", version: 1, holders: [{ party: seller, share: "1/1" }], entries: [], parcels: [] };
  const sale = { from: seller, to: buyer, name: "B. Diaz", add: "mortgage", amount: "250,000.00 EUR" };
  const read = (more: object): readonly [Change | undefined, readonly string[]] => {
    const { change, values } = buildChange({ ...sale, ...more }, { name: "transfer", rule, record, otherRecords: [] });
    return [change.find(({ verb }) => verb === "add"), values.map(({ field, value }) => `${field}: ${value}`)];
  };
  const [mortgage, names] = read({ for: bank, forName: "Kent Bank" });
  assert.ok(mortgage?.verb === "add");
  assert.deepEqual([mortgage.party, mortgage.amount, mortgage.currency], [bank, 25_000_000, "EUR"]);
  assert.deepEqual(names, [`name of ${buyer.slice(0, 16)}: B. Diaz`, "name: Kent Bank"]);
  assert.deepEqual(read({})[1], [`name of ${buyer.slice(0, 16)}: B. Diaz`], "the buyer's name is not the lender's");
  for (const blank of [{ set: ["address= "] }, { name: " " }]) assert.throws(() => read(blank), /is blank/);
});

test("a title's only holder need not be named, and the old loan ends before the new one takes its rank", () => {
  const [seller, buyer, bank] = ["a".repeat(64), "b".repeat(64), "c".repeat(64)];
  const rule = parseRules(landRules).steps["transfer"];
  assert.ok(rule);
  const read = (...parties: string[]): readonly Change[] => {
    const holders = parties.map((party) => ({ party, share: `1/${parties.length}` }));
    const record = { number: "1", version: 1, holders, entries: [], parcels: [] };
    return buildChange(
      { to: buyer, add: "mortgage", for: bank, end: ["1.1"] },
      { name: "transfer", rule, record, otherRecords: [] },
    ).change;
  };
  assert.deepEqual(read(seller), [
    { verb: "move", from: { party: seller }, to: { party: buyer }, share: [1, 1] },
    { verb: "end", entry: "1.1" },
    { verb: "add", kind: "mortgage", party: bank },
  ]);
  assert.throws(() => read(seller, bank), /--from says who gives it/);
});

test("heirs and represented buyers need no key, but a buyer who must approve does", () => {
  const record = {
    number: "1",
    version: 1,
    holders: [{ party: "a".repeat(64), share: "1/1" }],
    entries: [],
    parcels: [],
  };
  const read = (name: string): ReturnType<typeof buildChange> => {
    const rule = parseRules(landRules).steps[name];
    assert.ok(rule);
    return buildChange(
      { name: "Hal Old", share: "1/2", and: ["=1/2=Ida Old"] },
      { name, rule, record, otherRecords: [] },
    );
  };
  for (const { change, values } of [read("inherit"), read("dealing-on-paper")]) {
    assert.deepEqual(
      change.map((one) => one.verb === "move" && isByName(one.to.party)),
      [true, true],
    );
    assert.deepEqual(values.map(({ value }) => value).sort(), ["Hal Old", "Ida Old"]);
  }
  assert.throws(() => read("transfer"), { code: "USAGE" });
});

test("somebody who may not see the holders' names is told how to name one", () => {
  const rule = parseRules(landRules).steps["inherit"];
  assert.ok(rule);
  const read = (...holders: { party: string; share: string; name?: string }[]): unknown => {
    const record = { number: "1", version: 1, holders, entries: [], parcels: [] };
    return buildChange({ from: "Dora Old", name: "Hal Old" }, { name: "inherit", rule, record, otherRecords: [] });
  };
  assert.throws(() => read({ party: "a".repeat(64), share: "1/1" }), /It has only one, so leave out --from/);
  assert.throws(
    () => read({ party: "a".repeat(64), share: "1/3", name: "Hal Old" }, { party: "b".repeat(64), share: "2/3" }),
    /not shown to you.*Hal Old \(1\/3\), b{64} \(2\/3\)\. A clerk or registrar can tell you/,
  );
});

test("--parcel keeps an area's figure and unit, and takes no mistyped area for a part of the number", () => {
  const rule = parseRules(landRules).steps["take-over"];
  assert.ok(rule);
  const record = { number: "1", version: 0, holders: [], entries: [], parcels: [] };
  const read = (...parcel: string[]): unknown => {
    const options = { to: "a".repeat(64), name: "A. Moreau", parcel };
    const { change } = buildChange(options, { name: "take-over", rule, record, otherRecords: [] });
    return change.find((item) => item.verb === "open")?.parcels;
  };

  assert.deepEqual(read("P1:5,000 sq ft", "P2:.50ac", "P3:400", "12:3a", "12:3.01:"), [
    { number: "P1", area: 465, statedArea: "5000 sq ft" },
    { number: "P2", area: 2023, statedArea: "0.50 acres" },
    { number: "P3", area: 400 },
    { number: "12:3a" },
    { number: "12:3.01" },
  ]);
  for (const text of ["P1:0.5", "P1:5 miles", "P1:0"]) assert.throws(() => read(text), /is not an area/, text);
});
