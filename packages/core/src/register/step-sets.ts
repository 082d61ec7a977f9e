/** Sets of steps, one for each record, that are filed with one action and approved with one action. */

import { isSameIdentification } from "./identification.ts";
import type { Rules } from "./register-rules.ts";
import type { Step } from "./register-step.ts";
import { parseStepMeaning } from "./step-meaning.ts";

/**
 * Whether two steps belong to one identification, or to the corrections of one import. A step that is in no set is not
 * even in the same set as itself.
 */
export function isSameSet(rules: Rules, a: Step, b: Step): boolean {
  const [set, otherSet] = [a, b].map((step) => parseStepMeaning(step).mistake?.set);
  return set === undefined ? isSameIdentification(rules, a, b) : set === otherSet;
}
