/** Adds a signature to an application, which is registered with the last one. */

import { AttestryError, sha256 } from "@attestry/core";
import {
  type Approval,
  checkApprovals,
  partyOf,
  type RegisterParty,
  type Rules,
  readApproval,
  type WrittenApproval,
} from "@attestry/core/register";
import { withTimeout } from "@attestry/platform/internal/system";
import { placeholderStepHash } from "../records/audience/placeholder-step.ts";
import { checkNoLedgerMismatch } from "../records/ledger-check.ts";
import { isDecided, type RegisterApplication, stepHashOf } from "../store/state/application-state.ts";
import type { RegisterContext, WriteLock } from "../store/state/register-context.ts";
import {
  type ApplicationOutcome,
  advanceInIsolation,
  completesRedo,
  reevaluatePending,
  reevaluateWaiting,
} from "./advance-application.ts";
import { requireApplication, requireUndecided } from "./application-actions.ts";
import { decideTogether, valuesOf } from "./decide-together.ts";
import { withAnswer } from "./questions.ts";
import { checkNotRemoved } from "./removed-signers.ts";
import { evictUnlisted, withSignature } from "./stranger-applications.ts";

/** How long the last signer waits for the ledger; after that the application is reported as in progress. */
const ledgerTimeoutMs = 3000;
/** How long the last signer of a set waits while its other corrections are registered. The work then goes on. */
const setTimeoutMs = 10_000;

interface NewApproval {
  readonly register: string;
  readonly number: number;
  readonly approval: WrittenApproval;
  readonly answer?: string | undefined;
}

/** An application as it was when the new signature was checked. */
interface CheckedApproval extends RegisterApplication {
  readonly party: RegisterParty;
  readonly writtenApproval: WrittenApproval;
  readonly answer: string | undefined;
}

type Results = PromiseSettledResult<ApplicationOutcome>[];

type AddApproval = (checked: CheckedApproval) => Promise<ApplicationOutcome>;

/**
 * @param add from `approveTogether`; by default, the approval has a transaction of its own
 * @throws VERIFY_SIGNATURE, MALFORMED_KEY, POLICY_QUESTION, NOT_FOUND, CONFLICT_EXISTS when it is already decided
 */
export async function approveApplication(
  context: RegisterContext,
  { register, number, approval: writtenApproval, answer }: NewApproval,
  add: AddApproval = async (checked) => outcomeAt(await addApprovals(context, [checked]), 0),
): Promise<ApplicationOutcome> {
  const application = await requireUndecided(context, register, number);
  const { step, bytes } = application;
  const { rules } = context.ruleBook.current(register);
  const approval = readApproval(writtenApproval);
  await checkApproval(application, approval, rules);
  if (
    step.ledger !== undefined &&
    context.ledgers.ledgerOf(register)?.canCheck(rules, sha256(bytes), approval) === false
  )
    throw new AttestryError(
      "POLICY_LEDGER",
      "The register's ledger cannot check that signature. Sign with a P-256 key (ES256), or with a passkey of another browser.",
      { data: { reason: "signature" } },
    );
  await checkNoLedgerMismatch(context, step);
  await evictUnlisted(context);

  const outcome = await add({ ...application, party: partyOf(approval.key), writtenApproval, answer });
  if (outcome.application.state === "submitted") {
    await context.ledgers.idle(ledgerTimeoutMs);
    return { application: await requireApplication(context, register, number) };
  }
  if (isDecided(outcome.application)) await reevaluateWaiting(context, step);
  return outcome;
}

/** Waits until each approval is checked or has failed, and then adds them in one transaction, in the given order. */
export function approveTogether<Item, Result>(
  context: RegisterContext,
  items: readonly Item[],
  approve: (item: Item, add: AddApproval) => Promise<Result>,
): Promise<PromiseSettledResult<Result>[]> {
  const checks = items.map((item) => ({ item, ...Promise.withResolvers<CheckedApproval | undefined>() }));
  const allChecked = Promise.all(checks.map(({ promise }) => promise));
  let added: Promise<Results> | undefined;

  return Promise.allSettled(
    checks.map(({ item, resolve }) =>
      approve(item, async (checked) => {
        resolve(checked);
        const approvals = (await allChecked).filter((approval) => approval !== undefined);
        added ??= addApprovals(context, approvals);
        return outcomeAt(await added, approvals.indexOf(checked));
      }).finally(() => resolve(undefined)),
    ),
  );
}

function outcomeAt(results: Results, index: number): ApplicationOutcome {
  return valuesOf(results.slice(index, index + 1))[0] as ApplicationOutcome;
}

async function addApprovals(context: RegisterContext, approvals: readonly CheckedApproval[]): Promise<Results> {
  const added = Promise.withResolvers<Results>();
  const change = async (tx: WriteLock): Promise<Results> => {
    const results = await decideTogether(tx, approvals, (approval) => addApproval(tx, approval));
    added.resolve(results);
    await registerRestOfSet(tx, results);
    return results;
  };

  const finished = context.transact(change, approvals.length === 1 ? approvals[0]?.step : undefined);
  await Promise.race([added.promise, finished]);
  return withTimeout(setTimeoutMs, finished, () => added.promise);
}

async function addApproval(tx: WriteLock, checked: CheckedApproval): Promise<ApplicationOutcome> {
  const { register, number, step, party, writtenApproval, answer } = checked;
  await checkNotRemoved(tx, step, party);
  const current = await requireUndecided(tx, register, number);
  if (stepHashOf(current) !== stepHashOf(checked)) throw outdatedSignatureError(number, party);

  const application = await withAnswer(tx, current, party, answer);
  return advanceInIsolation(tx, await withSignature(tx, application, writtenApproval));
}

/** The other corrections of an import have waited for the last approval. */
async function registerRestOfSet(tx: WriteLock, results: Results): Promise<void> {
  for (const result of results)
    if (result.status === "fulfilled" && (await completesRedo(tx, result.value.application)))
      return reevaluatePending(tx, result.value.application.register);
}

/**
 * Checks the approval's signature. A client without a pass gets only the placeholder for a stranger's step, and may
 * sign that by mistake. The error then tells the user what to do.
 */
async function checkApproval(
  application: RegisterApplication,
  approval: Approval,
  { page: passkeyOrigin }: Rules,
): Promise<void> {
  await checkApprovals(stepHashOf(application), [approval], passkeyOrigin, "background").catch(
    async (error: unknown) => {
      const wasOvertaken = application.notes?.some(({ kind }) => kind === "overtaken") === true;
      await checkApprovals(placeholderStepHash(application.step), [approval], passkeyOrigin).catch(() =>
        Promise.reject(wasOvertaken ? outdatedSignatureError(application.number, partyOf(approval.key)) : error),
      );
      const message = `That signature is of the stand-in that the public gets for application ${application.number}. Read the application with your key's pass, and sign again. "attestry register approve" does that.`;
      throw new AttestryError("VERIFY_SIGNATURE", message, { data: { party: partyOf(approval.key) } });
    },
  );
}

function outdatedSignatureError(number: number, party: RegisterParty): AttestryError {
  const message = `That signature is not for application ${number} as it is now. Read the application again, and approve it if you still agree.`;
  return new AttestryError("VERIFY_SIGNATURE", message, { data: { party } });
}
