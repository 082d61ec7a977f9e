import assert from "node:assert/strict";
import { test } from "node:test";
import { parseRules } from "@attestry/core/register";
import { readReleasedTemplate } from "../../../test-kit/released-template.ts";
import { findOrderSlip, type OrderSlip, type OrderStepFacts } from "./order-slips.ts";

// These rules have "withdraw-service", which the template lacks.
const rules = parseRules(readReleasedTemplate("court-orders", "0.6.0.rules.json"));
const [yesterday, today, tomorrow] = ["2026-03-01", "2026-03-02", "2026-03-03"];
const until = (day: string): OrderStepFacts["before"] => ({ "last-day": day });

const cases: readonly (readonly [step: string, Partial<OrderStepFacts>, OrderSlip?])[] = [
  ["expire", { before: until(yesterday) }],
  ["expire", { before: until(today) }, "early-expiry"],
  ["expire", {}, "expiry-without-last-day"],
  ["expire", { before: until("—") }, "expiry-without-last-day"],
  ["expire", { before: until("") }, "expiry-without-last-day"],
  ["extend", { before: until(today), set: until(tomorrow) }],
  ["extend", { before: until(today), set: until(today) }],
  ["extend", { before: until(today), set: until("—") }],
  ["extend", { before: until(""), set: until(today) }],
  ["extend", { before: until(tomorrow), set: until(today) }, "backward-extension"],
  ["extend", { before: until("—"), set: until(tomorrow) }, "backward-extension"],
  ["extend", { set: until(today) }],
  ["extend", { set: until(tomorrow), wasEntered: true }, "backward-extension"],
  ["extend", { set: until(yesterday) }, "backward-extension"],
  ["vary", { before: until(tomorrow), set: until(today) }],
  ["satisfy", { before: { "order-type": "judgment" } }],
  ["satisfy", { before: { "order-type": "protective order" } }, "satisfied-protection"],
  ["satisfy", { before: { "order-type": "temporary protective order" } }, "satisfied-protection"],
  ["satisfy", {}],
  ["satisfy", { before: until(yesterday) }],
  ["satisfy", { before: until(today) }, "satisfied-without-type"],
  ["satisfy", { before: { ...until(today), "order-type": "judgment" } }],
  ["reinstate", {}],
  ["reinstate", { before: until(today) }],
  ["reinstate", { before: until(yesterday) }, "expired-reinstatement"],
  ["reinstate", { before: until(yesterday), set: until(today) }],
  ["reinstate", { before: until(yesterday), set: until("—") }],
  ["reinstate", { before: until(tomorrow), set: until(yesterday) }, "expired-reinstatement"],
  ["withdraw-service", { hasServiceEntry: true }],
  ["withdraw-service", { before: { "served-on": "—" } }, "no-service"],
  ["withdraw-service", { before: { "served-on": today } }, "kept-service-day"],
  ["withdraw-service", { before: { "served-on": today }, set: { "served-on": "—" } }],
  ["serve", { before: { "entered-on": today }, set: { "served-on": today } }],
  ["serve", { before: { "entered-on": today }, set: { "served-on": yesterday } }, "service-before-order"],
  ["serve", { before: { "entered-on": yesterday }, set: { "served-on": yesterday }, registeredOn: today }],
  ["serve", { set: { "served-on": yesterday }, registeredOn: today }, "service-before-registration"],
  ["serve", { set: { "served-on": today }, registeredOn: today }],
  ["serve", { set: { "served-on": yesterday } }],
  ["vary", { before: { "served-on": yesterday }, set: { "entered-on": today } }],
  [
    "withdraw-service",
    { before: { "entered-on": today, "served-on": today }, set: { "served-on": yesterday } },
    "service-before-order",
  ],
];

for (const [name, facts, slip] of cases)
  test(`${name} with ${JSON.stringify(facts)}: ${slip ?? "allowed"}`, () => {
    assert.equal(findOrderSlip(rules, { name, today, before: {}, set: {}, hasServiceEntry: false, ...facts }), slip);
  });
