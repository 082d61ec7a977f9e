/**
 * After a restore, a register's ledger may have steps that the copy lacks. The ledger has each step with its approvals,
 * so they are checked and registered again. The ledger has no names or values, no imports and no rule files.
 */

import { isAttestryError } from "@attestry/core";
import { isInRange } from "@attestry/core/internal/register";
import {
  checkApprovals,
  decide,
  headOf,
  ledgerRecord,
  parseStep,
  readApproval,
  recordsOf,
  writeApproval,
} from "@attestry/core/register";
import type { AcceptedStep, RegisterLedger } from "@attestry/ledger";
import type { Logger } from "pino";
import { advanceApplication } from "../applications/advance-application.ts";
import { toApprovalInput } from "../applications/approvals.ts";
import { createEvaluator } from "../applications/evaluator.ts";
import { isSameRequest } from "../applications/overtaken.ts";
import { clearLedgerMismatch, reportLedgerMismatch } from "../records/ledger-check.ts";
import { createApplication, type RegisterApplication, stepHashOf } from "../store/state/application-state.ts";
import type { ReadContext, RegisterContext, WriteLock } from "../store/state/register-context.ts";

/**
 * Registers the ledger's newest steps that the register lacks, and reports each record whose step cannot be registered.
 * @throws UNAVAILABLE_LEDGER
 */
export async function catchUpWithLedger(
  context: RegisterContext,
  register: string,
  ledger: RegisterLedger,
  logger: Logger,
): Promise<void> {
  const missingApplications = await findMissingApplications(context, register, ledger);
  const lastNumber = await context.reader.lastApplicationNumber(register);
  for (const ledgerApplication of missingApplications) {
    const obstacle = await context
      .transact((writeLock) => recoverStep(writeLock, ledger, ledgerApplication, lastNumber))
      .catch((error: unknown) => (isAttestryError(error) ? error.message : Promise.reject(error)));
    const logFields = { register, application: ledgerApplication.number, record: ledgerApplication.record };
    if (obstacle === undefined) logger.warn(logFields, "the register has caught up with a step on its ledger");
    else logger.error({ ...logFields, obstacle }, "the register cannot catch up with a step on its ledger");
    const updateMismatch = obstacle === undefined ? clearLedgerMismatch : reportLedgerMismatch;
    for (const number of recordsOf(ledgerApplication.step)) updateMismatch(context, { register, number });
  }
}

/**
 * The ledger's steps that the register lacks, oldest first. The search ends at the newest block whose steps are all in
 * the register.
 */
async function findMissingApplications(
  context: ReadContext,
  register: string,
  ledger: RegisterLedger,
): Promise<RegisterApplication[]> {
  const blocks: RegisterApplication[][] = [];
  for await (const steps of ledger.readBack(context.ruleBook.current(register).rules)) {
    const missingApplications: RegisterApplication[] = [];
    for (const ledgerApplication of steps.map(toApplication)) {
      const localApplication = await context.reader.readApplication(register, ledgerApplication.number);
      if (localApplication?.state !== "registered" || stepHashOf(localApplication) !== stepHashOf(ledgerApplication))
        missingApplications.push(ledgerApplication);
    }
    if (missingApplications.length === 0) break;
    blocks.push(missingApplications);
  }
  return blocks.reverse().flat();
}

function toApplication({ step, approvals }: AcceptedStep): RegisterApplication {
  return { ...createApplication(parseStep(step), step), approvals: approvals.map(writeApproval) };
}

/**
 * Nothing is written unless the rules allow the step, and it leads to the version that the ledger has.
 * @param lastNumber The highest application number before catching up; an import may have used any number up to it,
 *   but for those in a gap.
 * @returns why the step cannot be registered
 * @throws VERIFY_SIGNATURE
 */
async function recoverStep(
  writeLock: WriteLock,
  ledger: RegisterLedger,
  ledgerApplication: RegisterApplication,
  lastNumber: number,
): Promise<string | undefined> {
  const { register, number, step, bytes, approvals } = ledgerApplication;
  const localApplication = await writeLock.reader.readApplication(register, number);
  const isSkipped = (await writeLock.gaps.list(register)).some(({ applications }) => isInRange(applications, number));
  if (localApplication === undefined ? number <= lastNumber && !isSkipped : !isSameRequest(localApplication.step, step))
    return "Its number is used here.";
  if (localApplication?.state === "refused") return "Its application was refused here.";

  // The ledger may have the step as it was rewritten after the backup.
  const isSameStep = localApplication !== undefined && stepHashOf(localApplication) === stepHashOf(ledgerApplication);
  if (localApplication?.state === "registered") return isSameStep ? undefined : "Its number is used here.";
  if (localApplication?.state === "submitted" && isSameStep) {
    await advanceApplication(writeLock, localApplication);
    return undefined;
  }

  const { rules } = writeLock.ruleBook.current(register);
  await checkApprovals(stepHashOf(ledgerApplication), approvals.map(readApproval), rules.page);
  const decision = decide(
    await createEvaluator(writeLock, rules).buildDecisionInput(step, toApprovalInput(ledgerApplication), true),
  );
  if (decision.decision !== "register") return decision.message;
  const nextRecord = ledgerRecord(rules, decision.record);
  if ((await ledger.read(nextRecord.name, nextRecord.version))?.head !== headOf(nextRecord))
    return "It leads to another record here.";
  const status = { state: "submitted", code: "ALLOWED", message: "The ledger has taken the step." } as const;
  await advanceApplication(
    writeLock,
    await writeLock.putApplication({ ...(localApplication ?? ledgerApplication), step, bytes, approvals }, status),
  );
  return undefined;
}
