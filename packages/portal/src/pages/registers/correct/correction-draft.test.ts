// What the form "Correct a mistake" requests for a title's owners.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { RegisterRecord, RegisterStep } from "@attestry/core/client";
import { birthRules, landRules, parseRules } from "@attestry/core/register";
import { createCorrectionDraft, readCorrectionDraft } from "./correction-draft.ts";

const step = { name: "take-over", version: 1, application: 1 } as RegisterStep;
const holders = [
  { party: "ana", share: "1/3", joint: 7 },
  { party: "bo", share: "1/3", joint: 7 },
  { party: "cy", share: "1/3" },
];
const record = { holders, fields: [], entries: [], parcels: [], steps: [step] } as unknown as RegisterRecord;
const initial = createCorrectionDraft(parseRules(landRules), record, step, undefined);

test("an owner who is marked as joint joins the title's joint holding", () => {
  const draft = { ...initial, holders: initial.holders.map((holder) => ({ ...holder, isJoint: true })) };
  assert.deepEqual(
    readCorrectionDraft(initial, draft).values.holders?.map(({ joint }) => joint),
    [7, 7, 7],
  );
});

test("a birth's name is offered only on the entry that set it", () => {
  const declaration = { name: "declare", version: 1, application: 1 } as RegisterStep;
  const registration = { name: "register", version: 2, application: 2 } as RegisterStep;
  const birth = {
    ...record,
    holders: [],
    fields: [{ name: "name", value: "Ana" }],
    steps: [declaration, registration],
  } as unknown as RegisterRecord;
  const nameOn = (entry: RegisterStep) =>
    createCorrectionDraft(parseRules(birthRules), birth, entry, undefined).fields["name"];

  assert.deepEqual([nameOn(declaration), nameOn(registration)], ["Ana", undefined]);
});

test("an added owner needs a share, and an empty row changes nothing", () => {
  const readWith = (name: string) =>
    readCorrectionDraft(initial, {
      ...initial,
      holders: [...initial.holders, { name, share: "", isJoint: false, joint: 7 }],
    });
  assert.deepEqual([...readWith("Di Varga").invalidIds], ["share-3"]);
  assert.equal(readWith("").values.holders, undefined);
});

test("an added parcel needs a number, while emptying a present parcel's number removes it", () => {
  const present = { number: "P1", area: "400" };
  const withParcel = { ...initial, parcels: [present] };
  const readWith = (...parcels: (typeof present)[]) => readCorrectionDraft(withParcel, { ...initial, parcels });
  assert.deepEqual([...readWith(present, { number: " ", area: "90" }).invalidIds], ["parcels"]);

  assert.deepEqual([...readWith({ ...present, area: "0.5" }).invalidIds], ["parcels"]);
  assert.deepEqual(readWith({ ...present, area: "4,306 sq ft" }).values.parcels, [
    { number: "P1", area: 400, statedArea: "4306 sq ft" },
  ]);
  const { values, invalidIds } = readWith({ ...present, number: "" }, { number: "P2", area: "90" });
  assert.deepEqual([values.parcels, invalidIds.size], [[{ number: "P2", area: 90 }], 0]);
});
