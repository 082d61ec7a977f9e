/** Which of a ledger's members have yet to approve a register's rules, and what they must run. */
import { AttestryError, isAttestryError } from "@attestry/core";
import type { LedgerWait } from "@attestry/core/client";
import { formatProposalId } from "@attestry/core/internal/proposal";
import type { Rules } from "@attestry/core/register";
import type { MissingApprovals, RegisterLedger } from "@attestry/ledger";

/** Rules that wait for other members. */
export interface WaitingRules {
  readonly rules: Rules;
  readonly wait: LedgerWait;
}

export interface LedgerWaits {
  /** As the ledger has last answered. */
  get(register: string): WaitingRules | undefined;
  list(): WaitingRules[];
  /** Asks the ledger. While it cannot be reached, its last answer stands. */
  refresh(ledger: RegisterLedger, rules: Rules): Promise<LedgerWait | undefined>;
  /** The same ledger, whose `follow` keeps the waits current. The errors of `follow` and `adopt` name the members. */
  watch(ledger: RegisterLedger): RegisterLedger;
}

export function createLedgerWaits(): LedgerWaits {
  const waits = new Map<string, WaitingRules>();

  /** Steps go on under the rules in force while the next version waits, so an answer about older rules changes nothing. */
  function update(rules: Rules, missing: MissingApprovals | undefined): void {
    if ((waits.get(rules.register)?.rules.version ?? 0) > rules.version) return;
    if (missing === undefined) waits.delete(rules.register);
    else waits.set(rules.register, { rules, wait: describeWait(rules, missing) });
  }

  async function refresh(ledger: RegisterLedger, rules: Rules): Promise<LedgerWait | undefined> {
    try {
      update(rules, await ledger.readMissingApprovals?.(rules));
    } catch (error) {
      if (!isAttestryError(error)) throw error;
    }
    const waiting = waits.get(rules.register);
    return waiting?.rules.version === rules.version ? waiting.wait : undefined;
  }

  return {
    get: (register) => waits.get(register),
    list: () => [...waits.values()],
    refresh,
    watch: (ledger) => ({
      ...ledger,
      async follow(rules) {
        try {
          await ledger.follow(rules);
          update(rules, undefined);
        } catch (error) {
          if (!isAttestryError(error) || error.code !== "POLICY_LEDGER") throw error;
          const wait = await refresh(ledger, rules);
          if (wait === undefined || error.data["reason"] !== "rules-unapproved") throw error;
          throw new AttestryError(error.code, wait.message, { data: error.data });
        }
      },
      async adopt(rules, records, signer) {
        try {
          await ledger.adopt(rules, records, signer);
        } catch (error) {
          const wait = waits.get(rules.register)?.wait;
          if (wait === undefined || !isAttestryError(error) || error.data["reason"] !== "refused") throw error;
          // The ledger may already have these rules while later rules wait. The refusal then has another cause.
          if ((await ledger.readMissingApprovals?.(rules)) === undefined) throw error;
          const message = `The record cannot be put on the register's ledger yet. ${wait.message}`;
          throw new AttestryError(error.code, message, { data: { ...error.data, reason: "rules-unapproved" } });
        }
      },
    }),
  };
}

function describeWait({ register, version, page, draft }: Rules, { members, needed }: MissingApprovals): LedgerWait {
  const command = `attestry ledger approve-rules ${register} ${formatProposalId(draft)} --notary ${page ?? "NOTARY_URL"} --ledger NODE_URL --key ACCOUNT.key --dry-run`;
  const message = `Version ${version} of the rules and officers of "${register}" waits for ${needed} more of the ledger's members: ${members.join(", ")}. Each reads the change with its own node and account, and then runs the printed command that votes: ${command}`;
  return { members, needed, command, message };
}
