/**
 * Compares a register's rules and profile with today's version of the template that it began with. Nothing is stored:
 * the answer follows from the rule files in the log, and from the files that come with Attestry.
 */

import { ifValid } from "@attestry/core/internal/fallback";
import {
  checkProfile,
  confirmsFiles,
  countDifferences,
  type JsonObject,
  mergeTemplate,
  parseProfile,
  withoutProofsOnly,
  withProofsOnly,
} from "@attestry/core/internal/register";
import { parseRules, type Rules } from "@attestry/core/register";
import { findReleasedProfile, loadTemplateHistories, type TemplateHistory } from "./released-templates.ts";
import type { RuleBook, RuleFile } from "./rule-book.ts";

/** The template that a register began with. */
export interface TemplateOrigin {
  readonly template: TemplateHistory;
  /** The profile of the rules that it began with. Undefined if those are the template's present rules. */
  readonly releasedProfile: string | undefined;
  /** Undefined once the register has had the template's new rules. */
  readonly pendingRules: MergedRules | undefined;
}

export interface MergedRules {
  /** The rule file in force with the template's changes. The office's own changes may make it contradict itself. */
  readonly text: string;
  /** The places in which the office's own change stays, though the template has changed them too. */
  readonly conflicts: readonly (readonly string[])[];
  /** The release whose template is closest to the rules in force. */
  readonly baseVersion: string;
}

/** The members of a rule file that belong to one register, and never come from a template. */
const ownRuleMembers: readonly string[] = ["register", "version", "names", "page", "ledger", "approvals"];
/** The members of a profile that charge, publish, refuse or certify something. Only the office changes these. */
const ownProfileMembers: readonly string[] = ["register", "fees", "access", "comparisons", "papers", "stamp"];

const omitMembers = (file: JsonObject, names: readonly string[]): JsonObject =>
  Object.fromEntries(Object.entries(file).filter(([name]) => !names.includes(name)));

/** The rules without their office holders. A notary leaves out members that only state a default, so these are stated. */
function toComparable(text: string): JsonObject {
  const { visibility, certificates, officials } = withoutProofsOnly(parseRules(text));
  const offices = Object.fromEntries(Object.keys(officials).map((office) => [office, []]));
  const stated = JSON.parse(JSON.stringify({ visibility, certificates, officials: offices }));
  return { ...omitMembers(JSON.parse(text), ownRuleMembers), ...stated };
}

/** Of equally close candidates, the first. */
function findClosest<T>(candidates: readonly T[], distanceOf: (candidate: T) => number): T | undefined {
  const distances = candidates.map(distanceOf);
  return candidates[distances.indexOf(Math.min(...distances))];
}

const stepsOf = (file: JsonObject): JsonObject => (file["steps"] ?? {}) as JsonObject;

/**
 * A register may still have a step that the template dropped before `base`. That step is the template's too, so the merge
 * must find it in `base`. It then removes the step, unless the office has changed it.
 */
function withDroppedSteps(base: JsonObject, own: JsonObject, { shipped, releasedRules }: TemplateHistory): JsonObject {
  const shippedSteps = stepsOf(JSON.parse(shipped.rules));
  const droppedSteps = releasedRules
    .flatMap(({ text }) => Object.entries(stepsOf(JSON.parse(text))))
    .filter(([name, rule]) => !Object.hasOwn(shippedSteps, name) && countDifferences(rule, stepsOf(own)[name]) === 0);
  return { ...base, steps: { ...stepsOf(base), ...Object.fromEntries(droppedSteps) } };
}

/** Undefined if the template would change nothing. */
function mergeRules(template: TemplateHistory, text: string): MergedRules | undefined {
  const { shipped, releasedRules } = template;
  const own = toComparable(text);
  const baseFile = findClosest(releasedRules, (file) => countDifferences(toComparable(file.text), own));
  if (baseFile === undefined) return undefined;
  const base = withDroppedSteps(toComparable(baseFile.text), own, template);
  const { merged, conflicts } = mergeTemplate({ base, shipped: toComparable(shipped.rules), own }, "append");
  const changedMembers = [...new Set([...Object.keys(own), ...Object.keys(merged)])].filter(
    (name) => countDifferences(own[name], merged[name]) > 0,
  );
  if (changedMembers.length === 0) return undefined;
  // What a template newly shows the public is set aside too.
  const members: JsonObject = confirmsFiles(parseRules(text))
    ? withProofsOnly({ ...merged, visibility: merged["visibility"] as Rules["visibility"] })
    : merged;
  const file = {
    ...omitMembers(JSON.parse(text), ["approvals"]),
    ...Object.fromEntries(changedMembers.map((name) => [name, members[name]])),
    officials: { ...(merged["officials"] as JsonObject), ...parseRules(text).officials },
  };
  return { text: `${JSON.stringify(file, undefined, 2)}\n`, conflicts, baseVersion: baseFile.version };
}

/** A register of any name comes from a template if it began with all of that template's states, and most of its steps. */
function findOrigin(files: readonly RuleFile[]): TemplateOrigin | undefined {
  const [firstFile] = files;
  const currentFile = files.at(-1);
  if (firstFile === undefined || currentFile === undefined) return undefined;
  const { states, steps } = firstFile.rules;
  const isRelated = (text: string): boolean => {
    const rules = parseRules(text);
    const stepNames = Object.keys(rules.steps);
    const sharedSteps = stepNames.filter((name) => Object.hasOwn(steps, name));
    return rules.states.every((state) => states.includes(state)) && 2 * sharedSteps.length > stepNames.length;
  };
  const candidates = loadTemplateHistories().flatMap((template) =>
    [template.shipped.rules, ...template.releasedRules.map(({ text }) => text)]
      .filter(isRelated)
      .map((text) => ({ template, text })),
  );
  const first = toComparable(firstFile.text);
  const closest = findClosest(candidates, ({ text }) => countDifferences(toComparable(text), first));
  if (closest === undefined) return undefined;
  const { template } = closest;
  if (closest.text === template.shipped.rules) return { template, releasedProfile: undefined, pendingRules: undefined };
  // If the register has had the update before, whatever the office took out afterwards is its own change, and is not
  // offered again.
  const distinctFiles = new Map(files.map(({ rules, text }) => [rules.ownRules, text]));
  const wasUpdated = [...distinctFiles.values()].some((text) => mergeRules(template, text) === undefined);
  return {
    template,
    releasedProfile: findReleasedProfile(template, closest.text),
    pendingRules: wasUpdated ? undefined : mergeRules(template, currentFile.text),
  };
}

const originsByRules = new WeakMap<RuleFile, TemplateOrigin | undefined>();

/** Undefined for a register that began with no template. @throws as `RuleBook.current` */
export function findTemplateOrigin(
  ruleBook: Pick<RuleBook, "current" | "history">,
  register: string,
): TemplateOrigin | undefined {
  const currentFile = ruleBook.current(register);
  const loggedFiles = ruleBook.history(register); // empty until the register is first used
  if (!originsByRules.has(currentFile))
    originsByRules.set(currentFile, findOrigin(loggedFiles.length > 0 ? loggedFiles : [currentFile]));
  return originsByRules.get(currentFile);
}

/** The profile with the template's new words. It stays as it is if it has them, or if they do not fit the rules. */
export function withTemplateWords({ shipped, releasedProfiles }: TemplateHistory, text: string, rules: Rules): string {
  const wordsOf = (profile: string): JsonObject => omitMembers(JSON.parse(profile), ownProfileMembers);
  const own = wordsOf(text);
  const base = findClosest([shipped.profile, ...releasedProfiles.map((file) => file.text)].map(wordsOf), (candidate) =>
    countDifferences(candidate, own),
  );
  const shippedWords = wordsOf(shipped.profile);
  const { merged: words } = mergeTemplate({ base: base ?? own, shipped: shippedWords, own }, "shipped");

  // A step that the template lacks has its words for as long as the rules have the step.
  const extraSteps = omitMembers(stepsOf(own), Object.keys(stepsOf(shippedWords)));
  const removedNames = Object.keys(extraSteps).filter((name) => rules.steps[name] === undefined);
  const steps = omitMembers({ ...stepsOf(words), ...extraSteps }, removedNames);
  const merged = "steps" in words ? { ...words, steps } : words;
  if (countDifferences(merged, own) === 0) return text;
  const mergedText = `${JSON.stringify({ ...omitMembers(JSON.parse(text), Object.keys(own)), ...merged })}\n`;
  const checkMerged = (): string => {
    checkProfile(parseProfile(mergedText), rules);
    return mergedText;
  };
  return ifValid(checkMerged) ?? text;
}
