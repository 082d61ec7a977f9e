// Forms are generated from rule files, both the shipped ones and a custom one.
import assert from "node:assert/strict";
import { test } from "node:test";
import { type RegisterRecord, recordStateOf } from "@attestry/core/client";
import { landRules, parseRules, preview, type Step, shippedRules } from "@attestry/core/register";
import { emptyDraft } from "./application-draft.ts";
import { readDraft } from "./read-draft.ts";
import { findForms, type StepForm } from "./step-forms.ts";

const [ana, ben] = ["a".repeat(64), "b".repeat(64)];

const title: RegisterRecord = {
  register: "land",
  number: "4711",
  version: 3,
  since: 3,
  state: "open",
  holders: [
    { party: ana, share: "1/3", joint: 1 },
    { party: ben, share: "1/3", joint: 1 },
    { party: "c".repeat(64), share: "1/3" },
  ],
  entries: [{ id: "17.0", kind: "mortgage", party: "d".repeat(64), rank: 1 }],
  parcels: [],
  fields: [],
  applications: [],
  steps: [],
  rules: "",
  decidedBy: "",
};

function formOf(forms: readonly StepForm[], name: string): StepForm {
  const found = forms.find((form) => form.name === name);
  assert.ok(found, name);
  return found;
}

test("a custom register gets its forms from its rule file alone", () => {
  const rules = parseRules(`{
    "register": "vehicles", "version": 1, "title": "Vehicles", "states": ["on the road", "scrapped"], "held": ["on the road"],
    "officials": { "clerk": [] }, "entries": { "lien": { "ranked": true } },
    "steps": {
      "admit": { "from": ["none"], "to": "on the road", "needs": ["clerk"], "change": ["open", "set chassis"] },
      "sell": { "from": ["on the road"], "needs": ["losers", "taker"], "change": ["move", "set name"] },
      "scrap": { "from": ["on the road"], "to": "scrapped", "needs": ["losers"], "change": ["close"] }
    }
  }`);
  const [admit] = findForms(rules, undefined);
  assert.deepEqual(
    [admit?.name, admit?.opensRecord, admit?.hasHolders, admit?.settableFields],
    ["admit", true, true, ["chassis"]],
  );
  const car: RegisterRecord = { ...title, state: "on the road", holders: [{ party: ana, share: "1/1" }], entries: [] };
  const forms = findForms(rules, car);
  assert.deepEqual(
    forms.map(({ name, givers, closesRecord }) => [name, givers.length, closesRecord]),
    [
      ["sell", 1, false],
      ["scrap", 0, true],
    ],
  );
  const draft = { ...emptyDraft, giverIndex: "0", share: "1", recipient: { code: ben, name: "Ben" } };
  const { change, values, errors } = readDraft(draft, {
    form: formOf(forms, "sell"),
    rules,
    record: car,
    applicant: ana,
  });
  assert.deepEqual(
    [errors.size, values.length, change[0]],
    [0, 1, { verb: "move", from: { party: ana }, to: { party: ben }, share: [1, 1] }],
  );
});

test("every shipped rule file has forms for a new record, and each of them opens one", () => {
  for (const text of shippedRules.values()) {
    const rules = parseRules(text);
    assert.ok(findForms(rules, undefined).length > 0, rules.register);
    for (const form of findForms(rules, undefined)) assert.ok(form.opensRecord);
  }
});

test("when a joint owner dies, the others get the share; an invalid fraction is reported", () => {
  const rules = parseRules(landRules);
  const forms = findForms(rules, title);
  const given = { rules, record: title, applicant: ben };
  const survive = readDraft({ ...emptyDraft, giverIndex: "0" }, { ...given, form: formOf(forms, "survive") });
  const step: Step = {
    register: "land",
    rules: rules.hash,
    record: "4711",
    version: 3,
    name: "survive",
    change: survive.change,
    instruments: ["1".repeat(64)],
    applicant: ben,
    at: { number: 0, time: 1 },
  };
  const after = preview({ rules, record: recordStateOf(title), step, approvals: [], now: 1 });
  assert.deepEqual(
    after.decision === "possible" && after.record.holders.map(({ party, share }) => [party[0], share.join("/")]),
    [
      ["b", "2/3"],
      ["c", "1/3"],
    ],
  );
  const transfer = formOf(forms, "transfer");
  for (const [share, isWrong] of [
    ["2/6", false],
    ["1", false],
    ["0/1", true],
    ["3/2", true],
    ["half", true],
    ["", true],
  ] as const) {
    const { errors } = readDraft(
      { ...emptyDraft, giverIndex: "2", share, recipient: { code: ben, name: "" } },
      { ...given, form: transfer },
    );
    assert.equal(errors.has("share"), isWrong, share);
  }
  const bank = { ...emptyDraft, entryKind: "mortgage", entryHolder: { code: "", name: "Bank" }, amount: "12,5 Mio" };
  assert.deepEqual([...readDraft(bank, { ...given, form: transfer }).errors], ["whose", "amount"]);
});

test("an entry is valid through its last day, and pages and documents show the same day", (t) => {
  const { TZ } = process.env;
  t.after(() => {
    if (TZ === undefined) delete process.env["TZ"];
    else process.env["TZ"] = TZ;
  });
  const rules = parseRules(landRules);
  const form = formOf(findForms(rules, title), "transfer");
  const draft = {
    ...emptyDraft,
    entryKind: "mortgage",
    entryHolder: { code: ben, name: "" },
    entryExpiry: "2090-03-01",
  };
  for (const zone of ["America/Los_Angeles", "UTC", "Asia/Tokyo"]) {
    process.env["TZ"] = zone;
    const { change } = readDraft(draft, { rules, record: title, applicant: ben, form });
    const end = new Date((change.find((one) => one.verb === "add")?.until ?? 0) * 1000);
    assert.deepEqual([end.toISOString().slice(0, 10), end.getDate()], ["2090-03-01", 1], zone);
    assert.ok(end.getTime() > new Date(2090, 2, 1, 15).getTime(), zone);
  }
});

test("a reinstatement removes the note of the revocation, and keeps any other", () => {
  const rules = parseRules(shippedRules.get("births") ?? "");
  const stepOf = (name: string, ...fields: string[]): RegisterRecord["steps"][number] => {
    const changes = fields.map((role) => ({ verb: "set", role }) as const);
    return {
      version: 1,
      name,
      application: 1,
      lodgedAt: "",
      registeredAt: "",
      entryIndex: 0,
      instruments: [],
      changes,
    };
  };
  function readValues(steps: RegisterRecord["steps"], fieldValues = {}): string[] {
    const record = { ...title, register: "births", state: "revoked", holders: [], entries: [], steps };
    const form = formOf(findForms(rules, record), "reinstate");
    const { values } = readDraft({ ...emptyDraft, fieldValues }, { form, rules, record, applicant: ana });
    return values.map(({ field, value }) => `${field}: ${value}`);
  }
  const history = [stepOf("take-over"), stepOf("correct", "note")];
  assert.deepEqual(readValues([...history, stepOf("revoke", "note")]), ["note: —"]);
  assert.deepEqual(readValues([...history, stepOf("revoke", "note")], { note: "Reinstated" }), ["note: Reinstated"]);
  assert.deepEqual(readValues([...history, stepOf("revoke")]), []);
});

test("a new title's area keeps its figure and unit, and a mistyped one stops the form", () => {
  const rules = parseRules(landRules);
  const context = { form: formOf(findForms(rules, undefined), "register"), rules, record: undefined, applicant: ana };
  const read = (area: string) => readDraft({ ...emptyDraft, parcels: [{ number: "P1", area }] }, context);

  const { change, errors } = read("0.50 acres");
  assert.deepEqual(change.find((item) => item.verb === "open")?.parcels, [
    { number: "P1", area: 2023, statedArea: "0.50 acres" },
  ]);
  assert.deepEqual([errors.has("parcels"), read("0.50").errors.has("parcels")], [false, true]);
});
