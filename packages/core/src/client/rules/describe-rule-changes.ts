/** A change of rules as officers and a ledger's members read it: old and new values, the weightiest first. */

import { needsOfficers } from "../../register/amendment.ts";
import { isCorrectionName } from "../../register/correction-steps.ts";
import { beginsLedgerExposure } from "../../register/ledger-exposure.ts";
import { setAsideGrantOf } from "../../register/proofs-only.ts";
import type { RegisterParty } from "../../register/record-state.ts";
import type { Need, Rules, StepRule } from "../../register/register-rules.ts";
import { parseRules } from "../../register/rule-file.ts";
import { parseStepName } from "../../register/step-meaning.ts";
import { type Grants, hasSealing, isPublicRegister } from "../../register/visibility.ts";
import { findLabel, formatRuleValue, type NameKind, type RuleWording } from "./format-rule-value.ts";
import { concernOf, findLostNeeds, type RuleConcern, ruleConcerns } from "./rule-concerns.ts";
import { isMembers, isReordered, itemsOnlyIn, listRuleEdits, type RuleEdit } from "./rule-edits.ts";
import { ruleWords } from "./rule-words.ts";

export interface RuleChange {
  readonly concern: RuleConcern;
  /** What changes. */
  readonly subject: string;
  /** How it changes. */
  readonly lines: readonly string[];
  /** What a page may fold away, such as a feed's steps. */
  readonly details?: readonly string[];
  /** The person whom it is about. */
  readonly official?: {
    readonly party: RegisterParty;
    readonly name: string | undefined;
    readonly how: "joins" | "leaves" | "renamed";
  };
}

interface Comparison extends RuleWording {
  readonly before: Rules;
  readonly after: Rules;
}

/** Of a longer list, only what is added and taken out is shown. */
const maxRepeatedItems = 6;

/** @param wording default: English, with the rule file's own names @throws MALFORMED_RULES */
export function describeRuleChanges(
  beforeText: string,
  afterText: string,
  wording: RuleWording = { words: ruleWords, nameOf: (_, name) => name },
): RuleChange[] {
  const comparison = { ...wording, before: parseRules(beforeText), after: parseRules(afterText) };
  const { phrases } = wording.words;
  const edits = listRuleEdits(beforeText, afterText);
  const feedEdits = edits.filter((edit) => isFeedEdit(comparison, edit));
  const newCorrections = edits.filter(addsCorrectionStep);
  const groupedEdits = [...feedEdits, ...newCorrections];
  const changes = [
    ...describeConsequences(comparison),
    ...edits.flatMap((edit) => (groupedEdits.includes(edit) ? [] : describeEdit(comparison, edit))),
    ...describeGroup(comparison, feedEdits, phrases.feed, [phrases.feedActs]),
    ...describeCorrections(comparison, newCorrections),
  ];
  // An approval that an existing step loses must not drown among new steps.
  const isLoss = ({ lines }: RuleChange): boolean => lines[0]?.startsWith(phrases.lostNeeds) === true;
  const rankOf = (change: RuleChange): number =>
    2 * ruleConcerns.indexOf(change.concern) - Number(isLoss(change) || change.official?.how === "joins");
  return changes.sort((a, b) => rankOf(a) - rankOf(b));
}

/** What follows from the new rules, although no single value says so. */
function describeConsequences({ words: { members, phrases }, before, after }: Comparison): RuleChange[] {
  const changes: RuleChange[] = [];
  const add = (concern: RuleConcern, member: string, line: string): void =>
    void changes.push({ concern, subject: members[member] ?? member, lines: [line] });
  const hidesMore = beginsLedgerExposure(before, after) || (isPublicRegister(before) && !isPublicRegister(after));
  if (before.ledger && after.ledger && hidesMore) add("ledger", "visibility", phrases.ledgerShows);
  if (needsOfficers(before) && !needsOfficers(after)) add("consent", "amend", phrases.unguarded);
  if (hasSealing(before) && !hasSealing(after)) add("visibility", "visibility", phrases.sealingEnds);
  return changes;
}

function describeEdit(comparison: Comparison, edit: RuleEdit): RuleChange[] {
  const { words, before, after } = comparison;
  const { phrases } = words;
  const [member = "", name = ""] = edit.path;
  const concern = concernOf(edit, before, after);
  const subject = formatPlace(comparison, edit.path);
  if (edit.kind === "form") return [{ concern, subject, lines: [phrases.form] }];
  if (edit.kind === "order")
    return [{ concern, subject: `${subject}: ${phrases.order}`, lines: formatBoth(comparison, member, edit) }];
  if (member === "officials") return describeOffice(comparison, edit);
  if (member === "names") {
    // The name of somebody who comes or goes is shown with that change.
    const isInOffice = ({ officials }: Rules): boolean => Object.values(officials).flat().includes(name);
    const [unnamed, named] = edit.before === undefined ? [before, after] : [after, before];
    if (!(name in unnamed.names) && !isInOffice(unnamed) && isInOffice(named)) return [];
    const official = { party: name, name: before.names[name], how: "renamed" } as const;
    return [{ concern, subject, lines: formatBoth(comparison, member, edit), official }];
  }
  if (member === "ledger") {
    const effects = after.ledger ? [phrases.ledgerShows] : [];
    return [{ concern, subject, lines: [...effects, ...formatBoth(comparison, member, edit)] }];
  }
  if (edit.path.join() === "visibility,public")
    return [{ concern, subject, ...describePublicGrants(comparison, edit) }];
  const item = edit.after ?? edit.before;
  if (!isMembers(item)) return [{ concern, subject, lines: formatValues(comparison, edit) }];
  const lines = Object.entries(item)
    .filter(([property, value]) => property === "needs" || (Array.isArray(value) ? value.length > 0 : Boolean(value)))
    .map(([key, value]) => `${findLabel(words.properties, key) ?? key}: ${formatRuleValue(comparison, key, value)}`);
  return [{ concern, subject: `${subject}: ${edit.after ? phrases.isNew : phrases.isGone}`, lines }];
}

function formatPlace({ words, nameOf }: RuleWording, [member = "", name, property]: readonly string[]): string {
  const label = findLabel(words.members, member) ?? member;
  if (name === undefined || member === "names") return label;
  if (member === "visibility") {
    const office = property && `${words.items["officials"]} “${nameOf("officials", property)}”`;
    return `${label}: ${office ?? findLabel(words.audiences, name) ?? name}`;
  }
  const item = `${findLabel(words.items, member) ?? label} “${nameOf(member as NameKind, name)}”`;
  return property === undefined ? item : `${item}: ${findLabel(words.properties, property) ?? property}`;
}

function formatBoth(wording: RuleWording, property: string, { before, after }: RuleEdit): string[] {
  const { phrases } = wording.words;
  return [
    `${phrases.before}: ${formatRuleValue(wording, property, before)}`,
    `${phrases.after}: ${formatRuleValue(wording, property, after)}`,
  ];
}

function formatValues(comparison: Comparison, edit: RuleEdit): string[] {
  const { phrases } = comparison.words;
  const { path, before, after } = edit;
  const property = path[0] === "visibility" && path[1] !== "confidentialBy" ? "grants" : (path.at(-1) ?? "");
  const formatLine = (label: string, items: readonly unknown[]): string[] =>
    items.length === 0 ? [] : [`${label}: ${formatRuleValue(comparison, property, items)}`];
  const both = formatBoth(comparison, property, edit);
  if (!Array.isArray(before) || !Array.isArray(after)) return both;
  if (property === "needs" || property === "amend")
    return [...formatLine(phrases.lostNeeds, findLostNeeds(before as Need[], after as Need[])), ...both];
  if (Math.max(before.length, after.length) <= maxRepeatedItems) return both;
  const added = itemsOnlyIn(after, before);
  const feedGrants = Object.keys(comparison.after.steps).flatMap((name) =>
    isRoutineFeedStep(name) ? `step ${name}` : [],
  );
  const gainsFeed = feedGrants.length > 0 && feedGrants.every((grant) => added.includes(grant));
  // The last state has a meaning of its own.
  const isOrderShown = isReordered(before, after) || property === "states";
  return [
    ...formatLine(phrases.added, gainsFeed ? itemsOnlyIn(added, feedGrants) : added),
    ...(gainsFeed ? [`${phrases.added}: ${phrases.feedSteps}`] : []),
    ...formatLine(phrases.removed, itemsOnlyIn(before, after)),
    ...(isOrderShown ? both : []),
  ];
}

/** In a register of proofs only, the grants that are set aside show nothing, so they are listed apart. */
function describePublicGrants(comparison: Comparison, edit: RuleEdit): Pick<RuleChange, "lines" | "details"> {
  const sides = [edit.before, edit.after] as Grants[];
  const setAside = sides.map((grants) => grants.flatMap((grant) => setAsideGrantOf(grant) ?? []));
  if (setAside.flat().length === 0) return { lines: formatValues(comparison, edit) };
  const shown = sides.map((grants) => grants.filter((grant) => setAsideGrantOf(grant) === undefined));
  const format = ([before, after]: string[][]): string[] =>
    formatBoth(comparison, "grants", { ...edit, before, after });
  return { lines: format(shown), details: [comparison.words.phrases.setAside, ...format(setAside)] };
}

function describeOffice(comparison: Comparison, edit: RuleEdit): RuleChange[] {
  const { words, nameOf, before, after } = comparison;
  const subject = nameOf("officials", edit.path[1] ?? "");
  const describe = (how: "joins" | "leaves", parties: readonly RegisterParty[], { names }: Rules): RuleChange[] =>
    parties.map((party) => ({ concern: "official", subject, lines: [], official: { party, name: names[party], how } }));
  const changes = [
    ...describe("joins", itemsOnlyIn(edit.after, edit.before), after),
    ...describe("leaves", itemsOnlyIn(edit.before, edit.after), before),
  ];
  const place = formatPlace(comparison, edit.path);
  if (edit.before === undefined || edit.after === undefined) {
    const how = edit.after ? words.phrases.isNew : words.phrases.isGone;
    return [...changes, { concern: "official", subject: `${place}: ${how}`, lines: [] }];
  }
  return changes.length > 0 ? changes : [{ concern: "other", subject: place, lines: [words.phrases.form] }];
}

/** The step for an adoption lets one registrar do what took several people, so it is shown by itself. */
function isRoutineFeedStep(name: string): boolean {
  return ![undefined, "adoption"].includes(parseStepName(name).feedKind);
}

/** A name alone does not make a step a feed's: nobody but the notary may be able to take it. */
function isFeedEdit({ before, after }: Comparison, { path: [member, name = ""] }: RuleEdit): boolean {
  const versions = [before.steps[name] ?? after.steps[name], after.steps[name]];
  return member === "steps" && isRoutineFeedStep(name) && versions.every((step) => step?.needs.join() === "keeper");
}

function addsCorrectionStep({ path: [member, name = "", property], before }: RuleEdit): boolean {
  return member === "steps" && isCorrectionName(name) && property === undefined && before === undefined;
}

/** A name alone does not make a step safe, so each different set of approvers is shown outside the details. */
function describeCorrections(comparison: Comparison, edits: readonly RuleEdit[]): RuleChange[] {
  const { phrases } = comparison.words;
  const approvers = edits.flatMap((edit) => {
    const { needs, ground, checks } = edit.after as StepRule;
    return describeEdit(comparison, { ...edit, after: { needs, ground, checks, change: [] } }).map(({ lines }) =>
      lines.join(". "),
    );
  });
  return describeGroup(comparison, edits, phrases.corrections, [phrases.correctionsAct, ...new Set(approvers)]);
}

/** A feed and corrections have many steps that are nearly alike, so what they share is said once. */
function describeGroup(
  comparison: Comparison,
  edits: readonly RuleEdit[],
  heading: string,
  summary: readonly string[],
): RuleChange[] {
  const steps = edits.flatMap((edit) => describeEdit(comparison, edit));
  const sharedLines = steps[0]?.lines.filter((line) => steps.every(({ lines }) => lines.includes(line)));
  if (sharedLines === undefined) return [];
  const details = steps.map(({ subject, lines }) => [subject, ...itemsOnlyIn(lines, sharedLines)].join(". "));
  return [{ concern: "consent", subject: heading, lines: summary, details: [...details, ...sharedLines] }];
}

/** The changes as indented lines of English text, under a heading for each concern. */
export function formatRuleChanges(changes: readonly RuleChange[]): string[] {
  if (changes.length === 0) return ["Only the version's number changes."];
  return changes.flatMap(({ concern, subject, lines, details = [], official }, index) => {
    const person = official && [
      official.party,
      ...(official.name === undefined ? [] : [`(${official.name})`]),
      ...(official.how === "renamed" ? [] : [ruleWords.phrases[official.how]]),
    ];
    return [
      ...(changes[index - 1]?.concern === concern ? [] : [`${ruleWords.concerns[concern]}:`]),
      person === undefined ? `  ${subject}` : `  ${subject}: ${person.join(" ")}`,
      ...[...lines, ...details].map((line) => `    ${line}`),
    ];
  });
}
