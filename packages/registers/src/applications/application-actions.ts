/**
 * Applications: requests for a step. An application is numbered on arrival, collects the signatures that the rules
 * require, and is registered with the last one. Signers need no account: the signature identifies them.
 */

import { AttestryError, decodeBase64Url } from "@attestry/core";
import type { RegisterValue } from "@attestry/core/client";
import { isCorrectionName } from "@attestry/core/internal/register";
import {
  encodeStep,
  fieldDigest,
  type Hash,
  hashesIn,
  parcelsIn,
  parseStep,
  recordsOf,
  type Step,
} from "@attestry/core/register";
import { toIsoTime } from "@attestry/platform/internal/system";
import { findFieldFault, findStorageFault, newNumbersOf } from "../fields/field-faults.ts";
import type { Viewer } from "../model/viewer.ts";
import { readRecordsForAccessCheck } from "../records/audience/hide-damage.ts";
import { anonymousViewer, withParties } from "../records/audience/viewer.ts";
import { mayCheckAgainstRecords, seesAllRecords } from "../records/audience/viewer-grants.ts";
import { checkNoLedgerMismatch } from "../records/ledger-check.ts";
import { checkNoLostNumber } from "../records/lost-numbers.ts";
import type { EncryptedSecret } from "../store/register-store.ts";
import {
  createApplication,
  isDecided,
  type ReasonCode,
  type RegisterApplication,
  transition,
  unsignedTtlSeconds,
} from "../store/state/application-state.ts";
import {
  applicationNotFoundError,
  type ReadContext,
  type RegisterContext,
  type WriteLock,
} from "../store/state/register-context.ts";
import { addCommitment } from "./add-commitment.ts";
import {
  type ApplicationOutcome,
  advanceApplication,
  approveAsNotary,
  reevaluateAfter,
} from "./advance-application.ts";
import { assignNumbers } from "./assign-numbers.ts";
import { checkDates } from "./compare-dates.ts";
import { checkFreezable } from "./court-steps.ts";
import { createEvaluator, isUnsigned } from "./evaluator.ts";
import { evictUnlisted } from "./stranger-applications.ts";

/**
 * Accepts and numbers an application; the applicant signs the returned step.
 * @param draft a step from `encodeStep`; its number and time of arrival (`at`) are filled in here
 * @param values the values whose hashes are in the step; they are stored encrypted
 * @param clientIp the IP address that the application came from
 * @param shouldAssignNumbers whether to number each record that the draft calls `new`; if not, `new` is taken literally
 * @throws MALFORMED_STEP, NOT_FOUND for an unknown register, or an unknown record in a court order
 */
export async function lodgeApplication(
  context: RegisterContext,
  register: string,
  draft: Uint8Array,
  values: readonly RegisterValue[],
  viewer: Viewer,
  clientIp?: string,
  shouldAssignNumbers = false,
): Promise<ApplicationOutcome> {
  const step = parseStep(draft);
  if (step.register !== register)
    throw new AttestryError("MALFORMED_STEP", `The change is for the register "${step.register}".`);
  checkNotCorrection(step);
  await checkFreezable(context, step);
  await checkNoLedgerMismatch(context, step);
  await checkNoLostNumber(context, step);
  await evictUnlisted(context);
  if (!context.ruleBook.isInitialized(register)) await context.transact((tx) => tx.beginRegister(register));
  return context.transact((tx) => receiveApplication(tx, step, values, viewer, clientIp, shouldAssignNumbers), step);
}

/** A correction's rule allows any change, so only the notary writes one, from the record's history. @throws MALFORMED_STEP */
export function checkNotCorrection({ name }: Step): void {
  if (!isCorrectionName(name)) return;
  const message =
    'To correct a mistake, choose "Correct a mistake" in the history of the record, or run "attestry register correct".';
  throw new AttestryError("MALFORMED_STEP", message);
}

/**
 * The notary applies for a step and signs it, on behalf of the court that ordered it, or of a clerk at the counter.
 * @param prepare is called once the application has its number, and may add notes
 */
export async function applyAsNotary(
  tx: WriteLock,
  draft: Step,
  values: readonly RegisterValue[],
  prepare = async (application: RegisterApplication): Promise<RegisterApplication> => application,
): Promise<ApplicationOutcome> {
  const received = await receiveApplication(tx, { ...draft, applicant: tx.notaryParty }, values, notaryAsSender(tx));
  return isDecided(received.application) ? received : signAsNotary(tx, await prepare(received.application));
}

export function notaryAsSender({ notaryParty }: ReadContext): Viewer {
  return withParties(anonymousViewer, [notaryParty]);
}

export async function signAsNotary(tx: WriteLock, application: RegisterApplication): Promise<ApplicationOutcome> {
  return advanceApplication(tx, { ...application, approvals: [await approveAsNotary(tx, application)] });
}

/** Numbers and stores a new application. One that could never be registered is refused at once, and is not stored. */
async function receiveApplication(
  tx: WriteLock,
  draft: Step,
  values: readonly RegisterValue[],
  sender: Viewer,
  clientIp?: string,
  shouldAssignNumbers = false,
): Promise<ApplicationOutcome> {
  const { secrets, toApplication } = await examineDraft(tx, draft, values, sender, shouldAssignNumbers);
  return tx.withNextNumber(draft.register, async (number) => {
    const outcome = await toApplication(number);
    const { application } = outcome;
    if (isDecided(application)) return outcome;

    // Expired applications are deleted only after the number was assigned, so that their numbers are not reused.
    await tx.dropUnsigned(tx.now() - tx.unconfirmedSeconds() - unsignedTtlSeconds);
    tx.strangerQuota.countStored(
      application,
      application.bytes.length + Buffer.byteLength(JSON.stringify(values)),
      clientIp,
    );
    return { ...outcome, application: await tx.putApplication(application, application, secrets) };
  });
}

interface ExaminedDraft {
  readonly secrets: readonly EncryptedSecret[];
  /** The application with that number, received or refused. */
  toApplication(number: number): Promise<ApplicationOutcome>;
}

/** Stores nothing. If the sender may not see the record, the result does not depend on the record's state. */
export async function examineDraft(
  tx: WriteLock,
  draft: Step,
  values: readonly RegisterValue[],
  sender: Viewer,
  shouldAssignNumbers = false,
): Promise<ExaminedDraft> {
  const { rules } = tx.ruleBook.current(draft.register);
  const fault =
    findStorageFault(newNumbersOf(draft), values, parcelsIn(draft.change)) ??
    // A correction restores values as they were, and has checked the new ones.
    (isCorrectionName(draft.name) ? undefined : findFieldFault(rules, draft, values, tx.now(), tx.timeZone));
  if (fault !== undefined) throw new AttestryError("MALFORMED_STEP", `The application is refused: ${fault}.`);
  const secrets = await encryptValues(tx, draft, values);
  const suppliedValues = new Map(
    values.map(({ salt, field, value }) => [fieldDigest(decodeBase64Url(salt), field, value), value]),
  );
  await checkDates(tx, rules, {
    step: draft,
    suppliedValues,
    isRecordHidden: !sender.parties.includes(tx.notaryParty),
    isFromOfficial: seesAllRecords(rules, sender),
  });
  const evaluator = createEvaluator(tx, rules);
  const accessRecords = await readRecordsForAccessCheck(tx, rules, draft);
  const canSeeRecords = mayCheckAgainstRecords(rules, sender, draft, accessRecords);
  if (canSeeRecords) await evaluator.prefetch(recordsOf(draft));

  async function toApplication(number: number): Promise<ApplicationOutcome> {
    const datedStep = { ...draft, at: { number, time: tx.now() } };
    const numberedStep = shouldAssignNumbers
      ? await assignNumbers(tx, rules, datedStep, !seesAllRecords(rules, sender))
      : datedStep;
    const { step, ...commitment } = await addCommitment(tx, evaluator, { rules, step: numberedStep, canSeeRecords });
    const application = createApplication(step, encodeStep(step));
    const decision = await (canSeeRecords ? evaluator.decide(step, []) : evaluator.evaluate(step, { approvals: [] }));
    if (decision.decision === "refuse" && !isUnsigned(decision)) {
      const { reason: code, message } = decision;
      return { application: transition(application, { state: "refused", code, message }), decision };
    }
    return { application, ...commitment };
  }
  return { secrets, toApplication };
}

/**
 * Encrypts the values. One whose hash is not in the step is refused with MALFORMED_STEP, since nobody would sign it.
 */
async function encryptValues(
  context: ReadContext,
  step: Step,
  values: readonly RegisterValue[],
): Promise<EncryptedSecret[]> {
  if (values.length === 0) return [];
  const secrets = await context.loadSecrets();
  const stepHashes = hashesIn(step.change);
  const encrypted = values.map(({ salt, field, value }): [Hash, EncryptedSecret] => {
    const { digest, secret } = secrets.encryptOpening({ salt: decodeBase64Url(salt), field, value });
    if (stepHashes.has(digest)) return [digest, secret];
    throw new AttestryError("MALFORMED_STEP", `The change has no hash of the value supplied for "${field}".`);
  });
  return [...new Map(encrypted).values()]; // without duplicates
}

/** An officer refuses the application, with a reason. @throws NOT_FOUND, CONFLICT_EXISTS when it is already decided */
export function refuseApplication(
  context: RegisterContext,
  register: string,
  number: number,
  reason: string,
  logAction: () => Promise<void>,
): Promise<ApplicationOutcome> {
  return context.transact(async (tx) => {
    const application = await requireUndecided(tx, register, number);
    checkNotSubmitted(tx, application);
    await logAction();
    return endApplication(tx, application, "REFUSED_BY_OFFICER", reason);
  });
}

/**
 * An application cannot be ended while the ledger may have its step, or may still accept it.
 * @throws CONFLICT_EXISTS
 */
function checkNotSubmitted(context: ReadContext, { register, number, state }: RegisterApplication): void {
  const { ledgers, now, unconfirmedSeconds } = context;
  if (state !== "submitted") return;
  const expiresAt = ledgers.earliestEndTime(register, number);
  if (expiresAt !== undefined && now() - unconfirmedSeconds() >= expiresAt) return;
  const message =
    expiresAt === undefined
      ? `Application ${number} is being sent to the register's ledger, and cannot be withdrawn. Apply for a change that undoes it.`
      : `The ledger refuses application ${number} now, but could still accept it until ${toIsoTime(expiresAt)}. Try again after that.`;
  throw new AttestryError("CONFLICT_EXISTS", message);
}

/** Ends the application. @throws CONFLICT_EXISTS while it is being sent to a ledger */
export async function endApplication(
  tx: WriteLock,
  application: RegisterApplication,
  code: ReasonCode,
  message: string,
): Promise<ApplicationOutcome> {
  checkNotSubmitted(tx, application);
  const refused = await tx.putApplication(application, { state: "refused", code, message });
  await reevaluateAfter(tx, application.step);
  return { application: refused };
}

/** @throws NOT_FOUND */
export async function requireApplication(
  { reader }: ReadContext,
  register: string,
  number: number,
): Promise<RegisterApplication> {
  const application = await reader.readApplication(register, number);
  if (application === undefined) throw applicationNotFoundError(register, number);
  return application;
}

/** @throws NOT_FOUND, CONFLICT_EXISTS when it is already decided */
export async function requireUndecided(
  context: ReadContext,
  register: string,
  number: number,
): Promise<RegisterApplication> {
  const application = await requireApplication(context, register, number);
  if (!isDecided(application)) return application;
  throw new AttestryError("CONFLICT_EXISTS", `Application ${number} was already decided. It was ${application.state}.`);
}
