import assert from "node:assert/strict";
import { test } from "node:test";
import { privacyOf } from "../field-privacy.ts";
import { findFieldProblem } from "../field-rules.ts";
import { legalForceOf } from "../record-validity.ts";
import { parseRules } from "../rule-file.ts";
import { birthRules, landRules } from "../rules/shipped-rules.ts";
import { checkProfile, parseProfile } from "./parse-profile.ts";
import { choiceLabel, listProfileFields, profileLabelOf } from "./profile-labels.ts";
import { formatStampLines } from "./stamp-lines.ts";

const file = {
  register: "dogs",
  version: 1,
  title: "Dogs",
  states: ["active", "suspended"],
  valid: ["active"],
  expires: "until",
  officials: { officer: [] },
  fields: {
    name: { required: ["active"] },
    size: { type: "choice", of: ["small", "large"] },
    until: { type: "date" },
    seen: { type: "time", past: true },
    keeper: {},
  },
  visibility: { public: ["all but values", "field name"], recordParties: ["field size"] },
  certificates: { tag: { fields: ["name", "size"], for: "parties" } },
  steps: {
    issue: { from: ["none"], to: "active", needs: ["officer"], change: ["open", "set"] },
    renew: { from: ["active"], needs: ["officer"], change: ["set until"] },
    suspend: { from: ["active"], to: "suspended", needs: ["applicant"], change: [] },
  },
};
const rulesWith = (more: object = {}) => parseRules(JSON.stringify({ ...file, ...more }));
const profileWith = (more: object) => parseProfile(JSON.stringify({ register: "dogs", ...more }));
const rules = rulesWith();

test("rules of validity and certificates that contradict the file are refused, with their place", () => {
  const certificate = (tag: object): object => ({ certificates: { tag: { for: "staff", ...tag } } });
  for (const [more, message] of [
    [{ valid: ["gone"] }, /valid: "gone" is not a state/],
    [{ revoked: ["active"] }, /valid: "active" is listed in "revoked"/],
    [{ expires: "name" }, /expires: "name" is not a field of the type "date"/],
    [certificate({ steps: ["print"] }), /tag.steps: "print" is not a step/],
    [certificate({ steps: ["suspend"] }), /"suspend" must need an office/],
    [certificate({ parties: ["walker"] }), /tag.parties: "walker"/],
    [certificate({ for: "signers" }), /"steps" must name one/],
    [certificate({ for: "anybody", fields: ["size"] }), /visibility.public must list "field size"/],
    [certificate({ for: "anybody", parties: ["holders"] }), /visibility.public must list "names"/],
  ] as const)
    assert.throws(() => rulesWith(more), { code: "MALFORMED_RULES", message });
});

test("only the valid states are in force; a file that lists none has them derived", () => {
  const forces = (text: string): string[] =>
    parseRules(text).states.map((state) => legalForceOf(parseRules(text), state));
  assert.deepEqual(forces(JSON.stringify(file)), ["full", "none"]);
  assert.equal(legalForceOf(rules, "expired"), "none");
  assert.deepEqual(forces(landRules), ["full", "none"]);
  assert.deepEqual(forces(birthRules), ["provisional", "provisional", "full", "none", "none"]);
  const { issue } = file.steps;
  assert.deepEqual(forces(JSON.stringify({ ...file, states: ["active"], valid: [], steps: { issue } })), ["full"]);
});

test("a time has its offset, and may have to be past", () => {
  const now = Date.parse("2026-11-02T22:05:00Z") / 1000;
  const values = [
    "2026-11-02T14:05:00-08:00",
    "2026-11-02T14:05:00",
    "2026-02-30T14:05:00Z",
    "2026-11-02T15:05:00-08:00",
  ];
  const problems = values.map((value) => findFieldProblem(rules.fields["seen"]!, value, now));
  assert.deepEqual(problems, [undefined, "time", "time", "future"]);
});

test("what a form may promise follows from the rules", () => {
  const promises = ["name", "size", "keeper", undefined].map((field) => Object.values(privacyOf(rules, field)).join());
  assert.deepEqual(promises, ["public,true", "parties,true", "office,false", "office,false"]);
  assert.equal(privacyOf(rulesWith({ visibility: { public: ["all"] } })).readers, "public");
});

test("a profile that names what the rules lack, or would show more than they do, is refused", () => {
  const fee = (item: object): object => ({ fees: { currency: "USD", items: [{ label: "Fee", amount: 1, ...item }] } });
  for (const [more, message] of [
    [{ register: "cats" }, /it is for "cats"/],
    [{ visibility: { public: ["all"] } }, /unknown member "visibility"/],
    [{ title: "Dogs\u202e" }, /title: it is not text/],
    [{ title: { es: "Perros" } }, /title.en/],
    [{ steps: { sell: {} } }, /"sell" is not among the steps of the rules: issue, renew, suspend/],
    [{ states: { suspended: { next: "renew" } } }, /"renew" is not a step from this state/],
    [{ steps: { renew: { fields: ["name"] } } }, /"name" is not a field that the step may set/],
    [{ steps: { issue: { omits: ["name"] } } }, /"name" is not asked for, but the rules require it/],
    [{ fields: { size: { choices: { huge: "Huge" } } } }, /"huge" is not a value/],
    [{ certificates: { tag: { headline: ["keeper"] } } }, /"keeper" is not a field that the rules let it print/],
    [{ stamp: { lines: [{ en: "{number}", es: "{keeper}" }] } }, /stamp: "keeper" is not a public field/],
    [fee({ for: ["sell"] }), /"sell" is not a step or a certificate/],
    [fee({ for: ["issue"], when: { size: ["huge"] } }), /"huge" is not a choice/],
  ] as const)
    assert.throws(() => checkProfile(profileWith(more), rules), { code: "MALFORMED_RULES", message });
});

test("a profile orders and names the fields; what it leaves out is still readable", () => {
  const profile = profileWith({
    steps: { issue: { omits: ["seen"] } },
    fields: { until: { label: { en: "Valid until", es: "Válida hasta" } }, size: { choices: { small: "Small dog" } } },
  });
  assert.deepEqual(listProfileFields(rules, profile, "issue"), ["until", "size", "name", "keeper"]);
  assert.deepEqual(listProfileFields(rules, profile, "renew"), ["until"]);
  const labels = ["until", "date-of-birth", "constructor"].map((name) => profileLabelOf(profile, "fields", name, "es"));
  assert.deepEqual(labels, ["Válida hasta", "Date of birth", "Constructor"]);
  const choices = ["SMALL", "s", "large"].map((value) => choiceLabel(profile, "size", value, "es"));
  assert.deepEqual(choices, ["Small dog", "Small dog", "large"]);
});

test("a stamp leaves out a line whose fact is missing", () => {
  const profile = profileWith({ stamp: { lines: ["No. {number}", "Fee {fee}"] } });
  assert.deepEqual(formatStampLines(profile.stamp?.lines ?? [], { number: "{fee}" }, "en"), ["No. {fee}"]);
});
