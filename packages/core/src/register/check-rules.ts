/** Rejects contradictory rule files: steps that nobody can take, or rights that anybody could take away. */

import { findVerb, verbNames } from "./change-verbs.ts";
import { isDay } from "./field-rules.ts";
import { derivedRoles, type EntryRule, type Rules, type StepRule } from "./register-rules.ts";
import { checkStates, refuseRules } from "./rule-schemas.ts";

const reservedWords: readonly string[] = derivedRoles;

/** @throws MALFORMED_RULES */
export function checkRules(rules: Rules): void {
  for (const kind of [...Object.keys(rules.officials), ...Object.keys(rules.entries)]) {
    if (reservedWords.includes(kind)) refuseRules("the file", `"${kind}" is reserved; choose another name`);
    if (kind in rules.officials && kind in rules.entries)
      refuseRules("entries", `"${kind}" is the name of an office as well`);
  }
  for (const office of rules.apart) {
    if (!(office in rules.officials)) refuseRules("apart", `"${office}" is not an office of this file`);
  }
  for (const office of rules.amend.flat()) {
    if (!(office in rules.officials)) refuseRules("amend", `"${office}" is not an office of this file`);
    if (office === "keeper") refuseRules("amend", `"keeper" is the notary itself; name offices that people hold`);
  }
  if (rules.states.includes("none")) refuseRules("states", `"none" is what a record is before it is opened`);
  checkStates(rules.held, "held", rules.states);
  checkStates(rules.revoked, "revoked", rules.states);
  for (const day of rules.holidays) {
    if (!isDay(day)) refuseRules("holidays", `"${day}" is not a date; write it like 2026-12-25`);
  }
  for (const [name, step] of Object.entries(rules.steps)) checkStep(step, `steps.${name}`, rules);
  for (const [kind, entry] of Object.entries(rules.entries)) checkEntry(kind, entry, rules);
  checkReachability(rules);
}

function checkStep(step: StepRule, jsonPath: string, rules: Rules): void {
  const { from, to, opens, needs, change, ground } = step;
  if (from.length === 0) refuseRules(`${jsonPath}.from`, "a step starts from some state, or from none");
  const startStates = from.filter((state) => state !== "none");
  checkStates([...startStates, ...(to === undefined ? [] : [to])], jsonPath, rules.states);
  if (opens !== undefined) checkStates([opens], `${jsonPath}.opens`, rules.states);
  if (from.includes("none") && (to === undefined || !change.includes("open")))
    refuseRules(jsonPath, `it opens a record, so "change" has "open", and "to" says in which state`);
  if (!from.includes("none") && change.includes("open") !== (opens !== undefined))
    refuseRules(jsonPath, `to open other records, "change" has "open", and "opens" says in which state`);
  if (needs.length === 0 || needs.some((need) => need.length === 0))
    refuseRules(`${jsonPath}.needs`, "somebody must approve a step");
  for (const word of needs.flat()) {
    if (!reservedWords.includes(word) && !(word in rules.officials) && !(word in rules.entries))
      refuseRules(
        `${jsonPath}.needs`,
        `"${word}" is not an office, a kind of entry, or one of ${reservedWords.join(", ")}`,
      );
  }
  for (const allowed of change) checkAllowedChange(allowed, `${jsonPath}.change`, rules);
  checkLosers(step, jsonPath, rules);
  if (ground !== undefined && needs.flat().includes("losers"))
    refuseRules(jsonPath, `it needs the losers' approval and also has a ground to skip it; remove one of the two`);
}

function checkAllowedChange(allowedChange: string, jsonPath: string, { entries }: Rules): void {
  const [word = "", ...rest] = allowedChange.split(" ");
  const verb = findVerb(word);
  const target = rest.join(" ");
  if (verb === undefined || (target !== "" && verb.targetKind === undefined))
    refuseRules(jsonPath, `"${allowedChange}" is not a change; use one of ${verbNames.join(", ")}`);
  if (target !== "" && verb.targetKind === "entry" && !(target in entries))
    refuseRules(jsonPath, `"${target}" is not a kind of entry of this file`);
}

/** Refuses a step that could shrink, demote or end a right without its holder's approval, an order, or a `ground`. */
function checkLosers({ needs, change, ground, from }: StepRule, jsonPath: string, rules: Rules): void {
  if (ground !== undefined || !from.some((state) => rules.held.includes(state))) return;
  const requiresOneOf = (...words: string[]): boolean =>
    needs.some((need) => need.every((word) => words.includes(word)));
  if (requiresOneOf("losers", "order")) return;
  const harmfulChange = change.find((allowedChange) => {
    const [verb = "", ...rest] = allowedChange.split(" ");
    const target = rest.join(" ");
    if (verb === "end" && requiresOneOf("holder", "order")) return false;
    return findVerb(verb)?.canRemoveRight(target, rules.entries[target]);
  });
  if (harmfulChange !== undefined)
    refuseRules(jsonPath, `"${harmfulChange}" can take a right away, so it needs "losers", "order", or a ground`);
}

function checkEntry(kind: string, { stops, unless }: EntryRule, rules: Rules): void {
  const jsonPath = `entries.${kind}`;
  if (stops !== "all") {
    const unknownStep = stops.find((name) => !(name in rules.steps));
    if (unknownStep !== undefined) refuseRules(`${jsonPath}.stops`, `"${unknownStep}" is not a step of this file`);
    return;
  }
  const endingSteps = Object.entries(rules.steps).filter(([, { change }]) =>
    change.some((allowedChange) => allowedChange === "end" || allowedChange === `end ${kind}`),
  );
  if (endingSteps.length === 0) refuseRules(jsonPath, "it stops every step, and none can end it");
  if (unless === undefined)
    refuseRules(jsonPath, `it stops every step, also those that end it; "unless" says who lets them pass`);
  const releasingRoles = [unless, "losers", "order"];
  const [unguardedStep] =
    endingSteps.find(([, { needs }]) => !needs.flat().some((word) => releasingRoles.includes(word))) ?? [];
  if (unguardedStep !== undefined) refuseRules(`steps.${unguardedStep}`, `it ends "${kind}", so it needs "${unless}"`);
}

/** Every state must be reachable; an unreachable one indicates a mistake in the file. */
function checkReachability({ states, steps }: Rules): void {
  const reached = new Set(["none"]);
  for (let size = 0; size < reached.size;) {
    size = reached.size;
    for (const { from, to, opens } of Object.values(steps)) {
      if (!from.some((state) => reached.has(state))) continue;
      for (const state of [to, opens]) if (state !== undefined) reached.add(state);
    }
  }
  const unreachableState = states.find((state) => !reached.has(state));
  if (unreachableState !== undefined) refuseRules("states", `no step leads to "${unreachableState}"`);
}
