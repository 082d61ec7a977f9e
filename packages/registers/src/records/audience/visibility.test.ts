import assert from "node:assert/strict";
import { test } from "node:test";
import { isGranted, parseRules, type RecordState } from "@attestry/core/register";
import { stub } from "../../../../server/test-kit/cases.ts";
import type { Viewer } from "../../model/viewer.ts";
import { loadTemplates } from "../../store/state/templates.ts";
import { decideVisibility, type HidingFacts } from "./visibility.ts";

const [official, party] = ["1".repeat(64), "2".repeat(64)];

/** A shipped register in which one key holds `office`, with these changes to its audiences. */
function rulesOf(register: string, office: string, visibility = {}) {
  const rules = parseRules(loadTemplates().get(register)?.rules ?? "");
  return { ...rules, officials: { [office]: [official] }, visibility: { ...rules.visibility, ...visibility } };
}

const registers = {
  land: rulesOf("land", "examiner"),
  births: rulesOf("births", "clerk"),
  "births, with a judge": rulesOf("births", "court"),
  orders: rulesOf("court-orders", "judge"),
  instruments: rulesOf("instruments", "recorder"),
  "instruments, where auditors see names": rulesOf("instruments", "recorder", { auditors: ["record", "names"] }),
  "land, all public": rulesOf("land", "examiner", { public: ["all"], auditors: ["count"] }),
};

const viewers: Record<string, Viewer> = {
  public: { roles: [], parties: [] },
  party: { roles: [], parties: [party] },
  official: { roles: [], parties: [official] },
  auditor: { roles: ["auditors"], parties: [] },
  registrar: { roles: ["officers"], parties: [] },
};

interface Case extends Partial<NonNullable<HidingFacts["values"]> & HidingFacts["image"]> {
  readonly entry?: string;
  readonly field?: string;
  readonly isRemoved?: boolean;
  readonly facts?: HidingFacts;
}

function decide(register: keyof typeof registers, viewer: Viewer, given: Case) {
  const { entry, field, confidential, access = "public", isRemoved = false } = given;
  const { copy = "whole", isUnderReview = false, awaitsRelease = false } = given;
  const record = stub<RecordState>({
    holders: [{ party }],
    entries: entry ? [{ kind: entry }] : [],
    fields: field ? [{ name: field }] : [],
    links: [],
  });
  const facts = { isRemoved, values: { confidential, access }, image: { copy, isUnderReview, awaitsRelease } };
  return decideVisibility(registers[register], viewer, record, given.facts ?? facts);
}

/** The most that the grants show. */
function summarize({ grants }: ReturnType<typeof decide>): string {
  if (isGranted(grants, "field")) return "all";
  return (["names", "entries", "state", "record"] as const).find((part) => isGranted(grants, part)) ?? "-";
}

const confidential = (value?: string) => ({ field: "confidential", ...(value && { confidential: value }) });
const unread = { facts: { isRemoved: false } };

// The columns are the viewers: the public, a party, an official with only a key, an auditor and a registrar.
const records: [keyof typeof registers, string, Case, string][] = [
  ["land", "a title", {}, "entries entries entries all all"],
  ["land", "a removed title", { isRemoved: true }, "state state state all all"],
  ["land", "a title with an entry that is merely called a seal", { entry: "seal" }, "entries entries entries all all"],
  ["land, all public", "a removed title", { isRemoved: true }, "state state state state all"],
  ["births", "a birth", {}, "- entries entries all all"],
  ["births", "a removed birth", { isRemoved: true }, "- state state all all"],
  ["births", "a sealed birth", { entry: "seal" }, "- - - - -"],
  ["births, with a judge", "a sealed birth", { entry: "seal" }, "- - entries - -"],
  ["orders", "an order", {}, "state entries entries all all"],
  ["orders", "an order that is not confidential", confidential(" No"), "state entries entries all all"],
  ["orders", "an order with confidential content", confidential("content"), "record entries entries all all"],
  ["orders", "a confidential order", confidential("existence"), "- entries entries all all"],
  ["orders", "an order with a misspelled level", confidential("contnet"), "- entries entries all all"],
  ["orders", "an order with an erased level", confidential(), "- entries entries all all"],
  ["orders", "an order whose values were not read", unread, "- entries entries all all"],
  ["orders", "a sealed order", { entry: "seal" }, "- entries entries all all"],
  ["orders", "a removed order", { isRemoved: true }, "state state state all all"],
  ["orders", "a removed order under seal", { isRemoved: true, entry: "seal" }, "- entries entries all all"],
  ["orders", "an expunged order", { entry: "expungement" }, "- entries entries all all"],
  ["instruments", "a deed", {}, "names names names all all"],
  ["instruments", "a kind without a public image", { access: "image-withheld" }, "names names names all all"],
  ["instruments", "a military discharge", { access: "entitled" }, "entries entries entries all all"],
  ["instruments", "a removed deed", { isRemoved: true }, "state state state all all"],
  [
    "instruments, where auditors see names",
    "a discharge",
    { access: "entitled" },
    "entries entries entries entries all",
  ],
];

for (const [register, name, given, expected] of records)
  test(`${register}: who sees how much of ${name}`, () => {
    const seen = Object.values(viewers).map((viewer) => summarize(decide(register, viewer, given)));
    assert.equal(seen.join(" "), expected);
  });

const flags = ["isSealedAway", "isNumberOnly", "hidesNames", "seesAllValues"] as const;

for (const [register, viewer, given, secrecy, expected] of [
  ["births", "registrar", {}, "none", ["seesAllValues"]],
  ["births", "registrar", { entry: "seal" }, "sealed", ["isSealedAway", "hidesNames"]],
  ["births, with a judge", "official", { entry: "seal" }, "sealed", []],
  ["orders", "public", confidential("content"), "content", []],
  ["orders", "public", unread, "existence", []],
  ["orders", "public", { entry: "expungement" }, "expunged", ["isSealedAway"]],
  ["orders", "auditor", { entry: "seal" }, "sealed", ["seesAllValues"]],
  ["instruments", "public", { access: "entitled" }, "none", ["hidesNames"]],
  ["instruments", "public", { isRemoved: true }, "none", ["isNumberOnly", "hidesNames"]],
  ["instruments", "auditor", { isRemoved: true }, "none", ["seesAllValues"]],
  ["land, all public", "public", {}, "none", []],
] as const)
  test(`${register}: why the ${viewer} sees more or less, given ${JSON.stringify(given)}`, () => {
    const visibility = decide(register, viewers[viewer] as Viewer, given);
    assert.deepEqual([visibility.secrecy, flags.filter((flag) => visibility[flag])], [secrecy, expected]);
  });

// The copy of the public, of an auditor and of a registrar; whether the stored scan is public; whether its hash is confirmed.
const images: [string, Case, string, boolean, boolean][] = [
  ["a whole scan", {}, "as-recorded as-recorded as-recorded", true, true],
  ["a redacted scan", { copy: "redacted" }, "as-recorded as-recorded as-recorded", false, false],
  ["a scan with pages left out", { field: "counter-pages" }, "as-recorded as-recorded as-recorded", false, true],
  ["a scan under review", { isUnderReview: true }, "withheld as-recorded as-recorded", false, true],
  ["a removed scan", { isRemoved: true }, "withheld as-recorded as-recorded", false, false],
  ["a scan that awaits its release", { awaitsRelease: true }, "withheld withheld withheld", false, true],
  ["a kind without a public image", { access: "image-withheld" }, "withheld withheld for-clerk", false, false],
  ["a military discharge", { access: "entitled" }, "withheld withheld for-clerk", false, false],
  ["a scan whose facts were not read", unread, "withheld withheld for-clerk", false, false],
];

for (const [name, given, copies, isScanPublic, confirmsScan] of images)
  test(`instruments: who gets the image of ${name}`, () => {
    const seen = ["public", "auditor", "registrar"].map((viewer) =>
      decide("instruments", viewers[viewer] as Viewer, given),
    );
    assert.equal(seen.map(({ image }) => image).join(" "), copies);
    assert.partialDeepStrictEqual(seen[0], { isScanPublic, confirmsScan });
    assert.ok(seen[2]?.confirmsScan);
  });

test("no scan is public in a register whose copies are not", () => {
  assert.equal(decide("births", viewers["registrar"] as Viewer, {}).isScanPublic, false);
});
