/** A register that is being adapted: its rule file and its profile, and the changes that keep the two in step. */

import {
  checkProfile,
  counterFields,
  hasCounter,
  humanizeName,
  isCorrectionName,
  listKinds,
  listProfileFields,
  type Profile,
  parseProfile,
  pruneFees,
} from "@attestry/core/internal/register";
import { compareRules, isGranted, parseRules, type Rules } from "@attestry/core/register";
import { toUniqueName } from "../unique-name.ts";

type Editable<T> = { -readonly [K in keyof T]: Editable<T[K]> };

/** The members of a rule file that the page changes. The others stay as they are. */
interface RuleFile {
  register: string;
  title: string;
  numbers?: string;
  expires?: string;
  approvals?: unknown;
  fields: Record<string, { type?: string; of?: string[]; required?: string[] }>;
  steps: Record<string, { from: string[]; to?: string; change: string[] }>;
  visibility: Editable<Rules["visibility"]>;
  certificates: Editable<Rules["certificates"]>;
}

export interface Design {
  rules: RuleFile;
  profile: Editable<Profile>;
}

export function createDesign(rules: string, profile: string): Design {
  const { visibility, certificates } = parseRules(rules);
  const design = {
    rules: { fields: {}, ...JSON.parse(rules), visibility, certificates },
    profile: parseProfile(profile),
  };
  const copy: Design = JSON.parse(JSON.stringify(design));
  pruneProfile(copy.profile, parseRules(rules));
  for (const field of Object.keys(copy.rules.fields)) copy.profile.fields[field] ??= createBlankField();
  // A field that was added to a counter may be missing from its correction.
  for (const field of hasCounter(copy.profile) ? (copy.profile.steps["record"]?.fields ?? []) : [])
    if (!counterFields.includes(field)) askFor(copy, "correct-index", field);
  return copy;
}

/** A profile may name what the register's own rules lack, if they are older or newer than it is. */
function pruneProfile(profile: Design["profile"], rules: Rules): void {
  const retainKnown = (terms: Record<string, unknown>, isKnown: (name: string) => unknown): void => {
    for (const name of Object.keys(terms)) if (!isKnown(name)) delete terms[name];
  };
  for (const group of ["steps", "entries", "certificates"] as const)
    retainKnown(profile[group], (name) => rules[group][name]);
  retainKnown(profile.offices, (name) => rules.officials[name]);
  retainKnown(profile.states, (name) => rules.states.includes(name) || (name === "expired" && rules.expires));
  const fields = listProfileFields(rules, profile);
  retainKnown(profile.fields, (name) => fields.includes(name));
  for (const [field, { choices }] of Object.entries(profile.fields))
    retainKnown(choices, (choice) => field === "kind" || rules.fields[field]?.of.includes(choice));
  for (const [step, term] of Object.entries(profile.steps)) {
    term.fields &&= listProfileFields(rules, profile, step);
    term.omits = term.omits.filter((field) => fields.includes(field));
  }
  pruneCounterTerms(profile, rules.fields);
}

/** Fees may name only the choices that there are. A retired kind still has records, so it keeps its access, and needs a label. */
function pruneCounterTerms(
  profile: Design["profile"],
  fields: Readonly<Record<string, { readonly of?: readonly string[] }>>,
): void {
  for (const kind of Object.keys(profile.access ?? {})) {
    if (fields["kind"]?.of?.includes(kind)) continue;
    profile.fields["kind"] ??= createBlankField();
    profile.fields["kind"].choices[kind] ??= { en: humanizeName(kind) };
  }
  const isChoice = (field: string, value: string): boolean =>
    (field === "kind" ? listKinds(profile, fields) : fields[field]?.of)?.includes(value) === true;
  if (profile.fees !== undefined) Object.assign(profile, { fees: pruneFees(profile.fees, isChoice) });
}

const createBlankField = (): Design["profile"]["fields"][string] => ({ choices: {}, search: false, long: false });

export interface CheckedDesign {
  readonly rules: Rules;
  readonly profile: Profile;
  readonly texts: { readonly rules: string; readonly profile: string };
}

/**
 * @param knownTexts the register's rule file in force, and a pending one. If the design says the same as one of them,
 * that text stays, and with it its approvals and pending applications.
 * @throws MALFORMED_RULES
 */
export function checkDesign(design: Design, knownTexts: readonly string[] = []): CheckedDesign {
  const serialize = (file: object): string => `${JSON.stringify(file, undefined, 2)}\n`;
  const { approvals: _, ...file } = design.rules;
  const [currentText] = knownTexts;
  // The default may name a step or an office that an older file lacks, so it is not written out without need.
  const hasSameVisibility =
    currentText !== undefined && JSON.stringify(parseRules(currentText).visibility) === JSON.stringify(file.visibility);
  const ownText = serialize(hasSameVisibility ? { ...file, visibility: JSON.parse(currentText).visibility } : file);
  const knownText = knownTexts.find((text) => compareRules(parseRules(text), parseRules(ownText)).length === 0);
  const texts = { rules: knownText ?? ownText, profile: serialize(design.profile) };
  const rules = parseRules(texts.rules);
  const profile = parseProfile(texts.profile);
  checkProfile(profile, rules);
  return { rules, profile, texts };
}

/** Adds the item to the list, or removes it. */
function setListed(list: string[], item: string, isListed: boolean): void {
  if (list.includes(item) && !isListed) list.splice(list.indexOf(item), 1);
  else if (isListed && !list.includes(item)) list.push(item);
}

/** These have a meaning of their own in steps and records. */
const reservedFieldNames = ["name", "names", "ranks", "outline", "geometry"];

/** Lets the step set the field, and its form ask for it. */
function askFor({ rules, profile }: Design, step: string, field: string): void {
  const { change = [] } = rules.steps[step] ?? {};
  if (!change.includes("set")) setListed(change, `set ${field}`, true);
  setListed(profile.steps[step]?.fields ?? [], field, true);
}

/**
 * A new field is not public. The steps that open or correct a record ask for it, and so do those that set several fields.
 * @param isProposed whether the register exists, so that the field must wait for the approval of its rules
 */
export function addField({ rules, profile }: Design, label: string, isProposed = false): string {
  const field = toUniqueName(label, [
    ...reservedFieldNames,
    ...(hasCounter(profile) ? counterFields : []),
    ...Object.keys(profile.fields),
  ]);
  expandFieldGrant({ rules, profile });
  rules.fields[field] = {};
  profile.fields[field] = { ...createBlankField(), label: { en: label }, ...(isProposed && { proposed: true }) };
  for (const [step, { from, change }] of Object.entries(rules.steps)) {
    const stepFields = profile.steps[step]?.fields;
    const count = stepFields?.length ?? change.filter((allowed) => allowed.startsWith("set ")).length;
    const isUntyped = hasCounter(profile) && ["reject", "shield"].includes(step);
    if (isUntyped || isCorrectionName(step)) continue;
    if (from.includes("none") || step.startsWith("correct") || count > 1) askFor({ rules, profile }, step, field);
  }
  return field;
}

export function removeField({ rules, profile }: Design, field: string): void {
  const { offices, confidentialBy: _, ...audiences } = rules.visibility;
  delete rules.fields[field];
  delete profile.fields[field];
  for (const { change } of Object.values(rules.steps)) setListed(change, `set ${field}`, false);
  for (const grants of Object.values({ ...offices, ...audiences })) setListed(grants, `field ${field}`, false);
  for (const { fields = [], omits = [] } of Object.values(profile.steps))
    for (const fieldList of [fields, omits]) setListed(fieldList, field, false);
  for (const kind of Object.keys(rules.certificates)) setCertified({ rules, profile }, kind, field, false);
  pruneCounterTerms(profile, rules.fields);
}

export function moveFieldUp({ profile }: Design, field: string): void {
  const fieldEntries = Object.entries(profile.fields);
  const index = fieldEntries.findIndex(([name]) => name === field);
  fieldEntries.splice(index - 1, 0, ...fieldEntries.splice(index, 1));
  profile.fields = Object.fromEntries(fieldEntries);
  const positionOf = (name: string): number => fieldEntries.findIndex(([fieldName]) => fieldName === name);
  for (const { fields } of Object.values(profile.steps)) fields?.sort((a, b) => positionOf(a) - positionOf(b));
}

/** The counter fills in such a field, and relies on its type and on who sees it: protected names are in one. */
export function isCounterField({ profile }: Design, field: string): boolean {
  return hasCounter(profile) && counterFields.includes(field);
}

/** Each form that opens a record then asks for a required field. A counter's rejection has no such form. */
export function setRequired({ rules, profile }: Design, field: string, isRequired: boolean): void {
  const openingSteps = Object.entries(rules.steps).filter(
    ([step, { from }]) => from.includes("none") && !(hasCounter(profile) && step === "reject"),
  );
  for (const [step] of isRequired ? openingSteps : []) {
    askFor({ rules, profile }, step, field);
    setListed(profile.steps[step]?.omits ?? [], field, false);
  }
  const required = isRequired ? [...new Set(openingSteps.flatMap(([, { to }]) => to ?? []))] : [];
  rules.fields[field] = { ...rules.fields[field], required };
}

/** Replaces a public grant of all fields by one for each, so that single fields can be kept back. */
function expandFieldGrant({ rules: { visibility }, profile }: Design): void {
  if (!isGranted(visibility.public, "field")) return;
  const fieldGrants = Object.keys(profile.fields).map((field) => `field ${field}`);
  const rest = visibility.public.flatMap((grant) => {
    if (grant === "all") return ["all but values", "names"];
    return grant === "field" ? [] : [grant];
  });
  visibility.public = [...new Set([...rest, ...fieldGrants])];
}

/** A certificate that anybody gets cannot show what is not public. */
export function setPublic(design: Design, field: string, isPublic: boolean): void {
  expandFieldGrant(design);
  setListed(design.rules.visibility.public, `field ${field}`, isPublic);
  for (const [kind, certificate] of Object.entries(design.rules.certificates))
    if (!isPublic && certificate.for === "anybody") setCertified(design, kind, field, false);
}

export function setCertified({ rules, profile }: Design, kind: string, field: string, isCertified: boolean): void {
  setListed(rules.certificates[kind]?.fields ?? [], field, isCertified);
  if (isCertified) return;
  setListed(profile.certificates[kind]?.headline ?? [], field, false);
  delete profile.certificates[kind]?.labels[field];
}

export function setFieldType({ rules, profile }: Design, field: string, type: string): void {
  rules.fields[field] = { type: type === "long" ? "text" : type, required: rules.fields[field]?.required ?? [] };
  Object.assign(profile.fields[field] ?? {}, { long: type === "long", choices: {} });
}

export function addChoice({ rules, profile }: Design, field: string, label: string): void {
  const choices = rules.fields[field]?.of ?? [];
  const choice = toUniqueName(label, choices);
  rules.fields[field] = { ...rules.fields[field], of: [...choices, choice] };
  Object.assign(profile.fields[field]?.choices ?? {}, { [choice]: { en: label } });
}

export function removeChoice({ rules, profile }: Design, field: string, choice: string): void {
  setListed(rules.fields[field]?.of ?? [], choice, false);
  delete profile.fields[field]?.choices[choice];
  pruneCounterTerms(profile, rules.fields);
}
