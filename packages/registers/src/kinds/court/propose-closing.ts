/**
 * Asks the clerk to close each expired order that still freezes a title. Only a court's signature ends a freeze, on a
 * ledger and for every verifier, so the notary cannot let one lapse by itself.
 */
import { orderSteps } from "@attestry/core/internal/register";
import { freezesBy, frozenBy, type RecordState } from "@attestry/core/register";
import { applyAsNotary } from "../../applications/application-actions.ts";
import { hasExpired } from "../../records/record-expiry.ts";
import { isPending } from "../../store/state/application-state.ts";
import type { ReadContext, RegisterContext } from "../../store/state/register-context.ts";
import { skipMismatch } from "../../store/state/skip-mismatch.ts";

const closingStep = orderSteps.expire;
const maxApplications = 10_000;

export async function proposeClosing(context: RegisterContext, order: RecordState): Promise<void> {
  if (context.ruleBook.current(order.register).rules.expires === undefined) return;
  if (await isDue(context, order).catch(skipMismatch(false))) await propose(context, order);
}

function propose(context: RegisterContext, { register, number }: RecordState): Promise<void> {
  return context.transact(async (tx) => {
    const order = await tx.reader.readRecord(register, number);
    if (order === undefined || !(await isDue(tx, order))) return;
    const { rules } = await tx.beginRegister(register);
    const about = { register, rules: rules.hash, record: number, version: order.version, name: closingStep };
    const step = { ...about, change: [], instruments: [], applicant: tx.notaryParty, at: { number: 0, time: 0 } };
    await applyAsNotary(tx, step, []);
  });
}

/** A proposal that has lapsed is made again. A refusal stands until the order changes. */
async function isDue(context: ReadContext, order: RecordState): Promise<boolean> {
  const { register, number, version, state } = order;
  if (frozenBy(order.links).length === 0) return false;
  if (!context.ruleBook.current(register).rules.steps[closingStep]?.from.includes(state)) return false;
  if (!(await hasExpired(context, order)) || !(await freezesAnything(context, order))) return false;
  const { knownItems } = await context.reader.listApplications(register, { record: number }, maxApplications);
  return !knownItems
    .filter(({ step }) => step.name === closingStep && step.version === version)
    .some((application) => isPending(application) || application.code.startsWith("REFUSED_BY_"));
}

async function freezesAnything({ reader, ruleBook }: ReadContext, order: RecordState): Promise<boolean> {
  for (const { register, number } of frozenBy(order.links)) {
    const record = ruleBook.registers.includes(register) ? await reader.readRecord(register, number) : undefined;
    if (record !== undefined && freezesBy(order, record).length > 0) return true;
  }
  return false;
}
