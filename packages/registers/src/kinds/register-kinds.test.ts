import assert from "node:assert/strict";
import { test } from "node:test";
import { parseRules } from "@attestry/core/register";
import { loadTemplates } from "../store/state/templates.ts";

const fileOf = (register: string) => JSON.parse(loadTemplates().get(register)?.rules ?? "");
const kindOf = (file: object) => parseRules(JSON.stringify(file)).kind;

test("each shipped register has its kind", () => {
  const kinds = Object.fromEntries([...loadTemplates().keys()].map((register) => [register, kindOf(fileOf(register))]));
  const general = Object.fromEntries(
    ["land", "births", "deaths", "marriages", "licenses"].map((name) => [name, "general"]),
  );
  assert.deepEqual(kinds, { ...general, instruments: "recorder", "court-orders": "court" });
});

test("the kind follows from the rules, and not from the register's name", () => {
  assert.equal(kindOf({ ...fileOf("instruments"), register: "court-orders" }), "recorder");
  assert.equal(kindOf({ ...fileOf("court-orders"), expires: undefined }), "general");
});

test("rules that fit both special kinds keep a recorder's protections", () => {
  const orders = fileOf("court-orders");
  const { enter, seal } = orders.steps;
  assert.equal(kindOf({ ...orders, steps: { ...orders.steps, record: enter, shield: seal } }), "recorder");
});
