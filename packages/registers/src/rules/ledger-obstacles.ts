/** Rules that cannot work on a ledger. They are refused, but an earlier release may have put them there. */

import { AttestryError } from "@attestry/core";
import { findExceededContractLimit } from "@attestry/core/internal/register";
import type { Rules } from "@attestry/core/register";
import type { RuleBook } from "../store/state/rule-book.ts";

interface Obstacle {
  readonly cause: string;
  /** How the rules must change to work on a ledger. */
  readonly remedy: string;
}

function findObstacle(rules: Rules): Obstacle | undefined {
  if (rules.kind === "recorder")
    return {
      cause: "A recording desk gives its numbers at once, and cannot wait for a ledger.",
      remedy: 'Keep the desk in a register of its own, and leave the steps "record" and "shield" out of these rules.',
    };
  const limit = findExceededContractLimit(rules);
  return limit === undefined
    ? undefined
    : { cause: `The rules are too large (${limit}).`, remedy: "Shorten that part." };
}

const isStuck = (rules: Rules): boolean => rules.ledger !== undefined && findObstacle(rules) !== undefined;

/**
 * A register that is stuck already can still change its officers.
 * @param current undefined for a new register
 * @throws POLICY_LEDGER if the change brings a ledger and such rules together
 */
export function checkWorksOnLedger(current: Rules | undefined, next: Rules): void {
  const obstacle = next.ledger && findObstacle(next);
  if (obstacle === undefined || (current !== undefined && isStuck(current))) return;
  const remedy = current?.ledger === undefined ? "Keep this register off the ledger." : obstacle.remedy;
  const message = `With these rules, the register "${next.register}" cannot work on a ledger. ${obstacle.cause} ${remedy}`;
  throw new AttestryError("POLICY_LEDGER", message, { data: { reason: "unsuitable-rules" } });
}

/**
 * Whether the register must stay off a ledger, or leave it. One that has ever worked there stays, since its contract
 * would go on confirming old extracts.
 */
export function belongsOffLedger(ruleBook: RuleBook, register: string): boolean {
  if (findObstacle(ruleBook.current(register).rules) === undefined) return false;
  return ruleBook.history(register).every(({ rules }) => rules.ledger === undefined || isStuck(rules));
}

/** For the operator of a register that is on a ledger, or is to go on one. Undefined if it can work there. */
export function findObstacleWarning(rules: Rules): string | undefined {
  const obstacle = findObstacle(rules);
  if (obstacle === undefined) return undefined;
  const { register, ledger } = rules;
  if (ledger === undefined)
    return `The register "${register}" stays off the ledger. ${obstacle.cause} Leave the register out of --ledger-registers.`;
  return `The register "${register}" cannot work on its ledger. ${obstacle.cause} Its officers must approve a change of the rules (docs/reference/ledgers-reference.md#a-register-that-cannot-work-on-a-ledger).`;
}
