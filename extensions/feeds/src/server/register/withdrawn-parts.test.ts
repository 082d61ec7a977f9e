import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import type { FeedDifference } from "@attestry/core/client";
import { feedStepNameOf, parseProfile, withProofsOnly } from "@attestry/core/internal/register";
import { parseRules, type Rules } from "@attestry/core/register";
import { registerKinds } from "../../../../../packages/registers/src/kinds/register-kinds.ts";
import { loadTemplates } from "../../../../../packages/registers/src/store/state/templates.ts";
import { stubStep } from "../../../../../packages/registers/test-kit/history-step.ts";
import { type Stub, stub, testCases } from "../../../../../packages/server/test-kit/cases.ts";
import { type StoredRecord, sealingKinds } from "./compare-record.ts";
import { hasPublicImage, hasWithdrawn, mayConceal, mayWithdraw } from "./withdrawn-parts.ts";

const instruments = parseRules(
  readFileSync(new URL("../../../../../packages/registers/templates/instruments/rules.json", import.meta.url), "utf8"),
);

testCases(
  "the public may get an image",
  ({ rules = instruments, stored }: { rules?: Rules; stored?: Stub<StoredRecord> }) =>
    hasPublicImage(rules, stub({ values: { copy: "whole" }, ...stored })),
  {
    "that is whole": [{}, true],
    "that is redacted": [{ stored: { values: { copy: "redacted" } } }, true],
    "that the office may publish later": [{ rules: withProofsOnly(instruments) }, true],
    "not in a closed register": [{ rules: stub<Rules>({ visibility: { public: [] } }) }, false],
    "not one that was never released": [{ stored: { values: {} } }, false],
  },
);

const [sealKind = ""] = sealingKinds;
const hidingRules = stub<Rules>({ expires: "until", visibility: { confidentialBy: "secret" } });
testCases(
  "a row may withdraw something",
  (difference: FeedDifference) =>
    mayWithdraw(stub({}), hidingRules, stub({}), [
      { part: "field", name: "price", before: "1", after: "2" },
      difference,
    ]),
  {
    "by masking a name": [{ part: "holder", before: "ALDER", after: "CONFIDENTIAL" }, true],
    "not by another name": [{ part: "entry", name: "grantor", before: "ALDER", after: "BIRCH" }, false],
    "not by another mask": [{ part: "holder", before: "REDACTED", after: "CONFIDENTIAL" }, false],
    "not by a mask where nothing was": [{ part: "holder", after: "CONFIDENTIAL" }, false],
    "by making the record confidential": [{ part: "field", name: "secret", after: "yes" }, true],
    "by a last day": [{ part: "field", name: "until", after: "2026-01-01" }, true],
    "by a state": [{ part: "state", after: "vacated" }, true],
    "by a seal": [{ part: "entry", name: sealKind, after: "yes" }, true],
    "not by lifting one": [{ part: "entry", name: sealKind, before: "yes" }, false],
  },
);

const profile = parseProfile(loadTemplates().get("instruments")?.profile ?? assert.fail());
testCases(
  "a new kind withdraws an instrument",
  (after: string) =>
    mayWithdraw(
      stub({ profiles: { readParsed: async () => profile } }),
      instruments,
      stub({ values: { kind: "lien" } }),
      [{ part: "field", name: "kind", before: "lien", after }],
    ),
  { "if it is restricted": ["military-discharge", true], "not if it is public": ["deed", false] },
);

testCases(
  "a late file may show what the office took back",
  ({ steps, name = "ALDER", value = "1" }: { steps: ("removal" | "change")[]; name?: string; value?: string }) =>
    hasWithdrawn(
      stub({ record: { entries: [], holders: [{ party: "p" }] }, names: { nameOf: () => name }, values: { value } }),
      (["entry", ...steps] as const).map((kind) => stubStep(feedStepNameOf(kind))),
    ),
  {
    "after a removal": [{ steps: ["removal", "change"] }, true],
    "after a name was masked": [{ steps: ["change"], name: "CONFIDENTIAL" }, true],
    "after a value was masked": [{ steps: ["change"], value: "CONFIDENTIAL" }, true],
    "not after another change": [{ steps: ["change"] }, false],
    "not if the record came masked": [{ steps: [], name: "CONFIDENTIAL" }, false],
  },
);

const respelling = { part: "entry", name: "grantor", before: "ALDER, MONA", after: "ALDER, MONNA" } as const;
testCases(
  "a search may miss the record",
  ({ isPublic = true, ...difference }: FeedDifference & { isPublic?: boolean }) =>
    mayConceal(
      stub({
        ruleBook: { current: () => ({ rules: instruments }) },
        kindOf: () => registerKinds.recorder,
        profiles: { readParsed: async () => ({ fields: {} }) },
      }),
      isPublic ? instruments : { ...instruments, visibility: { ...instruments.visibility, public: [] } },
      stub({ record: { fields: [], entries: [], holders: [] } }),
      [],
      [{ part: "field", name: "price", before: "1", after: "2" }, difference],
    ),
  {
    "without a party, even in a closed register": [{ part: "entry", before: "ALDER", isPublic: false }, true],
    "without a holder": [{ part: "holder", before: "ALDER", isPublic: false }, true],
    "by another name": [{ ...respelling, after: "BIRCH, TOM" }, true],
    "not where names are not public": [{ ...respelling, after: "BIRCH, TOM", isPublic: false }, false],
    "not by a respelling": [respelling, false],
    "by a respelled parcel": [{ ...respelling, name: "parcel" }, true],
    "not by an added name": [{ part: "entry", after: "BIRCH" }, false],
    "by another kind": [{ part: "field", name: "kind", after: "other" }, true],
    "by another reference": [{ part: "reference", after: "2" }, true],
    "by any masked value": [{ part: "field", name: "price", before: "1", after: "CONFIDENTIAL" }, true],
    "not without a value that nobody searches": [{ part: "field", name: "price", before: "1" }, false],
  },
);
