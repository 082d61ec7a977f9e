/**
 * New rules and office holders of a register that is on a ledger. The ledger adopts them first, and from then on
 * refuses steps sent under the old rules. The steps that it accepted under the old rules enter the log, followed by the
 * new rules. The ledger and the log therefore judge each step by the same rules and office holders. The agreed version
 * is stored, so an interrupted change resumes.
 */

import { isAttestryError } from "@attestry/core";
import { waitFor } from "@attestry/core/internal/every";
import { createKeyedLock } from "@attestry/core/lock";
import { isSameAddress, newVersion, parseRules, type Rules } from "@attestry/core/register";
import { backOff, pause, retry } from "@attestry/core/retry";
import type { Logger } from "pino";
import { resolveSubmitted } from "../applications/advance-application.ts";
import type { StoredProposal } from "../store/register-store.ts";
import { findAgreedProposal } from "../store/state/agreed-rules.ts";
import type { RegisterContext } from "../store/state/register-context.ts";
import { putInForce } from "./enact-proposal.ts";
import { proposeRenewal } from "./rule-proposals.ts";

export interface RuleRenewals {
  /**
   * Puts fully approved rules in force on the ledger, and then in the register. Resolves when that is done, or after a
   * few seconds while it continues in the background.
   */
  renew(register: string): Promise<void>;
  close(): Promise<void>;
}

/** How long the caller of a rule change waits for the ledger. */
const ledgerTimeoutMs = 3000;
const maxRetryDelayMs = 60_000;
/** Other members approve on the ledger, and nobody tells the notary. So it looks this often. */
const maxMembersDelayMs = 10_000;

export function createRuleRenewals(context: RegisterContext, logger: Logger): RuleRenewals {
  const registerLock = createKeyedLock();
  const abortController = new AbortController();
  const { signal } = abortController;
  const retryingRegisters = new Set<string>();

  function attempt(register: string): Promise<void> {
    return registerLock.run([register], async () => {
      if (!signal.aborted) await bringIntoForce(context, register, signal);
    });
  }

  /** Holds no lock while it pauses, so that a caller never waits for the next retry. */
  async function keepTrying(register: string): Promise<void> {
    if (retryingRegisters.has(register)) return;
    let lastProblem: string | undefined;
    const delayAfterError = (error: unknown, failures: number): number => {
      if (String(error) !== lastProblem)
        logger.warn({ err: error, register }, "new register rules are waiting for the ledger");
      lastProblem = String(error);
      const awaitsMembers = isAttestryError(error) && error.data["reason"] === "rules-unapproved";
      return backOff(failures, 500, awaitsMembers ? maxMembersDelayMs : maxRetryDelayMs);
    };
    retryingRegisters.add(register);
    // `retry` throws only when the notary stops; the agreed version is stored.
    // harmless: tried again
    await retry(() => attempt(register), delayAfterError, { ref: false, signal }).catch(() => {});
    retryingRegisters.delete(register);
  }

  return {
    async renew(register) {
      const firstAttempt = attempt(register).catch(() => void keepTrying(register)); // harmless: tried again
      await Promise.race([firstAttempt, pause(ledgerTimeoutMs, { ref: false })]);
    },
    async close() {
      abortController.abort();
      await registerLock.runAlone(() => {}); // waits for the changes that are running
    },
  };
}

/** @throws as `RegisterLedger.follow` and `RegisterContext.transact` */
async function bringIntoForce(context: RegisterContext, register: string, signal: AbortSignal): Promise<void> {
  for (;;) {
    const proposal = await findNextProposal(context, register);
    if (proposal === undefined) return;
    const rules = parseRules(proposal.text);
    const isLeaving = !isSameAddress(context.ruleBook.current(register).rules.ledger, rules.ledger);
    const ledger = context.ledgers.ledgerOf(register);
    if (!isLeaving && ledger === undefined) return; // `connectLedger` resumes this once the ledger can be reached
    if (ledger !== undefined) await awaitStepsInFlight(context, register, rules, signal);
    if (signal.aborted) return;
    if (!isLeaving) await ledger?.follow(rules);
    await context.transact(async (writeLock) => {
      if (context.ruleBook.current(register).rules.version >= rules.version) return; // another notary has already put the rules in force
      const recalledNumbers = isLeaving ? [] : await resolveSubmitted(writeLock, register);
      await putInForce(writeLock, proposal, recalledNumbers);
    });
  }
}

/**
 * Waits for steps in flight before the ledger gets the new rules. If more than the office holders changes
 * (`Rules.terms`), those steps would otherwise have to be redone.
 */
async function awaitStepsInFlight(
  context: RegisterContext,
  register: string,
  nextRules: Rules,
  signal: AbortSignal,
): Promise<void> {
  const { rules } = context.ruleBook.current(register);
  if (nextRules.terms === rules.terms || !context.ledgers.isBusy(register)) return;
  try {
    await context.ledgers.ledgerOf(register)?.follow(rules);
  } catch (error) {
    if (isAttestryError(error) && error.data["reason"] === "other-rules") return;
    throw error;
  }
  await waitFor(async () => !context.ledgers.isBusy(register) || signal.aborted, maxRetryDelayMs, 50);
}

/**
 * The next rules to bring into force: the version that the office holders agreed on, or else one that the notary
 * proposes itself because its key, its address or the log's key on the ledger has changed.
 */
async function findNextProposal(context: RegisterContext, register: string): Promise<StoredProposal | undefined> {
  const ledger = context.ledgers.ledgerOf(register);
  const agreedProposal = await findAgreedProposal(context, register);
  if (agreedProposal !== undefined || ledger === undefined) return agreedProposal;
  const { rules, text } = context.ruleBook.current(register);
  if (rules.ledger === undefined) return undefined; // the register has left its ledger
  let renewalText = context.ruleBook.buildRenewalText(register);
  try {
    if (renewalText === undefined) await ledger.follow(rules);
  } catch (error) {
    if (!isAttestryError(error) || error.data["reason"] !== "other-rules") throw error;
    renewalText = newVersion(text, Math.max(rules.version, Number(error.data["version"] ?? 0)) + 1, {});
  }
  if (renewalText === undefined) return undefined;
  await context.transact((writeLock) => proposeRenewal(writeLock, register, renewalText));
  return findAgreedProposal(context, register);
}
