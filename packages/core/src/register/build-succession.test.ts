// What successors inherit in a split (names, burdens and fields), and who must approve a change to them.
import assert from "node:assert/strict";
import { test } from "node:test";
import { rulesFor } from "../../test-kit/register-stage.ts";
import { buildSuccession, type Successor } from "./build-succession.ts";
import { nameFieldOf } from "./party-names.ts";
import type { RecordEntry, RecordState } from "./record-state.ts";
import { preview } from "./rules-engine.ts";

const [ana, ben, bank] = ["a".repeat(64), "b".repeat(64), "d".repeat(64)] as const;
const digest = (digit: number): string => String(digit).repeat(64);
const mortgage: RecordEntry = { id: "3.0", kind: "mortgage", party: bank, rank: 1, amount: 100, currency: "EUR" };
const rules = rulesFor("land");

const title: RecordState = {
  register: "land",
  number: "1",
  version: 2,
  since: 2,
  base: 2,
  state: "open",
  holders: [{ party: ana, share: [1, 1] }],
  entries: [mortgage],
  parcels: [{ number: "P1", area: 660 }],
  fields: [ana, bank].map((party, at) => ({ name: nameFieldOf(party), digest: digest(at + 1) })),
  links: [],
  reliances: [],
  changed: { number: 3, time: 0 },
};

function look(record: RecordState, ...successors: Successor[]): ReturnType<typeof preview> {
  const about = { register: "land", rules: rules.hash, record: record.number, version: record.version };
  const change = buildSuccession([record], successors);
  const step = {
    ...about,
    name: "split",
    change,
    instruments: [digest(9)],
    applicant: ana,
    at: { number: 4, time: 0 },
  };
  return preview({ rules, record, step, approvals: [], now: 1 });
}

const whole = { number: "1a", parcels: [{ number: "P1a", area: 400 }] };
const part = { number: "1b", parcels: [{ number: "P1b", area: 260 }] };

test("a split passes the parties' names on to the successors, and each successor has its own fields", () => {
  const buyer = { name: nameFieldOf(ben), digest: digest(5) };
  const sold = {
    ...part,
    holders: [{ party: ben, share: [1, 1] }] as const,
    fields: [buyer, { name: "place", digest: digest(6) }],
  };
  const found = look(title, whole, sold);
  assert.ok(found.decision === "possible", JSON.stringify(found));
  const [first, second] = found.others;
  assert.deepEqual(first?.fields, title.fields);
  assert.deepEqual(second?.fields, [title.fields[1], buyer, { name: "place", digest: digest(6) }]);
  assert.deepEqual([first?.entries, second?.entries], [[mortgage], [mortgage]]);
  assert.ok(!found.missing.some(({ party }) => party === bank), "the bank has as much as before");
});

test("a lender must approve if a successor is released from their mortgage or lists them under another name", () => {
  for (const change of [{ released: ["3.0"] }, { fields: [{ name: nameFieldOf(bank), digest: digest(7) }] }]) {
    const found = look(title, whole, { ...part, ...change });
    assert.ok(found.decision === "possible", JSON.stringify(found));
    assert.ok(found.missing.some(({ as, party }) => as === "losers" && party === bank));
  }
});

test("an amount in another currency never counts as smaller", () => {
  const isAsked = (currency: string): boolean => {
    const second: RecordEntry = { ...mortgage, id: "3.1", party: ben, rank: 2, amount: 50 };
    const third: RecordEntry = { ...mortgage, id: "3.2", party: "e".repeat(64), rank: 3, amount: 80, currency };
    const record = { ...title, entries: [mortgage, second, third] };
    const change = [{ verb: "set", ranks: ["3.2", "3.1", "3.0"] }] as const;
    const about = { register: "land", rules: rules.hash, record: "1", version: 2, instruments: [], applicant: ana };
    const step = { ...about, name: "postpone", change, at: { number: 4, time: 0 } };
    const found = preview({ rules, record, step, approvals: [], now: 1 });
    assert.ok(found.decision === "possible", JSON.stringify(found));
    return found.missing.some(({ party }) => party === ben);
  };
  assert.deepEqual([isAsked("EUR"), isAsked("USD")], [false, true]);
});
