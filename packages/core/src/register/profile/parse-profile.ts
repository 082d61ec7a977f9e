/** Reads a profile's JSON, and checks it against a rule file. Each error names the place and the fix. */

import { exactObject, parseJson, type Schema, v, wholeNumber } from "../../json/json-schema.ts";
import { isFieldOf } from "../certificate-rules.ts";
import { publishableGrantsOf } from "../proofs-only.ts";
import { expiredState } from "../record-validity.ts";
import { allows, type Rules } from "../register-rules.ts";
import {
  labelSchema as fieldName,
  flagSchema,
  namedMembersSchema,
  nameListSchema,
  nameSchema,
} from "../rule-schemas.ts";
import { isGranted } from "../visibility.ts";
import { comparisonsSchema, isDateOperand } from "./date-comparisons.ts";
import { checkFees, feeScheduleSchema } from "./parse-fees.ts";
import { listKinds } from "./profile-labels.ts";
import { checkNames, localizedTextSchema, profileError, shortTextSchema } from "./profile-schemas.ts";
import {
  accessLevels,
  certificationPlaceholders,
  type LocalizedText,
  type Profile,
  pageTextNames,
  recordParts,
  stampPlaceholders,
} from "./register-profile.ts";

const maxProfileLength = 64 * 1024;

const labelSchema = v.optional(shortTextSchema);
const sentenceSchema = v.optional(localizedTextSchema(512));
const termSchemas = { label: labelSchema, hint: sentenceSchema };

const profileSchema: Schema<Profile> = exactObject({
  register: nameSchema,
  title: labelSchema,
  record: labelSchema,
  extract: labelSchema,
  parts: namedMembersSchema(exactObject(termSchemas)),
  shares: flagSchema,
  states: namedMembersSchema(exactObject({ ...termSchemas, next: v.optional(nameSchema), provisional: labelSchema })),
  steps: namedMembersSchema(
    exactObject({
      ...termSchemas,
      fields: v.optional(v.array(nameSchema)),
      omits: nameListSchema,
      offered: flagSchema,
      action: labelSchema,
    }),
  ),
  entries: namedMembersSchema(exactObject(termSchemas)),
  offices: namedMembersSchema(exactObject({ ...termSchemas, post: labelSchema })),
  // An imported field may have its column's name, such as "BOOK".
  fields: namedMembersSchema(
    exactObject({
      ...termSchemas,
      choices: namedMembersSchema(shortTextSchema),
      search: flagSchema,
      long: flagSchema,
      proposed: v.optional(v.boolean()),
    }),
    fieldName,
  ),
  certificates: namedMembersSchema(
    exactObject({
      title: labelSchema,
      intro: sentenceSchema,
      headline: nameListSchema,
      unnamed: labelSchema,
      labels: namedMembersSchema(shortTextSchema),
    }),
  ),
  texts: namedMembersSchema(shortTextSchema),
  papers: v.optional(
    exactObject({ extract: sentenceSchema, certificate: sentenceSchema, copy: sentenceSchema, custodian: labelSchema }),
  ),
  stamp: v.optional(
    exactObject({
      corner: v.optional(v.picklist(["top-right", "top-left"]), "top-right"),
      width: v.optional(wholeNumber(72, 540), 216),
      height: v.optional(wholeNumber(36, 288), 108),
      lines: v.pipe(
        v.array(shortTextSchema),
        v.minLength(1, "it has no line"),
        v.maxLength(12, "it has more than 12 lines"),
      ),
      laterPages: labelSchema,
    }),
  ),
  fees: v.optional(feeScheduleSchema),
  access: v.optional(namedMembersSchema(v.picklist(accessLevels))),
  comparisons: v.optional(comparisonsSchema),
});

/** @throws MALFORMED_RULES */
export function parseProfile(text: string): Profile {
  if (text.length > maxProfileLength) throw profileError("", `it is longer than ${maxProfileLength} characters`);
  return parseJson(text, profileSchema, profileError);
}

/** A template's comparisons: a file with the value of a profile's member. @throws MALFORMED_RULES */
export function parseComparisons(text: string): NonNullable<Profile["comparisons"]> {
  return parseJson(text, comparisonsSchema, profileError);
}

/**
 * Checks that the profile names only what the rules have, or a retired kind. The rules may change later: readers
 * then skip what is gone.
 * @throws MALFORMED_RULES
 */
export function checkProfile(profile: Profile, rules: Rules): void {
  if (profile.register !== rules.register)
    throw profileError("register", `it is for "${profile.register}", and the rules are for "${rules.register}"`);
  const states = rules.expires === undefined ? rules.states : [...rules.states, expiredState];
  const namesByGroup = {
    parts: recordParts as readonly string[],
    states,
    steps: Object.keys(rules.steps),
    entries: Object.keys(rules.entries),
    offices: Object.keys(rules.officials),
    certificates: Object.keys(rules.certificates),
  };
  for (const [group, knownNames] of Object.entries(namesByGroup) as [keyof typeof namesByGroup, readonly string[]][]) {
    const expectation = `among the ${group} of the rules: ${knownNames.join(", ") || "they have none"}`;
    checkNames(group, Object.keys(profile[group]), (candidate) => knownNames.includes(candidate), expectation);
  }
  const isText = (candidate: string): boolean => pageTextNames.some((text) => text === candidate);
  checkNames("texts", Object.keys(profile.texts), isText, `one of ${pageTextNames.join(", ")}`);
  checkNames("fields", Object.keys(profile.fields), (field) => isFieldOf(rules, field), "a field that a step may set");
  for (const [field, { choices }] of Object.entries(profile.fields)) {
    const isChoice = (value: string): unknown => field === "kind" || rules.fields[field]?.of.includes(value);
    checkNames(`fields.${field}.choices`, Object.keys(choices), isChoice, "a value that the rules list for it");
  }
  for (const [state, { next }] of Object.entries(profile.states)) {
    const startsFromState = (step: string): unknown => rules.steps[step]?.from.includes(state);
    checkNames(`states.${state}.next`, next === undefined ? [] : [next], startsFromState, "a step from this state");
  }
  for (const [step, rule] of Object.entries(rules.steps)) {
    const { fields, omits = [] } = profile.steps[step] ?? {};
    const path = `steps.${step}.${fields === undefined ? "omits" : "fields"}`;
    checkNames(
      path,
      [...(fields ?? []), ...omits],
      (field) => allows(rule, "set", field),
      "a field that the step may set",
    );
    const required = Object.entries(rules.fields).filter(([, fieldRule]) => fieldRule.required.includes(rule.to ?? ""));
    const requiredOnOpening = rule.from.includes("none") ? required.map(([field]) => field) : [];
    checkNames(
      path,
      requiredOnOpening,
      (field) => (fields?.includes(field) ?? true) && !omits.includes(field),
      "asked for, but the rules require it",
    );
  }
  for (const [kind, { headline, labels }] of Object.entries(profile.certificates)) {
    const isPrinted = (field: string): unknown => rules.certificates[kind]?.fields.includes(field);
    checkNames(
      `certificates.${kind}`,
      [...headline, ...Object.keys(labels)],
      isPrinted,
      "a field that the rules let it print",
    );
  }
  const isCertifiedFact = (fact: string): boolean => certificationPlaceholders.some((name) => name === fact);
  const usedFacts = placeholdersIn(Object.values(profile.papers ?? {}));
  checkNames("papers", usedFacts, isCertifiedFact, `one of ${certificationPlaceholders.join(", ")}`);
  checkStamp(profile, rules);
  checkCounterTerms(profile, rules);
  checkComparisons(profile, rules);
}

function checkComparisons(profile: Profile, rules: Rules): void {
  for (const [name, { earlier, later, otherwise }] of Object.entries(profile.comparisons ?? {})) {
    const path = `comparisons.${name}`;
    const expectation = `a field of the type date, or "state" and a state of the rules`;
    checkNames(path, [earlier, later], (operand) => isDateOperand(rules, operand), expectation);
    if (otherwise === "ask" && profile.stamp !== undefined && profile.fees !== undefined)
      throw profileError(path, `at a counter no official approves, so nobody could be asked; write "refuse"`);
  }
}

function placeholdersIn(texts: readonly (LocalizedText | undefined)[]): string[] {
  return texts
    .flatMap((text) => Object.values(text ?? {}))
    .flatMap((text) => Array.from(String(text).matchAll(/\{([^{}]*)\}/g), ([, fact = ""]) => fact));
}

/** A stamp is on a document that anybody may get. */
function checkStamp({ stamp }: Profile, rules: Rules): void {
  const usedPlaceholders = placeholdersIn([...(stamp?.lines ?? []), stamp?.laterPages]);
  const isPublic = (fact: string): boolean =>
    stampPlaceholders.some((stampFact) => stampFact === fact) ||
    (fact in rules.fields && isGranted(publishableGrantsOf(rules), "field", fact));
  checkNames(
    "stamp",
    usedPlaceholders,
    isPublic,
    `a public field of the rules, or one of ${stampPlaceholders.join(", ")}`,
  );
}

/**
 * Checks the parts that the recorder may change.
 * @param unlabeledKinds further retired kinds
 * @throws MALFORMED_RULES
 */
export function checkCounterTerms(profile: Profile, rules: Rules, unlabeledKinds: readonly string[] = []): void {
  const kinds = [...listKinds(profile, rules.fields), ...unlabeledKinds];
  if (profile.fees !== undefined) checkFees(profile.fees, rules, kinds);
  const expectation = "a kind of document. A retired one needs its label in fields.kind.choices";
  checkNames("access", Object.keys(profile.access ?? {}), (kind) => kinds.includes(kind), expectation);
}
