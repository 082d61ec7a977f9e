import assert from "node:assert/strict";
import { test } from "node:test";
import { findUncheckedForms } from "./unchecked-forms.ts";

const cases: [source: string, forms: string[]][] = [
  ["const c = { ...{ a, b } };", ["literal-spread"]],
  ["const c = { ...(a && { b }) };", []],
  ['app.post<{ Body: Invitation }>("/", options);', ["written-route-type"]],
  ['app.post("/", options);', []],
  ['client.get<Status>("/");', []],
  ["export function count() { return 1; }", ["untyped-export"]],
  ["export const count = () => 1;", ["untyped-export"]],
  ["export function count(): number { return 1; }", []],
  ["export const count = (): number => 1;", []],
  ["export const count: Counter = () => 1;", []],
  ["export const count = () => (): number => 1;", []],
  ["export const count = () => () => 1;", ["untyped-export"]],
  ["notary.peers?.hasDuty(leaderDuty);", ["direct-duty-check"]],
  ["notary.gate.mayRun({ duty: leaderDuty });", []],
  ["export const schema = Type.String();", []],
];

for (const [source, forms] of cases)
  test(`${source} is ${forms.length > 0 ? "refused" : "accepted"}`, () => {
    assert.deepEqual(
      findUncheckedForms("sample.ts", source).map(({ form }) => form),
      forms,
    );
  });
