/** Turns a rule file into form options. Every register's form is generated here, from its rule file and profile. */

import type { RegisterRecord } from "@attestry/core/client";
import { freezesLinks } from "@attestry/core/internal/draft";
import {
  expiredState,
  expungementKind,
  impliedEntryOf,
  isOwnRequestKind,
  listProfileFields,
  opensOriginal,
  orderSteps,
  ordinaryStepsOf,
  type Profile,
  removedValue,
  sealKind,
  sealsOriginal,
  servedOnField,
  serviceKind,
  withdrawsService,
} from "@attestry/core/internal/register";
import {
  type Change,
  hidesLink,
  isByName,
  isNameField,
  isRepresented,
  type Rules,
  type StepRule,
} from "@attestry/core/register";

/** The parts of the form that a step needs. */
export interface StepForm {
  readonly name: string;
  readonly rule: StepRule;
  /** Whether the step opens a record. */
  readonly opensRecord: boolean;
  /** Whether a new record has holders. */
  readonly hasHolders: boolean;
  /** Whether the form asks how much of the whole each holder has. */
  readonly hasShares: boolean;
  readonly hasParcels: boolean;
  /** Whether the step closes the record. */
  readonly closesRecord: boolean;
  /** How closed records get successors: a split makes several from one, and a merge makes one from several. */
  readonly succession: "split" | "merge" | undefined;
  /** Who can give a share. */
  readonly givers: readonly Giver[];
  /** Kinds of entries that can be added. */
  readonly addableKinds: readonly string[];
  /** Whether the step only asks something of the office, so that the form asks what that is. */
  readonly isRequest: boolean;
  /** Ids of the record's entries that can be ended. */
  readonly endableIds: readonly string[];
  /** What the step does with entries, if there is nothing to choose. The form then does not ask. */
  readonly impliedChange?: readonly Change[] | undefined;
  /** Particulars that can be changed. */
  readonly settableFields: readonly string[];
  /** Whether the order of the charges can be changed. */
  readonly canReorderCharges: boolean;
  /**
   * Which other records the step can link to. `frozen`: those that a court order freezes. `open`: any. `hidden`: one
   * whose link is hidden from the public.
   */
  readonly linkKind: "frozen" | "open" | "hidden" | undefined;
  /** Whether parties can apply for the step, not only officials. */
  readonly isForParties: boolean;
}

/** A party that can give a share. `kind` is set for a party without a share: the kind of the entry that it holds. */
export type Giver = RegisterRecord["holders"][number] & { readonly kind?: string };

/** Who receives a share that is given in this step. */
export type Taker = "named" | "applicant" | "survivors";

const partyNeeds = ["losers", "taker", "owner", "holder", "applicant"];

/**
 * The steps that can be taken, in the order of the rule file.
 * @param record if undefined, the steps that open a record are returned
 */
export function findForms(rules: Rules, record: RegisterRecord | undefined, profile?: Profile): StepForm[] {
  return ordinaryStepsOf(rules).flatMap(([name, rule]) => {
    const state = record?.expiredFrom ?? record?.state ?? "none";
    if (!rule.from.includes(state) || (record === undefined && rule.opens !== undefined)) return [];
    if (rule.needs.flat().every((need) => need === "keeper")) return []; // the notary takes it itself
    const form = formOf(name, rule, rules, record, profile);
    if (rules.kind === "court") return orderFormsOf(form, rules, record);
    if (rule.checks.includes("assigns") && form.endableIds.length === 0) return [];
    const optionLists = [form.givers, form.addableKinds, form.endableIds, form.settableFields];
    const hasWork =
      form.opensRecord || form.closesRecord || form.canReorderCharges || optionLists.some((items) => items.length > 0);
    return hasWork || rule.change.length === 0 ? [form] : [];
  });
}

/** An order's terms are in the judge's document, so its steps need no further change. */
function orderFormsOf(form: StepForm, rules: Rules, record: RegisterRecord | undefined): StepForm[] {
  const kinds = record?.entries.map(({ kind }) => kind) ?? [];
  const implied = impliedEntryOf(rules, form.rule);
  if (kinds.includes(expungementKind)) return [];
  if (form.name === orderSteps.expire && record?.state !== expiredState) return [];
  const hasServiceDay = record?.fields.some(({ name, value }) => name === servedOnField && value !== removedValue);
  if (withdrawsService(form.rule) && !kinds.includes(serviceKind) && !hasServiceDay) return [];
  if (implied === undefined) return [{ ...form, impliedChange: [] }];
  const { verb, kind } = implied;
  if (kind === sealKind && kinds.includes(sealKind) === (verb === "add")) return [];
  const impliedChange: Change[] = verb === "add" ? [{ verb, kind }] : form.endableIds.map((entry) => ({ verb, entry }));
  return [{ ...form, addableKinds: [], endableIds: [], impliedChange }];
}

function formOf(
  name: string,
  rule: StepRule,
  rules: Rules,
  record: RegisterRecord | undefined,
  profile?: Profile,
): StepForm {
  // Without a profile, the rules show whether shares change hands and whether there is land to divide.
  const steps = Object.keys(profile?.steps ?? {}).length === 0 ? Object.values(rules.steps) : [];
  const { holders = [], entries = [] } = record ?? {};
  const allowsAny = (verb: string): boolean => rule.change.includes(verb);
  const endableKinds = allowedTargetsOf(rule, "end");
  const successionKind = rule.checks.includes("same owners") ? "merge" : "split";
  const succession = rule.opens === undefined ? undefined : successionKind;
  return {
    name,
    rule,
    opensRecord: record === undefined,
    hasHolders: record === undefined && rules.held.includes(rule.to ?? ""),
    hasShares: profile?.shares === true || steps.some(({ change }) => change.includes("move")),
    hasParcels: profile?.parts["parcels"] !== undefined || steps.some(({ opens }) => opens !== undefined),
    closesRecord: allowsAny("close"),
    succession,
    givers: allowsAny("move") ? giversOf(rule, rule.replaces && record ? findReplaceableParties(record) : holders) : [],
    addableKinds: allowsAny("add") ? Object.keys(rules.entries) : allowedTargetsOf(rule, "add"),
    isRequest: rule.change.length === 1 && allowedTargetsOf(rule, "add").some((kind) => isOwnRequestKind(rules, kind)),
    // Entries that do not pass on to a successor are chosen in the successor's part of the form.
    // A step that seals the original ends all that it may.
    endableIds:
      succession || sealsOriginal(rule)
        ? []
        : entries.flatMap(({ id, kind }) => (allowsAny("end") || endableKinds.includes(kind) ? [id] : [])),
    settableFields: particularsOf(name, rules, record, profile),
    canReorderCharges: allowsAny("set ranks") && entries.filter(({ rank }) => rank !== undefined).length > 1,
    linkKind: linksOf(rule, rules),
    // A step that rests on a ground, such as a death, needs only officials' approvals. An official may not approve
    // their own application, so parties such as the heirs must be able to apply.
    isForParties:
      rule.needs.flat().some((need) => partyNeeds.includes(need) || need in rules.entries) ||
      (rule.ground !== undefined && !isRepresented(rule) && !sealsOriginal(rule) && !opensOriginal(rule)),
  };
}

function linksOf(rule: StepRule, rules: Rules): StepForm["linkKind"] {
  if (!rule.change.includes("link")) return undefined;
  if (freezesLinks(rules)) return "frozen";
  return hidesLink(rule) ? "hidden" : "open";
}

/** What the rule allows a verb to act on: for the verb "add", the rule's "add mortgage" gives ["mortgage"]. */
function allowedTargetsOf(rule: StepRule, verb: string): string[] {
  return rule.change.flatMap((allowed) => (allowed.startsWith(`${verb} `) ? [allowed.slice(verb.length + 1)] : []));
}

/**
 * The fields that the form asks for, in the profile's order. Unless the profile lists them for the step, one that may set
 * any field also gets those that the record has, and those that the rule file names anywhere.
 */
export function particularsOf(
  step: string,
  rules: Rules,
  record: RegisterRecord | undefined,
  profile?: Profile,
): string[] {
  const rule = rules.steps[step] as StepRule;
  const profileFields = listProfileFields(rules, profile, step);
  if (profile?.steps[step]?.fields !== undefined) return profileFields;
  const stepRules = rule.change.includes("set") ? ordinaryStepsOf(rules).map(([, other]) => other) : [rule];
  const ruleFields = stepRules.flatMap((stepRule) => allowedTargetsOf(stepRule, "set"));
  const existingFields = [
    ...(record?.fields.map(({ name }) => name) ?? []),
    ...[rules.visibility.confidentialBy ?? []].flat(),
  ];
  // In a register with holders, "name" is a holder's name, which the form asks for beside the share.
  const excludedFields = [
    "ranks",
    "outline",
    "geometry",
    ...(rules.held.length > 0 && !rules.fields["name"] ? ["name"] : []),
  ];
  excludedFields.push(...(profile?.steps[step]?.omits ?? []));
  return [...new Set([...profileFields, ...ruleFields, ...(rule.change.includes("set") ? existingFields : [])])].filter(
    (field) => !excludedFields.includes(field) && !isNameField(field),
  );
}

/**
 * The parties that a new key can replace, in all their shares and entries. A party that holds only an entry is listed
 * with the share 1/1.
 */
export function findReplaceableParties({ holders, entries }: RegisterRecord): Giver[] {
  const listedParties = new Set(holders.map(({ party }) => party));
  const entryHolders: Giver[] = [];
  for (const { party, name, kind } of entries) {
    if (party === undefined || listedParties.has(party)) continue;
    listedParties.add(party);
    const entryHolder = { party, share: "1/1", kind, ...(name !== undefined && { name }) };
    entryHolders.push(entryHolder);
  }
  return [...holders.map(({ joint: _, ...holder }) => holder), ...entryHolders];
}

function giversOf({ checks }: StepRule, holders: readonly Giver[]): readonly Giver[] {
  if (checks.includes("by name")) return holders.filter(({ party }) => isByName(party));
  if (checks.includes("leaves joint") || checks.includes("survivors"))
    return holders.filter(({ joint }) => joint !== undefined);
  return checks.includes("not joint") ? holders.filter(({ joint }) => joint === undefined) : holders;
}

export function takerOf({ replaces, checks }: StepRule): Taker {
  if (checks.includes("survivors")) return "survivors";
  return replaces || checks.includes("leaves joint") ? "applicant" : "named";
}
