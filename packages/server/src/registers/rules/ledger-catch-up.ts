/**
 * After a restore, a register's ledger may have steps that the copy lacks. The ledger has each step with its approvals,
 * so they are checked and registered again. The ledger has no names or values, no imports and no rule files.
 */
import { isAttestryError } from "@attestry/core";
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
import type { RegisterLedger, TakenStep } from "@attestry/ledger";
import type { Logger } from "pino";
import { advance } from "../applications/advance.ts";
import { signedBy } from "../applications/approvals.ts";
import { createEvaluator } from "../applications/evaluator.ts";
import { clearLedgerMismatch, reportLedgerMismatch } from "../records/ledger-check.ts";
import { type Application, createApplication, hashOf } from "../state/application.ts";
import type { ReadContext, RegisterContext, Transaction } from "../state/context.ts";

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
  const lacking = await findLacking(context, register, ledger);
  const lastNumber = await context.reader.lastNumber(register);
  for (const taken of lacking) {
    const obstacle = await context
      .transact((tx) => recover(tx, ledger, taken, lastNumber))
      .catch((error: unknown) => (isAttestryError(error) ? error.message : Promise.reject(error)));
    const about = { register, application: taken.number, record: taken.record };
    if (obstacle === undefined) logger.warn(about, "the register has caught up with a step on its ledger");
    else logger.error({ ...about, obstacle }, "the register cannot catch up with a step on its ledger");
    const note = obstacle === undefined ? clearLedgerMismatch : reportLedgerMismatch;
    for (const number of recordsOf(taken.step)) note(context, { register, number });
  }
}

/**
 * The ledger's steps that the register lacks, oldest first. The search ends at the newest block whose steps are all in
 * the register.
 */
async function findLacking(context: ReadContext, register: string, ledger: RegisterLedger): Promise<Application[]> {
  const blocks: Application[][] = [];
  for await (const steps of ledger.readBack(context.rules.current(register).rules)) {
    const lacking: Application[] = [];
    for (const taken of steps.map(toApplication)) {
      const own = await context.reader.readApplication(register, taken.number);
      if (own?.state !== "registered" || hashOf(own) !== hashOf(taken)) lacking.push(taken);
    }
    if (lacking.length === 0) break;
    blocks.push(lacking);
  }
  return blocks.reverse().flat();
}

function toApplication({ step, approvals }: TakenStep): Application {
  return { ...createApplication(parseStep(step), step), approvals: approvals.map(writeApproval) };
}

/**
 * Nothing is written unless the rules allow the step, and it leads to the version that the ledger has.
 * @param lastNumber The highest application number before catching up; an import may have used any number up to it.
 * @returns why the step cannot be registered
 * @throws VERIFY_SIGNATURE
 */
async function recover(
  tx: Transaction,
  ledger: RegisterLedger,
  taken: Application,
  lastNumber: number,
): Promise<string | undefined> {
  const { register, number, step, approvals } = taken;
  const own = await tx.reader.readApplication(register, number);
  if (own === undefined ? number <= lastNumber : hashOf(own) !== hashOf(taken)) return "Its number is used here.";
  if (own?.state === "refused") return "Its application was refused here.";
  if (own?.state === "submitted") await advance(tx, own);
  if (own?.state === "submitted" || own?.state === "registered") return undefined;
  const { rules } = tx.rules.current(register);
  await checkApprovals(hashOf(taken), approvals.map(readApproval), rules.page);
  const decision = decide(await createEvaluator(tx, rules).question(step, signedBy(approvals), true));
  if (decision.decision !== "register") return decision.message;
  const after = ledgerRecord(rules, decision.record);
  if ((await ledger.read(after.name, after.version))?.head !== headOf(after)) return "It leads to another record here.";
  const status = { state: "submitted", code: "ALLOWED", message: "The ledger has taken the step." } as const;
  await advance(tx, await tx.putApplication({ ...(own ?? taken), approvals }, status));
  return undefined;
}
