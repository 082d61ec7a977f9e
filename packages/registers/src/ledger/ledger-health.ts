/** Asks each register's ledger whether it answers, and has the rules that are in force here. */
import { isAttestryError } from "@attestry/core";
import { poll } from "@attestry/core/internal/every";
import type { Rules } from "@attestry/core/register";
import type { RegisterLedgers } from "./register-ledgers.ts";

export interface LedgerCondition {
  readonly register: string;
  /** `unapproved`: the rules in force here still wait for the ledger's other members. */
  readonly code: "working" | "degraded" | "unconnected" | "unreachable" | "stalled" | "unapproved" | "other-rules";
  readonly problem?: string;
}

type Ledgers = Pick<RegisterLedgers, "ledgerOf" | "waitOf">;

/** A notary connects just after its start, and new rules reach the ledger just before they are in force here. */
const passingCodes: readonly LedgerCondition["code"][] = ["unconnected", "other-rules"];

/**
 * @param listRules the current rules of the registers that are on a ledger
 * @param graceMs how long a condition that passes by itself is waited out
 */
export function readLedgerConditions(
  ledgers: Ledgers,
  listRules: () => readonly Rules[],
  graceMs = 10_000,
): Promise<LedgerCondition[]> {
  const deadline = performance.now() + graceMs;
  return poll(
    () => Promise.all(listRules().map((rules) => readCondition(ledgers, rules))),
    (conditions) => !conditions.some(({ code }) => passingCodes.includes(code)) || performance.now() >= deadline,
    500,
  );
}

async function readCondition(ledgers: Ledgers, rules: Rules): Promise<LedgerCondition> {
  const { register, version } = rules;
  const ledger = ledgers.ledgerOf(register);
  if (ledger === undefined) return { register, code: "unconnected" };
  try {
    const { hasRules, rulesVersion, nodeProblems, stall } = await ledger.readHealth(rules);
    if (stall !== undefined) return { register, code: "stalled", problem: [stall, ...nodeProblems].join(" ") };
    if (hasRules)
      return nodeProblems.length === 0
        ? { register, code: "working" }
        : { register, code: "degraded", problem: nodeProblems.join(" ") };
    if (rulesVersion < version && ledgers.waitOf(register) !== undefined) return { register, code: "unapproved" };
    const problem =
      rulesVersion === version
        ? `Both are called version ${version}.`
        : `The ledger has version ${rulesVersion}, and the notary version ${version}.`;
    return { register, code: "other-rules", problem };
  } catch (error) {
    if (!isAttestryError(error)) throw error;
    return { register, code: "unreachable", problem: error.message };
  }
}
