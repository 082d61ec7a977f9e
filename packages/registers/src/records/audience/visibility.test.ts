import assert from "node:assert/strict";
import { test } from "node:test";
import { type Grants, isGranted, parseRules, type RecordState } from "@attestry/core/register";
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
  licenses: rulesOf("licenses", "clerk"),
  "orders, not public": rulesOf("court-orders", "judge", { public: ["count"] }),
  "land, all public": rulesOf("land", "examiner", { public: ["all"], auditors: ["count"] }),
};

const viewers: Record<string, Viewer> = {
  public: { roles: [], parties: [] },
  party: { roles: [], parties: [party] },
  official: { roles: [], parties: [official] },
  auditor: { roles: ["auditors"], parties: [] },
  registrar: { roles: ["officers"], parties: [] },
  "registrar with the key": { roles: ["officers"], parties: [official] },
};
const columns = ["public", "party", "official", "auditor", "registrar"];

interface Case extends Partial<HidingFacts> {
  readonly entry?: string;
  readonly field?: string;
  /** Instead of the facts of an ordinary record. */
  readonly facts?: HidingFacts;
}

function decide(register: keyof typeof registers, viewer: string, { entry, field, facts, ...given }: Case) {
  const record = stub<RecordState>({
    holders: [{ party }],
    entries: entry ? [{ kind: entry }] : [],
    fields: field ? [{ name: field }] : [],
    links: [],
  });
  const ordinary = {
    isRemoved: false,
    access: "public",
    copy: "whole",
    isUnderReview: false,
    awaitsRelease: false,
  } as const;
  return decideVisibility(registers[register], viewers[viewer] as Viewer, record, facts ?? { ...ordinary, ...given });
}

/** The most that the grants show. */
function summarize(grants: Grants): string {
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
  ["births", "a removed birth", { isRemoved: true }, "- entries entries all all"],
  ["births", "a sealed birth", { entry: "seal" }, "- - - - -"],
  ["births, with a judge", "a sealed birth", { entry: "seal" }, "- - entries - -"],
  ["orders", "an order", {}, "state entries entries all all"],
  ["orders", "an order that is not confidential", confidential(" No"), "state entries entries all all"],
  ["orders", "an order with confidential content", confidential("content"), "record entries entries all all"],
  ["orders", "a confidential order", confidential("existence"), "- entries entries all all"],
  ["orders", "an order with a misspelled level", confidential("contnet"), "- entries entries all all"],
  ["orders", "an order with an erased level", confidential(), "- entries entries all all"],
  ["orders, not public", "an order with confidential content", confidential("content"), "- entries entries all all"],
  ["orders", "a sealed order", { entry: "seal" }, "- entries entries all all"],
  ["orders", "a removed order", { isRemoved: true }, "state entries entries all all"],
  ["orders", "a removed order under seal", { isRemoved: true, entry: "seal" }, "- entries entries all all"],
  ["orders", "an expunged order", { entry: "expungement" }, "- entries entries all all"],
  ["instruments", "a deed", {}, "names names names all all"],
  ["instruments", "a kind without a public image", { access: "image-withheld" }, "names names names all all"],
  ["instruments", "a military discharge", { access: "entitled" }, "entries entries entries all all"],
  ["instruments", "a document whose kind was not read", unread, "- - - all all"],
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
    const seen = columns.map((viewer) => summarize(decide(register, viewer, given).grants));
    assert.equal(seen.join(" "), expected);
  });

// The columns are what the day book shows, the secrecy, and the flags that are set.
const reasons: [keyof typeof registers, string, Case, string][] = [
  ["births", "registrar", {}, "all none"],
  ["births", "registrar", { entry: "seal" }, "- sealed isHiddenBySeal"],
  ["births, with a judge", "registrar with the key", { entry: "seal" }, "entries sealed"],
  ["births", "official", { isRemoved: true }, "state none isNumberOnly"],
  ["orders", "public", confidential("content"), "- content"],
  ["orders", "public", { entry: "expungement" }, "- expunged isHiddenBySeal"],
  ["orders", "auditor", { entry: "seal" }, "all sealed"],
  ["orders", "official", { entry: "seal", isRemoved: true }, "state sealed isNumberOnly"],
  ["instruments", "public", { access: "entitled" }, "entries none hidesNames"],
  ["instruments", "public", unread, "entries none hidesNames"],
  ["instruments", "public", { isRemoved: true }, "state none isNumberOnly"],
  ["instruments", "auditor", { isRemoved: true }, "all none"],
  ["licenses", "party", {}, "state none"],
  ["licenses", "party", { isRemoved: true }, "state none isNumberOnly"],
  ["land, all public", "auditor", { isRemoved: true }, "state none isNumberOnly"],
];

for (const [register, viewer, given, expected] of reasons)
  test(`${register}: what lists show the ${viewer}, given ${JSON.stringify(given)}`, () => {
    const visibility = decide(register, viewer, given);
    const flags = (["isHiddenBySeal", "isNumberOnly", "hidesNames"] as const).filter((flag) => visibility[flag]);
    assert.equal([summarize(visibility.listGrants), visibility.secrecy, ...flags].join(" "), expected);
  });

test("a viewer who may not know of a record has no grant on it", () => {
  assert.deepEqual(decide("orders, not public", "public", {}).grants, []);
});

test("a removed record keeps its state and its steps, and the application that tells of its removal", () => {
  const publicGrants = decide("land", "public", { isRemoved: true }).publicGrants;
  assert.deepEqual(publicGrants, ["record", "state", "step", "application feed-removal"]);

  const rules = rulesOf("land", "examiner", { public: ["record", "state closed", "step split", "holders"] });
  const record = stub<RecordState>({ holders: [], entries: [], fields: [], links: [] });
  const { grants } = decideVisibility(rules, { roles: [], parties: [] }, record, { isRemoved: true });
  assert.deepEqual(grants, ["record", "state closed", "step split"]);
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
  [
    "a scan whose alarms were not read",
    { facts: { isRemoved: false, access: "public", copy: "whole", awaitsRelease: false } },
    "withheld as-recorded as-recorded",
    false,
    true,
  ],
  [
    "a scan whose history was not read",
    { facts: { isRemoved: false, access: "public", copy: "whole", isUnderReview: false } },
    "withheld withheld withheld",
    false,
    true,
  ],
  ["a scan whose facts were not read", unread, "withheld withheld for-clerk", false, false],
];

for (const [name, given, copies, isScanPublic, confirmsScan] of images)
  test(`instruments: who gets the image of ${name}`, () => {
    const seen = ["public", "auditor", "registrar"].map((viewer) => decide("instruments", viewer, given));
    assert.equal(seen.map(({ image }) => image).join(" "), copies);
    assert.partialDeepStrictEqual(seen[0], { isScanPublic, confirmsScan });
    assert.ok(seen[2]?.confirmsScan);
  });

test("no scan is public in a register whose copies are not", () => {
  assert.equal(decide("births", "registrar", {}).isScanPublic, false);
});
