/** Makes the applications that a court's orders call for as time passes. */
import { freezesLinks } from "@attestry/core/internal/draft";
import { orderSteps } from "@attestry/core/internal/register";
import { formatLocalDay } from "@attestry/core/internal/time-zone";
import { freezesBy, frozenBy, isAboutFreeze, type RecordState, type Step } from "@attestry/core/register";
import { yieldToRequests } from "@attestry/platform/internal/system";
import { applyAsNotary } from "../../applications/application-actions.ts";
import { hasExpired } from "../../records/record-expiry.ts";
import { isPending, type ReasonCode } from "../../store/state/application-state.ts";
import type { ReadContext, RegisterContext } from "../../store/state/register-context.ts";
import { skipMismatch } from "../../store/state/skip-mismatch.ts";

const pageSize = 500;
const maxApplications = 10_000;
const closingStep = orderSteps.expire;
/** The ways in which an application ends although nobody has decided against it. */
const undecidedCodes: readonly ReasonCode[] = ["LAPSED", "RULES", "VERSION"];

/** Returns a function that makes the proposals that are due. It reads the orders once a day, and again under new rules. */
export function createOrderProposer(context: RegisterContext): () => Promise<void> {
  const { reader, ruleBook } = context;
  const lastRunByRegister = new Map<string, string>();

  async function proposeIn(register: string): Promise<void> {
    const { rules } = ruleBook.current(register);
    if (!freezesLinks(rules)) return;
    const run = `${formatLocalDay(context.now(), context.timeZone ?? "UTC")} ${rules.hash}`;
    if (lastRunByRegister.get(register) === run) return;
    for (let after: string | undefined = ""; after !== undefined;) {
      const { records, nextCursor } = await reader.scanRecords(register, after, pageSize);
      for (const order of records) {
        await proposeClosing(context, order);
        await renewFreezes(context, order).catch(skipMismatch(undefined));
      }
      after = nextCursor;
      await yieldToRequests();
    }
    lastRunByRegister.set(register, run);
  }

  return async () => {
    for (const register of ruleBook.registers) await proposeIn(register);
  };
}

/**
 * Asks the clerk to close an expired order that still freezes a title. Only a court's signature ends a freeze, on a
 * ledger and for every verifier, so the notary cannot let one lapse by itself.
 */
async function proposeClosing(context: RegisterContext, scannedOrder: RecordState): Promise<void> {
  const { register, number } = scannedOrder;
  if (context.ruleBook.current(register).rules.expires === undefined) return;
  if (!(await isClosingDue(context, scannedOrder).catch(skipMismatch(false)))) return;

  await context.transact(async (tx) => {
    const order = await tx.reader.readRecord(register, number);
    if (order === undefined || !(await isClosingDue(tx, order))) return;
    const { rules } = await tx.beginRegister(register);
    const about = { register, rules: rules.hash, record: number, version: order.version, name: closingStep };
    const step = { ...about, change: [], instruments: [], applicant: tx.notaryParty, at: { number: 0, time: 0 } };
    await applyAsNotary(tx, step, []);
  });
}

/** A proposal that has lapsed is made again. A refusal stands until the order changes. */
async function isClosingDue(context: ReadContext, order: RecordState): Promise<boolean> {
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

/**
 * Applies again for a freeze or release that has lapsed while it waited for a court of the record's own register. That
 * court must still sign it, so the notary can only keep it in the work queue.
 */
async function renewFreezes(context: RegisterContext, scannedOrder: RecordState): Promise<void> {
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
