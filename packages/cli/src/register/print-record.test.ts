import assert from "node:assert/strict";
import { test } from "node:test";
import type { RecordStanding, RegisterRecord } from "@attestry/core/client";
import type { Output } from "../terminal/output.ts";
import { printRecord } from "./print-record.ts";

const step = { application: 1, lodgedAt: "2026-12-01", registeredAt: "2026-12-01", entryIndex: 3, instruments: [] };
const record: RegisterRecord = {
  register: "court-orders",
  number: "17/26",
  version: 1,
  since: 1,
  state: "in force",
  holders: [],
  entries: [{ id: "17.0", kind: "mortgage", rank: 2, amount: 25_000_000, currency: "EUR" }],
  parcels: [],
  fields: [],
  links: [
    { kind: "freeze", record: "land/4711", frozen: true },
    { kind: "freeze", record: "land/4712", frozen: false, application: 9 },
  ],
  applications: [
    {
      application: 6,
      record: "17/26",
      name: "vary",
      state: "waiting",
      message: "Still to approve: judge.",
      lodgedAt: "2026-12-02T10:00:00Z",
    },
  ],
  steps: [{ ...step, version: 1, name: "merge", closed: ["1", "2"] }],
  rules: "",
  decidedBy: "the rules engine",
};

function print(standing?: RecordStanding): string {
  const lines: string[] = [];
  const output: Output = {
    json: false,
    line: (text = "") => void lines.push(text),
    capturesValues: false,
    printJson: () => {},
    note: () => {},
    style: (_, text) => text,
  };
  printRecord(record, output, [], standing);
  return lines.join("\n");
}

test("an instrument is on record, with the later ones that refer to it", () => {
  const laterInstruments = [{ number: "9", day: "2026-12-03", parties: [{ role: "grantor", name: "WREN" }] }];
  assert.match(print({ record: "1", isUnclear: true, laterInstruments }), /On record\. Read .* 9 of 2026-12-03 .*WREN/);
  assert.match(print({ record: "1", instrumentsChanged: { entryIndex: 4 } }), /On record\. Recording does not prove/);
  assert.doesNotMatch(print(), /On record/);
});

test("the only mortgage has rank 1, although an earlier one has left a gap", () => {
  assert.match(print(), /17\.0, rank 1,/);
});

test("a record is shown with the titles that it freezes, its predecessors, amounts and pending changes", () => {
  const text = print();
  for (const shown of [
    "freezes     land 4711\n",
    "land 4712: not frozen yet, application 9",
    "out of 1, 2",
    "pending     vary, application 6 of 2026-12-02 10:00:00 UTC. Still to approve: judge.",
    "amount EUR 250,000.00",
  ])
    assert.ok(text.includes(shown), `${shown} is not in\n${text}`);
});
