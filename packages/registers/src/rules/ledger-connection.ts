/** Puts registers on a ledger. Each register gets a contract, which its rule file names from then on. */

import { AttestryError } from "@attestry/core";
import { needsOfficers } from "@attestry/core/internal/proposal";
import { appoint, isSameAddress, type LedgerAddress, parseRules, type RegisterParty } from "@attestry/core/register";
import { backOff, pause } from "@attestry/core/retry";
import type { RegisterHost } from "@attestry/notary/internal/anchoring";
import type { Logger } from "pino";
import { reevaluatePending } from "../applications/advance-application.ts";
import type { RegisterContext, WriteLock } from "../store/state/register-context.ts";
import { catchUpWithLedger } from "./ledger-catch-up.ts";
import { awaitsLedgerConsent } from "./ledger-consent.ts";
import { proposeMove, proposeNoLedger } from "./ledger-departure.ts";
import { belongsOffLedger } from "./ledger-obstacles.ts";
import { proposeRules } from "./rule-proposals.ts";

export interface LedgerConnectionDeps {
  readonly context: RegisterContext;
  /** The log's own key. */
  readonly logParty: RegisterParty;
  readonly logger: Logger;
}

const maxRetryDelayMs = 60_000;
/** How often the rules in memory are looked at, while the officers decide. */
const consentPollMs = 500;

/**
 * Puts the named registers on the ledger, and connects those already on it. Retries in the background until it
 * succeeds; steps wait meanwhile.
 * @param host undefined if the notary has no ledger
 */
export function connectLedger(
  deps: LedgerConnectionDeps,
  requestedRegisters: readonly string[],
  host: Promise<RegisterHost> | undefined,
): void {
  const { context, logger } = deps;
  const registersOnLedger = context.ruleBook.registers.filter(
    (name) => context.ruleBook.history(name).at(-1)?.rules.ledger !== undefined,
  );
  const mustStayOff = (register: string): boolean => belongsOffLedger(context.ruleBook, register);
  for (const register of registersOnLedger.filter(mustStayOff))
    proposeNoLedger(context, register).catch((error: unknown) => {
      logger.error({ err: error, register }, "taking the register off its ledger cannot be proposed");
    });
  for (const register of new Set([...requestedRegisters.filter((name) => !mustStayOff(name)), ...registersOnLedger])) {
    if (host === undefined)
      logger.error({ register }, "the register is on a ledger, and the notary was started without one");
    else void connectWithRetries(deps, register, host);
  }
}

async function connectWithRetries(
  deps: LedgerConnectionDeps,
  register: string,
  host: Promise<RegisterHost>,
): Promise<void> {
  const { context, logParty, logger } = deps;
  for (let failures = 1; ; failures++) {
    try {
      const { openRegister } = await host;
      await awaitOfficers(context, register);
      const { entryIndex, rules } = context.ruleBook.current(register);
      const currentAddress = rules.ledger;
      const ledger = await openRegister(await listKnownContracts(context, register), logParty);
      const isItsContract = isSameAddress(context.ruleBook.current(register).rules.ledger, ledger.address);
      if (!isItsContract && belongsOffLedger(context.ruleBook, register)) return;
      if (awaitsLedgerConsent(context.ruleBook.current(register).rules)) {
        await askOfficers(deps, register, ledger.address);
        continue; // they may have approved another notary's contract
      }
      // The officers may have approved a contract while this one was being opened.
      if (currentAddress === undefined && context.ruleBook.history(register).at(-1)?.rules.ledger !== undefined)
        continue;
      if (entryIndex === undefined || !isSameAddress(currentAddress, ledger.address))
        await moveToContract(context, register, ledger.address);
      await context.transact((writeLock) => dropProposedMoves(writeLock, register, ledger.address));
      context.ledgers.setLedger(register, ledger);
      // Catching up can fail, because a node may have dropped old transactions. It is safe to continue, since each
      // record is also compared with the ledger when it is used.
      await catchUpWithLedger(context, register, ledger, logger).catch((error: unknown) => {
        logger.error({ err: error, register }, "the newest steps on the register's ledger cannot be read");
      });
      await context.transact((writeLock) => reevaluatePending(writeLock, register)); // resumes steps that were submitted when the notary stopped
      await context.renewRules(register);
      return;
    } catch (error) {
      logger.error({ err: error, register }, "the register's ledger cannot be used yet");
      await pause(backOff(failures, 1000, maxRetryDelayMs), { ref: false });
    }
  }
}

/** Only a proposal remembers a contract across restarts, so none is deployed before there are officers to propose it to. */
async function awaitOfficers({ ruleBook }: RegisterContext, register: string): Promise<void> {
  for (; ; await pause(consentPollMs, { ref: false })) {
    const { rules } = ruleBook.current(register);
    if (!awaitsLedgerConsent(rules) || needsOfficers(rules)) return;
  }
}

/**
 * Proposes the contract, and resolves once the rules name one. The register works without a ledger meanwhile. Any other
 * change of the rules drops the proposal, so it is made again for each version.
 */
async function askOfficers(
  { context, logger }: LedgerConnectionDeps,
  register: string,
  address: LedgerAddress,
): Promise<void> {
  for (let askedVersion: number | undefined; ; await pause(consentPollMs, { ref: false })) {
    const { rules, text } = context.ruleBook.current(register);
    if (rules.ledger !== undefined) return;
    if (rules.version === askedVersion || !needsOfficers(rules)) continue;
    await proposeRules(context, register, appoint(text, {}, undefined, address), async () => {
      // This runs under the write lock. A text from before another change would propose to undo that change.
      if (context.ruleBook.current(register).text !== text)
        throw new AttestryError("CONFLICT_EXISTS", "The rules have just changed.");
      logger.warn({ register }, "the register goes onto the ledger once its officers approve");
    });
    askedVersion = rules.version;
  }
}

/**
 * @throws POLICY_LEDGER until the office holders approve the register's move to another ledger; UNAVAILABLE_LEDGER when
 * another notary deployed a contract at the same time, which then takes precedence
 */
async function moveToContract(context: RegisterContext, register: string, address: LedgerAddress): Promise<void> {
  context.ruleBook.setLedger(register, address);
  const { entryIndex, rules } = context.ruleBook.current(register);
  if (entryIndex === undefined || rules.ledger === undefined) {
    await context.transact((writeLock) => writeLock.beginRegister(register)); // from then on every notary knows the contract
    const { ledger = address } = context.ruleBook.current(register).rules;
    if (isSameAddress(ledger, address)) return;
    context.ruleBook.setLedger(register, ledger);
    throw new AttestryError("UNAVAILABLE_LEDGER", "Another notary has just put the register on the ledger.");
  }
  await proposeMove(context, register);
  if (isSameAddress(context.ruleBook.current(register).rules.ledger, address)) return;
  const message = `The contract of the register "${register}" is not on this ledger. Start the server with the ledger that has it. If the contract is lost or outdated, the office holders must approve a new one: attestry register rules ${register}`;
  throw new AttestryError("POLICY_LEDGER", message, { data: { reason: "contract-unapproved" } });
}

/** The contract that the rules name comes first. It is followed by those that were deployed earlier and await approval. */
async function listKnownContracts({ reader, ruleBook }: RegisterContext, register: string): Promise<LedgerAddress[]> {
  const { rules } = ruleBook.current(register);
  if (rules.ledger === undefined && !awaitsLedgerConsent(rules)) return [];
  const proposedRules = (await reader.listProposals(register)).map(({ text }) => parseRules(text));
  return [rules, ...proposedRules].flatMap(({ ledger }) => ledger ?? []);
}

/** A start on the wrong ledger proposes a move. Officers who approved it later would abandon a contract that works. */
async function dropProposedMoves(writeLock: WriteLock, register: string, address: LedgerAddress): Promise<void> {
  const proposals = await writeLock.reader.listProposals(register);
  const keptProposals = proposals.filter(({ text }) => isSameAddress(parseRules(text).ledger ?? address, address));
  if (keptProposals.length < proposals.length) await writeLock.dropProposals(register, keptProposals);
}
