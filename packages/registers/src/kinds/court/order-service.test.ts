import assert from "node:assert/strict";
import { test } from "node:test";
import { describeService, type ServiceEvent } from "./order-service.ts";

const december = (day: number): string => `2026-12-${String(day).padStart(2, "0")}`;
const change = (day: number): ServiceEvent => ({ kind: "change", day: december(day) });
/** An event that is recorded on December 31. */
const recorded =
  (kind: ServiceEvent["kind"]) =>
  (day?: number | "—"): ServiceEvent => ({
    kind,
    day: december(31),
    value: typeof day === "number" ? december(day) : day,
  });
const [service, correction, withdrawal] = [recorded("service"), recorded("correction"), recorded("withdrawal")];

const cases: readonly (readonly [string, readonly ServiceEvent[], service: string, servedOn?: number])[] = [
  ["nothing", [change(3)], "none"],
  ["an early service that is recorded after an extension", [change(31), service(3)], "served_before_change", 3],
  ["a service after the extension", [change(3), service(4)], "served", 4],
  ["a service, and an extension later that day", [service(31), change(31)], "served_before_change", 31],
  ["an extension, and a service later that day", [change(31), service(31)], "served", 31],
  ["an early service that is recorded after a later one", [change(10), service(11), service(3)], "served", 11],
  ["a service without a date", [change(10), service()], "served", 31],
  ["a date that is corrected to an earlier one", [change(10), service(11), correction(3)], "served_before_change", 3],
  ["a correction on the day of a change", [service(3), change(31), correction(31)], "served_before_change", 31],
  ["an imported date", [{ kind: "correction", day: undefined, value: december(3) }], "served", 3],
  ["an emptied cell", [correction(3), correction("—")], "none"],
  ["a withdrawal", [service(3), withdrawal("—")], "none"],
  ["a withdrawal of a service without a date", [service(), withdrawal()], "none"],
  ["a withdrawal that keeps one", [service(10), change(10), service(11), withdrawal(10)], "served_before_change", 10],
  ["a service after a withdrawal", [service(20), withdrawal("—"), service(4)], "served", 4],
];

for (const [name, events, expected, day] of cases)
  test(`${name}: ${expected}`, () => {
    assert.deepEqual(describeService(events), { service: expected, servedOn: day && december(day) });
  });
