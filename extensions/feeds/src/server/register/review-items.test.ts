import assert from "node:assert/strict";
import type { OldRecord } from "@attestry/core/client";
import { parseProfile, referenceLinkKind, removedState, rewriteMark } from "@attestry/core/internal/register";
import { parseRules, partyOf, type RecordState, type Step } from "@attestry/core/register";
import { testSigner } from "../../../../../packages/core/test-kit/log.ts";
import { registerKinds } from "../../../../../packages/registers/src/kinds/register-kinds.ts";
import type { HistoryStep } from "../../../../../packages/registers/src/model/history-step.ts";
import type { ReadContext } from "../../../../../packages/registers/src/store/state/register-context.ts";
import { loadTemplates } from "../../../../../packages/registers/src/store/state/templates.ts";
import { stubStep } from "../../../../../packages/registers/test-kit/history-step.ts";
import { type Stub, stub, testCases } from "../../../../../packages/server/test-kit/cases.ts";
import { parseFeedDefinition } from "../model/feed-definition.ts";
import type { FeedItem } from "../model/feed-target.ts";
import { withFeedSteps } from "./feed-rules.ts";
import { reviewItems } from "./review-items.ts";

const [notaryKey, clerkKey] = [testSigner().publicKey, testSigner().publicKey];

function loadRegister(name: string, entryKind: string) {
  const template = loadTemplates().get(name) ?? assert.fail();
  const tables = [
    { file: "a.csv", number: "{no}", fields: { kind: "deed" }, entries: [{ kind: entryKind, name: "{name}" }] },
  ];
  const definition = parseFeedDefinition(name, {
    target: "register",
    publishes: "records",
    folder: "a",
    mapping: { scope: "full", tables },
  });
  const rules = parseRules(withFeedSteps(template.rules, definition));
  return { rules: { ...rules, officials: { keeper: [partyOf(notaryKey)] } }, profile: parseProfile(template.profile) };
}
const births = loadRegister("births", "entitled");
const orders = loadRegister("court-orders", "seal");
const instruments = loadRegister("instruments", "grantor");

/** By default, a row changes the mother of a fed birth from Ines to Mona. A value is its own digest. */
interface Case {
  readonly register?: typeof births;
  readonly before?: Record<string, string>;
  readonly after?: Record<string, string>;
  readonly record?: Stub<RecordState>;
  readonly steps?: readonly Stub<HistoryStep>[];
  readonly row?: Partial<OldRecord>;
  readonly item?: Partial<FeedItem>;
  readonly files?: readonly string[];
  readonly erasedValue?: string;
  readonly isPending?: boolean;
}

const stepOf = (name: string, step?: Stub<Step>, signed?: Stub<HistoryStep["registeredStep"]>) =>
  stubStep(
    name,
    { rules: births.rules.hash, ...step },
    { registeredStep: { approvals: [{ key: notaryKey }], orders: [], ...signed } },
  );
const setting = (field: string, digest: string): Stub<Step> => ({ change: [{ verb: "set", field, digest }] });
const entry = stepOf("feed-entry", { ...setting("mother", "Yara"), instruments: ["row", "original"] });
const adoption = stepOf("feed-adoption", { instruments: ["row", "amended"] });

async function review({ register = births, before = { mother: "Ines" }, after = { mother: "Mona" }, ...given }: Case) {
  const { rules, profile } = register;
  const record = stub<RecordState>({
    number: "1",
    version: 1,
    state: rules.steps["feed-entry"]?.to,
    fields: Object.entries(before).map(([name, digest]) => ({ name, digest })),
    holders: [],
    entries: [],
    parcels: [],
    links: [],
    ...given.record,
  });
  const context = stub<ReadContext>({
    now: () => 0,
    ruleBook: { current: () => ({ rules }), history: () => [{ rules }] },
    kindOf: () => registerKinds[rules.kind],
    profiles: { readParsed: async () => profile },
    loadSecrets: async () => ({
      decryptAll: async () => (value) => (value === given.erasedValue ? undefined : { value }),
      messageIdOf: (text) => text,
    }),
    reader: {
      readRecords: async () => [record],
      readSteps: async () => given.steps ?? [entry],
      listErasures: async () => (given.erasedValue ? [{}] : []),
      listWaiting: async () => (given.isPending ? [{}] : []),
    },
  });
  const item = stub<FeedItem>({
    record: { number: "1", holders: [], fields: after, ...given.row },
    files: (given.files ?? []).map((sha256) => ({ sha256 })),
    fingerprint: "other row",
    ...given.item,
  });
  const [{ comparison } = assert.fail()] = await reviewItems(context, rules, [item]);
  return comparison;
}

/** For a record that differs: what stops the change, and the parts that are shown. */
async function summarize(given: Case): Promise<string> {
  const comparison = await review(given);
  if (comparison.kind === "refused") return `refused: ${comparison.refusal.code}`;
  if (comparison.kind !== "different") return comparison.kind;
  const { obstacle, refusal, isFirstFile, differences } = comparison;
  const verdict = obstacle ?? refusal?.code ?? (isFirstFile ? "first" : "allowed");
  return `${verdict}: ${differences.map(({ part, name = part }) => name).join(", ")}`;
}

const sameRow: Case = { after: { mother: "Ines" }, item: { fingerprint: "row" } };
const removal: Case = { item: { isRemoved: true } };
const adopted: Case = { steps: [entry, adoption] };
testCases("what was sealed or erased", summarize, {
  "a sealed file does not return": [{ ...adopted, ...sameRow, files: ["original"] }, "erased: file"],
  "nor among new ones": [{ ...adopted, ...sameRow, files: ["new", "original"] }, "erased: file"],
  "it hides the row's values too": [{ ...adopted, files: ["original"] }, "erased: record, file"],
  "it stops nothing while it is the last file": [
    { steps: [entry, stepOf("adopt")], files: ["original"] },
    "allowed: mother",
  ],
  "a new file may follow a seal": [{ ...adopted, ...sameRow, files: ["new"] }, "allowed: file"],
  "a sealed name does not return": [{ ...adopted, after: { mother: "Yara" } }, "erased: record"],
  "a new name may follow a seal": [adopted, "allowed: mother"],
  "a former name may return without a seal": [{ after: { mother: "Yara" } }, "allowed: mother"],
  "an erased record takes no value": [{ erasedValue: "Ines" }, "erased: record"],
  "its old row raises no alarm": [{ ...sameRow, erasedValue: "Ines" }, "same"],
  "nor does its removal": [{ ...removal, erasedValue: "Ines" }, "same"],
  "the removal of a partly erased one does": [
    { ...removal, before: { mother: "Ines", name: "Ana" }, erasedValue: "Ines" },
    "allowed: record",
  ],
  "so does that of one without fields": [{ ...removal, before: {} }, "allowed: record"],
});

const byClerk = { approvals: [{ key: notaryKey }, { key: clerkKey }] };
const newName = setting("name", "Ana");
const entitled = (party: string): Case => ({ record: { entries: [{ id: "1.0", kind: "entitled", party }] } });
const keyHolder: Case = { record: { holders: [{ party: "key", share: [1, 1] }] } };
const reference: Case = { record: { links: [{ kind: referenceLinkKind, record: "2" }] } };
testCases("what stops a change", summarize, {
  "a signed change": [{ steps: [entry, stepOf("correct", newName, byClerk)] }, "signed: record"],
  "a signed change of state": [{ steps: [entry, stepOf("reinstate", {}, byClerk)] }, "signed: record"],
  "an ordered change": [{ steps: [entry, stepOf("correct", newName, { orders: [stub({})] })] }, "signed: record"],
  "not a certificate": [{ steps: [entry, stepOf("certify", {}, byClerk)] }, "allowed: mother"],
  "a pending application": [{ isPending: true }, "pending: mother"],
  "a bad value": [{ after: { "date-of-birth": "soon" } }, "value: date-of-birth"],
  "a state that the feed cannot reach": [{ row: { state: "revoked" } }, "rules: mother, state"],
  "another parcel": [{ record: { parcels: [{ number: "7" }] } }, "rules: mother, parcel"],
  "an ended reference": [reference, "rules: mother, reference"],
  "not at a counter": [{ ...reference, register: instruments }, "allowed: mother, reference"],
  "the loss of a key's share": [keyHolder, "rules: mother, holder"],
  "not if the key keeps it": [{ ...keyHolder, row: { holders: [{ name: "key", share: [1, 1] }] } }, "allowed: mother"],
  "the loss of a key's entry": [entitled("key"), "rules: mother, entitled"],
  "not if the key keeps its entry": [
    { ...entitled("key"), row: { entries: [{ kind: "entitled", name: "key" }] } },
    "allowed: mother",
  ],
  "not that of a party without a key": [entitled("0".repeat(64)), "allowed: mother, entitled"],
});

const madeHere: Case = { ...sameRow, steps: [stepOf("declare")] };
testCases("a record that the feed does not follow", summarize, {
  "a new one can be added": [{ row: { number: "2" } }, "absent"],
  "not in an unmapped state": [{ row: { number: "2", state: "revoked" } }, "refused: state"],
  "not with a number that ends with a space": [{ row: { number: "2 " } }, "refused: rules"],
  "not with a bad value": [{ row: { number: "2" }, after: { "date-of-birth": "soon" } }, "refused: value"],
  "one that was made here may be repeated": [madeHere, "same"],
  "it is not changed": [{ ...madeHere, after: { mother: "Mona" } }, "refused: not_own"],
  "it gets no file": [{ ...madeHere, files: ["new"] }, "refused: not_own"],
  "it is not removed": [{ ...madeHere, ...removal }, "refused: not_own"],
  "a removed one is not removed again": [{ ...removal, record: { state: removedState } }, "same"],
  "its return is a difference": [{ after: {}, record: { state: removedState } }, "allowed: record"],
});

const fed = stepOf("feed-entry", { instruments: ["row"] });
const imported = stepOf("take-over");
const importedWithFile = stepOf("take-over", { instruments: ["original"] });
const returned = [stepOf("feed-removal"), stepOf("feed-change", { instruments: ["row"] })];
testCases("a late file", (given: Case) => summarize({ ...sameRow, files: ["new"], ...given }), {
  "is a fed record's first": [{ steps: [fed] }, "first: file"],
  "is an imported record's first": [{ steps: [imported] }, "first: file"],
  "is none if the import has named it": [{ steps: [importedWithFile], files: ["original"] }, "same"],
  "is noticed beside one that the import has named": [
    { steps: [importedWithFile], files: ["original", "new"] },
    "first: file",
  ],
  "is an order's first": [{ register: orders, steps: [fed] }, "first: file"],
  "is not listed beside a changed value": [{ steps: [fed], after: { mother: "Mona" }, item: {} }, "first: mother"],
  "is a change after an import's first": [{ steps: [imported, entry] }, "allowed: file"],
  "is stopped there by an erasure": [{ steps: [imported, entry], erasedValue: "Ines" }, "erased: file"],
  "does not excuse an erased import's new value": [
    { steps: [imported], erasedValue: "Ines", after: { name: "Ana" } },
    "erased: record",
  ],
  "is a change after another file": [{}, "allowed: file"],
  "is a change after a seal": [{ steps: [fed, stepOf("adopt")] }, "allowed: file"],
  "is a change after a removal": [{ steps: [fed, ...returned] }, "allowed: file"],
  "is a change after a clerk's scan": [
    { steps: [fed, stepOf("rescan", setting("counter-scan", "a"))] },
    "allowed: file",
  ],
  "is a change after a judge's document": [{ register: orders, steps: [fed, stepOf("file-order")] }, "allowed: file"],
  "is stopped by an erasure": [{ steps: [fed], erasedValue: "Ines" }, "erased: file"],
  "is stopped by the rules": [{ steps: [fed], record: { state: "revoked" } }, "rules: file"],
  "is ignored for an erased import": [{ steps: [imported], erasedValue: "Ines" }, "same"],
  "is ignored for a sealed import": [{ steps: [imported, stepOf("adopt")] }, "same"],
});

const withheld: Case = { register: instruments, item: { fingerprint: "row", isImageWithheld: true } };
const lostFile: Case = { ...sameRow, item: { fingerprint: "row", isImageWithheld: true } };
const acceptedLoss = stepOf("feed-change", { instruments: ["row", rewriteMark] });
const withholding = stepOf("feed-change", { ...setting("copy", "withheld"), instruments: ["row"] });
testCases("a file that the export has lost", summarize, {
  "is a difference if it is public": [{ ...withheld, before: { copy: "whole" } }, "allowed: withheld"],
  "also if it is not": [{ ...withheld, before: { copy: "withheld" } }, "allowed: withheld"],
  "also for a birth": [lostFile, "allowed: withheld"],
  "not if the record never had one": [{ ...lostFile, steps: [stepOf("feed-entry", { instruments: ["row"] })] }, "same"],
  "not once the loss is accepted": [{ ...lostFile, steps: [entry, acceptedLoss] }, "same"],
  "nor once the image is withheld for it": [
    { ...withheld, before: { copy: "withheld" }, steps: [entry, withholding] },
    "same",
  ],
  "again after another file": [{ ...lostFile, steps: [entry, acceptedLoss, entry] }, "allowed: withheld"],
  "not after an erasure": [{ ...lostFile, erasedValue: "Ines" }, "same"],
  "not if it is sealed": [{ ...lostFile, steps: [entry, stepOf("adopt")] }, "same"],
  "but the file of an adoption is watched": [{ ...lostFile, ...adopted }, "allowed: withheld"],
});

const discharge: Case = { register: instruments, before: { kind: "military-discharge" } };
testCases(
  "a change may disclose something",
  async (given: Case) => {
    const comparison = await review({ register: orders, ...given });
    return comparison.kind === "different" ? comparison.mayDisclose : comparison.kind;
  },
  {
    "by reviving an order": [{ record: { state: "ended" }, row: { state: "in force" } }, true],
    "not by correcting an ended one": [{ record: { state: "ended" } }, false],
    "by shortening an order": [
      { before: { "order-type": "protective order", "last-day": "2026-12-31" }, after: { "last-day": "2026-12-30" } },
      true,
    ],
    "not by staying one": [{ row: { state: "stayed" } }, false],
    "by lifting confidentiality": [
      { before: { confidential: "content" }, after: { confidential: "no", judge: "Lee" } },
      true,
    ],
    "not by imposing it": [{ after: { confidential: "content" } }, false],
    "not by another field of a confidential record": [{ before: { confidential: "content" } }, false],
    "by lifting a seal": [{ record: { entries: [{ kind: "seal" }] } }, true],
    "not by adding one": [{ row: { entries: [{ kind: "seal" }] } }, false],
    "not by ending another entry": [{ ...entitled("key"), register: births }, false],
    "by changing a restricted kind": [{ ...discharge, after: { kind: "deed" } }, true],
    "not by another field of that record": [discharge, false],
    "not by changing a public kind": [
      { register: instruments, before: { kind: "lien" }, after: { kind: "deed" } },
      false,
    ],
  },
);

const corrected = stepOf("feed-correction", { instruments: ["later row"] });
testCases(
  "a row would undo a later version",
  async (given: Case) => {
    const comparison = await review({ steps: [entry, corrected], item: { fingerprint: "row" }, ...given });
    return comparison.kind === "different" ? comparison.isEarlierVersion : comparison.kind;
  },
  {
    "if it was written before": [{}, true],
    "also with its file": [{ files: ["original"] }, true],
    "also with a first file": [{ steps: [fed, corrected], files: ["new"] }, true],
    "not with another file": [{ files: ["new"] }, false],
    "not if it is new": [{ item: {} }, false],
    "not if the last row gets its first file": [{ steps: [fed], files: ["new"] }, false],
  },
);
