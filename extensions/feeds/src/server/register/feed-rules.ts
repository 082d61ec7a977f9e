/**
 * A register's officers approve a feed as a change of its rules. That adds the feed's steps, whose `ground` has the hash
 * of the feed's definition. So any change of the definition needs their approval again (docs/format/feed.md).
 */

import { AttestryError } from "@attestry/core";
import {
  counterFields,
  type FeedStepKind,
  feedStepNameOf,
  isEndedOrderState,
  isHidingStep,
  legalForceOf,
  orderSteps,
  ordinaryStepsOf,
  parseStepName,
  removedState,
  stateOfWord,
} from "@attestry/core/internal/register";
import { isNameField, parseRules, type Rules } from "@attestry/core/register";
import { type FeedMapping, type FeedValue, lacksSeal, listMappedStates } from "@attestry/intake/feed";
import { importStepName } from "@attestry/registers/internal/store";
import type { FeedDefinition } from "../model/feed-definition.ts";
import { createAdoptionStep } from "./adoption.ts";
import { withPublication } from "./with-publication.ts";

const groundOf = ({ hash }: FeedDefinition): string => `feed ${hash}`;

export const approvesFeed = ({ steps }: Rules, definition: FeedDefinition): boolean =>
  steps[feedStepNameOf("entry")]?.ground === groundOf(definition);

/** The state of a record whose row names none. */
export const defaultStateOf = ({ steps }: Rules): string =>
  steps[feedStepNameOf("entry")]?.to ?? steps[importStepName]?.to ?? "";

const unfitError = (problem: string): AttestryError =>
  new AttestryError("MALFORMED_REQUEST", `The mapping does not fit the register: ${problem}.`);

function listImportedKinds({ entries, steps }: Rules): string[] {
  const { change = [] } = steps[importStepName] ?? {};
  return Object.keys(entries).filter((kind) => change.includes("add") || change.includes(`add ${kind}`));
}

function listMappedKinds(rules: Rules, { tables }: FeedMapping): string[] {
  const kinds = tables.flatMap(({ entries = [] }) =>
    entries.flatMap(({ kind }) => listTexts(kind) ?? listImportedKinds(rules)),
  );
  return [...new Set(kinds)];
}

/** The texts that a value can be; undefined if a column decides. */
function listTexts(value: FeedValue): string[] | undefined {
  if (typeof value === "string") return value.includes("{") ? undefined : [value];
  if (value.codes === undefined) return undefined;
  return [...Object.values(value.codes), value.otherwise ?? ""].filter((text) => text !== "");
}

/** @throws MALFORMED_REQUEST */
function checkMapping(rules: Rules, mapping: FeedMapping): void {
  if (rules.steps[importStepName] === undefined) throw unfitError("it imports no records");
  const fields = mapping.tables.flatMap((table) => Object.keys(table.fields ?? {}));
  const isOwn = (field: string): boolean =>
    isNameField(field) && field !== "name"
      ? true
      : rules.kind === "recorder" && field !== "recorded" && counterFields.includes(field);
  const ownField = fields.find(isOwn);
  if (ownField !== undefined) throw unfitError(`the notary fills in "${ownField}" itself`);
  if (rules.kind === "recorder" && "kind" in rules.fields && !fields.includes("kind"))
    throw unfitError('it needs the field "kind", which decides what is public');
  const unknownKind = listMappedKinds(rules, mapping).find((kind) => !listImportedKinds(rules).includes(kind));
  if (unknownKind !== undefined)
    throw unfitError(
      `"${unknownKind}" is no kind of entry that it imports; those are: ${listImportedKinds(rules).join(", ")}`,
    );
  const unknownState = listMappedStates(mapping).find(
    (state) => !rules.states.includes(stateOfWord(rules, state)) || state === removedState,
  );
  if (unknownState !== undefined)
    throw unfitError(`"${unknownState}" is no state; there are ${rules.states.join(", ")}`);
  const state = mapping.tables[0]?.state;
  if (typeof state === "object" && state.otherwise !== undefined)
    throw unfitError('the status must list each of its codes, and have no "otherwise"');
  if (lacksSeal(rules, mapping))
    throw unfitError(
      'it must say which records are sealed. In a table that is not optional, add an entry of the kind "seal" whose "codes" list each text as "yes" or "not sealed" (never "no"), with at least one "not sealed" and without "otherwise". Or set "seal" to "none"',
    );
}

/** The mapped states, and those that an import or an earlier mapping may have given a record. */
function listFollowedStates({ states, steps }: Rules, mappedStates: readonly string[]): string[] {
  const earlierStates = ordinaryStepsOf({ steps }).flatMap(([name, { to }]) =>
    parseStepName(name).origin === "application" ? [] : (to ?? []),
  );
  return states.filter((state) => state !== removedState && [...mappedStates, ...earlierStates].includes(state));
}

/**
 * Whether a record in this state may take the feed's step. The rules cannot say what state a removed record had, so this
 * keeps a record from reaching a state by a removal and a return that it could not reach directly.
 * @param takenSteps the names of the record's steps, oldest first
 */
export function allowsFeedStep({ steps }: Rules, name: string, state: string, takenSteps: readonly string[]): boolean {
  const rule = steps[name];
  if (!rule?.from.includes(state)) return false;
  if (state !== removedState) return true;
  const formerState = takenSteps.flatMap((taken) => steps[taken]?.to ?? []).findLast((to) => to !== removedState);
  return formerState !== undefined && (rule.to === formerState || rule.from.includes(formerState));
}

/** A feed moves a record between two states only where a step of the register does. */
function createSteps(rules: Rules, definition: FeedDefinition): Record<string, object> {
  const defaultState = rules.steps[importStepName]?.to ?? "";
  const words = [...new Set([defaultState, ...listMappedStates(definition.mapping)])];
  const states = [...new Set(words.map((word) => stateOfWord(rules, word)))];
  const ownSteps = ordinaryStepsOf(rules).flatMap(([name, step]) =>
    parseStepName(name).origin === "feed" ? [] : step,
  );
  const kinds = listMappedKinds(rules, definition.mapping);
  const opening = ["open", "set", "link", ...kinds.map((kind) => `add ${kind}`)];
  // An entry that stops every step ends only with its holder's consent.
  const endings = kinds.flatMap((kind) => (rules.entries[kind]?.stops === "all" ? [] : `end ${kind}`));
  const change = [...opening.slice(1), ...endings, ...(rules.held.length > 0 ? ["move"] : [])];
  const steps: Record<string, object> = {};
  function addStep(
    kind: FeedStepKind,
    suffix: string | undefined,
    rule: { from: string[]; to?: string; change: string[] },
  ): void {
    if (rule.from.length > 0)
      steps[feedStepNameOf(kind, suffix)] = { ...rule, needs: ["keeper"], ground: groundOf(definition) };
  }
  addStep("correction", undefined, { from: states, change });
  addStep("change", undefined, { from: states, change });
  addStep("removal", undefined, { from: listFollowedStates(rules, states), to: removedState, change: [] });
  for (const word of words) {
    const to = stateOfWord(rules, word);
    const leadsFrom = (state: string): boolean => ownSteps.some((step) => step.to === to && step.from.includes(state));
    const { ended = [], from = [] } = Object.groupBy(
      states.filter((state) => state !== to),
      (state) => (isEndedOrderState(rules, state) ? "ended" : "from"),
    );
    // A new row may be in the final state only if an imported one may.
    const isImported = `${importStepName}-${word}` in rules.steps;
    if (isImported || to !== rules.states.at(-1) || legalForceOf(rules, to) !== "none" || rules.valid.length > 0)
      addStep("entry", to === defaultState ? undefined : word, {
        from: ["none"],
        to,
        change: opening,
      });
    const sources = from.filter(leadsFrom);
    addStep("correction", word, { from: sources, to, change });
    // Only a person brings an ended order back. It may return as stayed, which takes a judge two steps.
    const reinstated = rules.steps[orderSteps.reinstate]?.to;
    const canReturn = reinstated !== undefined && (reinstated === to || leadsFrom(reinstated));
    const endedSources = ended.filter((state) => canReturn || leadsFrom(state));
    addStep("change", word, { from: [...sources, ...endedSources, removedState], to, change });
  }
  return { ...steps, ...createAdoptionStep(rules, states, change) };
}

interface RuleFileJson {
  states: string[];
  revoked?: string[];
  steps: Record<string, object>;
  visibility?: unknown;
}

/** A record often vanishes from an office's system because it was hidden there, so hiding it must be possible here too. */
function allowHidingWhenRemoved(file: RuleFileJson, rules: Rules): void {
  for (const [name, step] of Object.entries(rules.steps))
    if (isHidingStep(rules, name, step) && !step.from.includes(removedState))
      file.steps[name] = { ...file.steps[name], from: [...step.from, removedState] };
}

/** Whoever sees that a record was imported sees the feed's steps too. */
function grantFeedSteps(grants: unknown, names: readonly string[]): unknown {
  if (Array.isArray(grants)) {
    // With proofs only, the public's grant has a prefix, which the new grants need too.
    const grant: string | undefined = grants.find((item) => item.endsWith(`step ${importStepName}`));
    return grant === undefined
      ? grants
      : [...new Set([...grants, ...names.map((name) => grant.replace(importStepName, name))])];
  }
  if (typeof grants !== "object" || grants === null) return grants;
  return Object.fromEntries(
    Object.entries(grants).map(([audience, value]) => [audience, grantFeedSteps(value, names)]),
  );
}

/** The rule file with the steps of this feed, and with what it publishes. @throws MALFORMED_REQUEST, MALFORMED_RULES */
export function withFeedSteps(currentText: string, definition: FeedDefinition): string {
  const text = withPublication(currentText, definition.publishes);
  const rules = parseRules(text);
  checkMapping(rules, definition.mapping);
  const file = JSON.parse(text) as RuleFileJson;
  const steps = createSteps(rules, definition);
  // The steps of an earlier definition stay, since records' histories name them.
  Object.assign(file.steps, steps);
  allowHidingWhenRemoved(file, rules);
  if (!file.states.includes(removedState)) {
    // Where the rules do not say which states are valid, their last state has a meaning. A ledger counts positions.
    const isLastFree = rules.valid.length > 0 || rules.held.length > 0 || rules.ledger !== undefined;
    file.states.splice(isLastFree ? file.states.length : -1, 0, removedState);
    file.revoked = [...rules.revoked, removedState];
  }
  if (file.visibility !== undefined)
    file.visibility = grantFeedSteps(
      file.visibility,
      Object.keys(steps).filter((name) => parseStepName(name).feedKind !== "adoption"),
    );
  const nextText = `${JSON.stringify(file, undefined, 2)}\n`;
  const nextRules = parseRules(nextText);
  const alteredState = rules.states.find((state) => legalForceOf(rules, state) !== legalForceOf(nextRules, state));
  if (alteredState !== undefined)
    throw unfitError(
      `a feed would change what "${alteredState}" means; first list the states in force under "valid" in the rules`,
    );
  return nextText;
}
