/**
 * Applies again for a freeze or release that has lapsed while it waited for a court of the record's own register. That
 * court must still sign it, so the notary can only keep it in the work queue.
 */
import { freezesBy, frozenBy, isAboutFreeze, type RecordState, type Step } from "@attestry/core/register";
import { applyAsNotary } from "../../applications/application-actions.ts";
import { hasExpired } from "../../records/record-expiry.ts";
import type { ReasonCode } from "../../store/state/application-state.ts";
import type { ReadContext, RegisterContext } from "../../store/state/register-context.ts";

const maxApplications = 10_000;
/** The ways in which an application ends although nobody has decided against it. */
const undecidedCodes: readonly ReasonCode[] = ["LAPSED", "RULES", "VERSION"];

export async function renewFreezes(context: RegisterContext, scannedOrder: RecordState): Promise<void> {
  for (const { register, number } of frozenBy(scannedOrder.links)) {
    if ((await findLapsedStep(context, scannedOrder, register, number)) === undefined) continue;
    await context.transact(async (tx) => {
      const order = await tx.reader.readRecord(scannedOrder.register, scannedOrder.number);
      const lapsed = order && (await findLapsedStep(tx, order, register, number));
      if (lapsed === undefined) return;
      const { rules } = await tx.beginRegister(register);
      const step = { ...lapsed, register, rules: rules.hash, record: number, applicant: tx.notaryParty };
      await applyAsNotary(tx, { ...step, at: { number: 0, time: 0 } }, []);
    });
  }
}

/** The order's newest freeze or release of the record, for its present version, if it has lapsed and is still needed. */
async function findLapsedStep(
  context: ReadContext,
  order: RecordState,
  register: string,
  number: string,
): Promise<Pick<Step, "name" | "change" | "instruments" | "version"> | undefined> {
  const { reader, ruleBook } = context;
  if (!ruleBook.registers.includes(register)) return undefined;
  const { rules } = ruleBook.current(register);
  const record = rules.ordersFrom === order.register ? await reader.readRecord(register, number) : undefined;
  if (record === undefined) return undefined;
  const isFrozen = freezesBy(order, record).length > 0;
  const hasEnded = order.state === "ended";
  const name = isFrozen ? "unfreeze" : "freeze";
  if (isFrozen !== hasEnded || !rules.steps[name]?.from.includes(record.state)) return undefined;
  if (!isFrozen && (await hasExpired(context, order))) return undefined;
  const { knownItems } = await reader.listApplications(register, { record: number }, maxApplications);
  const notaryKeys = ruleBook.history(register).flatMap((file) => file.rules.officials["keeper"] ?? []);
  const newest = knownItems.find(
    ({ step, state }) =>
      (state !== "refused" || notaryKeys.includes(step.applicant)) && isAboutFreeze(step.change, order, record),
  );
  if (newest?.state !== "refused" || newest.step.name !== name || !undecidedCodes.includes(newest.code))
    return undefined;
  return { name, change: newest.step.change, instruments: newest.step.instruments, version: record.version };
}
