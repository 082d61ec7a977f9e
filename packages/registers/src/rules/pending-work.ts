/**
 * Keeps a change of settings from ending pending applications by accident. Approvals are signed for a register's terms
 * (`Rules.terms`), which include its passkey origin and its ledger. Verifiers accept a step only under the terms that
 * it names, so starting with another origin or ledger would invalidate all pending work.
 */
import { AttestryError } from "@attestry/core";
import type { ReadContext } from "../store/state/register-context.ts";
import { awaitsLedgerConsent } from "./ledger-consent.ts";
import { listProposals } from "./list-proposals.ts";

export interface StartSettings {
  /** The origin of the notary's public address, if it has one. */
  readonly passkeyOrigin: string | undefined;
  /** Registers that are configured to use a ledger. */
  readonly ledgerRegisters: readonly string[];
}

/** The most applications that a message lists. */
const maxListedApplications = 20;
const endPendingFlag = "--end-pending-applications";

/** @throws USAGE_PENDING if the settings would end pending applications or rule changes */
export async function checkSettings(
  context: ReadContext,
  { passkeyOrigin, ledgerRegisters }: StartSettings,
): Promise<void> {
  if (passkeyOrigin === undefined && ledgerRegisters.length === 0) return;
  const problems: string[] = [];
  for (const register of context.ruleBook.registers) {
    const { rules } = context.ruleBook.current(register);
    const isNewOrigin = passkeyOrigin !== undefined && passkeyOrigin !== rules.page;
    const isNewLedger = rules.ledger === undefined && ledgerRegisters.includes(register) && !awaitsLedgerConsent(rules);
    const pendingWork = isNewOrigin || isNewLedger ? await describePending(context, register) : undefined;
    if (pendingWork === undefined) continue;
    const previousOption = rules.page === undefined ? "without --public-url" : `with --public-url ${rules.page}`;
    if (isNewOrigin)
      problems.push(
        `The address ${passkeyOrigin} would end ${pendingWork}. Start ${previousOption} until that is decided.`,
      );
    else
      problems.push(
        `A ledger would end ${pendingWork}. Leave the register out of --ledger-registers until that is decided.`,
      );
  }
  if (problems.length === 0) return;
  const message = `Nothing was changed. ${problems.join(" ")} Or add ${endPendingFlag}: signatures and priority are then lost for good.`;
  throw new AttestryError("USAGE_PENDING", message);
}

/**
 * Handles a change of port. A port changes more often than a public address, so the notary starts on any port.
 * Registers with pending work keep their passkey origin until a later start.
 * @returns a warning for each such register
 */
export async function deferOriginChanges(context: ReadContext, passkeyOrigin: string): Promise<string[]> {
  const warnings: string[] = [];
  for (const register of context.ruleBook.registers) {
    if (context.ruleBook.history(register).at(-1)?.rules.page === passkeyOrigin) continue;
    const pendingWork = await describePending(context, register).catch(
      () => `what may be pending in the register "${register}"`, // harmless: optional
    );
    if (pendingWork === undefined) continue;
    const { rules } = context.ruleBook.current(register);
    context.ruleBook.freezePasskeyOrigin(register);
    const passkeys = rules.page === undefined ? "no passkeys" : `passkeys only at ${rules.page}`;
    warnings.push(
      `Moving passkeys to ${passkeyOrigin} would end ${pendingWork}. So it takes keys here, and ${passkeys}. Start again once that is decided, or with ${endPendingFlag}.`,
    );
  }
  return warnings;
}

/** Undefined if nothing is pending. */
async function describePending(context: ReadContext, register: string): Promise<string | undefined> {
  const { knownItems: indexedApplications } = await context.reader.findWaiting(register);
  // An application that the index hides would lose its signatures. A damaged one cannot be registered anyway.
  const applications =
    indexedApplications.length > 0
      ? indexedApplications
      : (await context.reader.findWaiting(register, true)).knownItems;
  const proposals = (await listProposals(context, register)).filter(
    ({ approvedBy, missing }) => approvedBy.length > 0 && missing.every(({ as }) => as !== "ledger"),
  );
  const descriptions = [
    ...applications.slice(0, maxListedApplications).map(({ number }) => `application ${number}`),
    ...(applications.length > maxListedApplications
      ? [`${applications.length - maxListedApplications} more applications`]
      : []),
    ...proposals.map(({ id }) => `rule change ${id.slice(0, 8)}`),
  ];
  if (descriptions.length === 0) return undefined;
  return `what is pending in the register "${register}" (${descriptions.join(", ")})`;
}
