import { readFileSync } from "node:fs";
import type { FeedDifference } from "@attestry/core/client";
import { parseRules, type Rules } from "@attestry/core/register";
import { stub, testCases } from "../../../../../packages/server/test-kit/cases.ts";
import { endsOrderEarly } from "./early-ending.ts";

const rules = parseRules(
  readFileSync(new URL("../../../../../packages/core/src/register/rules/court-orders.json", import.meta.url), "utf8"),
);
const { expires = "" } = rules;
const toState = (after: string): FeedDifference => ({ part: "state", after });
const toLastDay = (after: string): FeedDifference => ({ part: "field", name: expires, after });

testCases(
  "on 1 June, a row ends a protective order early",
  ({
    change,
    state = "in force",
    values,
    more = [],
    ruleChanges,
  }: {
    ruleChanges?: Partial<Rules>;
    more?: FeedDifference[];
    change: FeedDifference;
    state?: string;
    values?: object;
  }) =>
    endsOrderEarly(
      stub({ now: () => Date.parse("2026-06-01T12:00Z") / 1000 }),
      { ...rules, ...ruleChanges },
      stub({ record: { state }, values: { "order-type": "protective order", [expires]: "2026-12-31", ...values } }),
      [{ part: "holder", after: "ALDER" }, change, ...more],
    ),
  {
    "by an earlier last day": [{ change: toLastDay("2026-12-30") }, true],
    "by a first last day": [{ change: toLastDay("2030-01-01"), values: { [expires]: undefined } }, true],
    "not by a later one": [{ change: toLastDay("2027-01-01") }, false],
    "not by another date": [{ change: { part: "field", name: "served-on", after: "2026-01-01" } }, false],
    "not by an entry that is named like the last day": [
      { change: { ...toLastDay("2026-01-01"), part: "entry" } },
      false,
    ],
    "not in a register that keeps no orders": [
      { change: toLastDay("2026-12-30"), ruleChanges: { kind: "general" } },
      false,
    ],
    "by calling it ended": [{ change: toState("ended") }, true],
    "not after its last day": [{ change: toState("ended"), values: { [expires]: "2026-05-31" } }, false],
    "not if a judge has vacated it": [{ change: toState("vacated"), more: [toLastDay("2026-06-01")] }, false],
    "not if it had ended already": [{ change: toLastDay("2026-01-01"), state: "ended" }, false],
  },
);
