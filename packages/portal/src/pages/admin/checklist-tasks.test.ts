import assert from "node:assert/strict";
import { test } from "node:test";
import type { ChecklistItem } from "@attestry/core/client";
import { listTasks } from "./checklist-tasks.ts";

const toDo = (check: ChecklistItem["check"], code: ChecklistItem["code"], about = ""): ChecklistItem => ({
  check,
  code,
  about,
  result: "warn",
});
const lastTaskOf = (...items: ChecklistItem[]) => listTasks(items, { isSetUp: true }).at(-1);

test("a task waits only while none of its registers can start, and never hides a failure", () => {
  const land = [toDo("recovery", "recovery-key-missing", "land"), toDo("officers", "officers-missing", "land")];
  assert.equal(lastTaskOf(...land)?.waitsFor, "officers");
  assert.equal(lastTaskOf(...land, toDo("recovery", "recovery-key-missing", "births"))?.waitsFor, undefined);
  const failed = lastTaskOf(...land, { ...toDo("recovery", "recovery-objected", "births"), result: "fail" });
  assert.equal(failed?.items[0].result, "fail");
  assert.equal(failed?.waitsFor, undefined);
});

test("pairing waits for an address that another office can reach", () => {
  const waitsFor = (https: ChecklistItem) => lastTaskOf(toDo("witnesses", "witness-missing"), https)?.waitsFor;
  assert.equal(waitsFor(toDo("https", "https-missing")), "https");
  assert.equal(waitsFor(toDo("https", "https-off", "http://127.0.0.1:8080")), "https");
  assert.equal(waitsFor(toDo("https", "https-unconfirmed", "https://records.example.gov")), undefined);
});
