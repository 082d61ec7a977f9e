/**
 * What a ledger's contract does with a step. The contract reads only the effect's hash, and the records behind it are
 * the notary's word. So a signer reads the resulting records, which that hash binds.
 */
import { entryNumber } from "./abi/entry-number.ts";
import { applyStep } from "./apply-change.ts";
import { formatExactAmount, formatSecond, quoteTerm, type StepDescription } from "./describe-step.ts";
import { ledgerChange, ledgerChangeHash } from "./ledger/ledger-change.ts";
import { isImportStep } from "./ledger/ledger-commitment.ts";
import { type LedgerRecord, nobody } from "./ledger/ledger-record.ts";
import { isSameAddress } from "./ledger-address.ts";
import { type StepRequest, withAssumedRecord } from "./matches-request.ts";
import type { Hash, RecordEntry, RecordState } from "./record-state.ts";
import { unlessRefused } from "./refusal-reasons.ts";
import type { Rules } from "./register-rules.ts";
import type { Step } from "./register-step.ts";

type ServedRecords = Omit<StepRequest, "draft">;

/** The lines of the step's signed effect. Undefined unless its changes to these records give exactly that effect. */
export function confirmEffect(step: Step, served: ServedRecords): readonly string[] | undefined {
  if (step.ledger === undefined || !isSameAddress(step.ledger, served.rules.ledger)) return undefined;
  const effect = computeEffect(step, served);
  return effect?.hash === step.ledger.change ? effect?.lines : undefined;
}

/**
 * The lines of the effect that a request gets. There are none without a ledger.
 * @param step the lodged step, once it has passed `matchesRequest`
 */
export function describeRequestedEffect(request: StepRequest, step: Step = request.draft): readonly string[] {
  const rule = request.rules.steps[step.name];
  if (request.rules.ledger === undefined || rule === undefined || isImportStep(rule)) return [];
  const unknown = "NOT CONFIRMED: the effect on the ledger cannot be computed from the record as you see it.";
  return computeEffect(step, withAssumedRecord(request))?.lines ?? [unknown];
}

export function withEffect(description: StepDescription, lines: readonly string[] = []): StepDescription {
  return { ...description, details: [...description.details, ...lines] };
}

/** Undefined if the rules do not allow the step on these records. */
function computeEffect(
  step: Step,
  { rules, record, others = [] }: ServedRecords,
): { readonly hash: Hash; readonly lines: readonly string[] } | undefined {
  const rule = rules.steps[step.name];
  if (rule === undefined) return undefined;
  return unlessRefused(() => {
    const outcome = applyStep({ rules, rule, step, record, others, now: step.at.time });
    const change = ledgerChange({ rules, rule, step, outcome });
    const lines = [
      ...[outcome.record, ...outcome.closed, ...outcome.opened].flatMap((result, index) =>
        describeResult(rules, step, result, change.after[index] as LedgerRecord),
      ),
      ...change.ended.map((id) => `on the ledger, blocking entry ${id / 65_536n}.${id % 65_536n} ends`),
      ...(change.replaced === nobody ? [] : [`on the ledger, the applicant replaces ${change.replaced}`]),
    ];
    return { hash: ledgerChangeHash(change), lines };
  });
}

function describeResult(rules: Rules, step: Step, record: RecordState, result: LedgerRecord): string[] {
  const { holders, whole, rights, stops } = result;
  const boundIds = new Set([...rights, ...stops].map(({ id }) => id));
  const entries = record.entries.filter(({ id }) => boundIds.has(entryNumber(id)));
  return [
    `on the ledger, ${quoteTerm(record.number)} is then ${quoteTerm(record.state)}, with:`,
    ...holders.map(({ party, parts }) => `  ${parts}/${whole} held by ${quoteTerm(party)}`),
    ...entries.map((entry) => `  ${describeEntry(rules, step, entry)}`),
    `  no ${entries.length > 0 ? "other " : ""}entries, except blocking ones that it has already`,
  ];
}

function describeEntry(rules: Rules, { at }: Step, entry: RecordEntry): string {
  const { id, kind, party, rank, amount, currency, until } = entry;
  // An entry's id, and the end of a reservation, follow from the step's arrival.
  const isDrafted = at.time === 0 && id.startsWith("0.");
  const hasOpenEnd = isDrafted && rules.entries[kind]?.reserves !== undefined;
  return [
    `${isDrafted ? "new entry" : `entry ${quoteTerm(id)}`}: ${quoteTerm(kind)}`,
    ...(amount === undefined ? [] : [`of ${formatExactAmount(amount, currency && quoteTerm(currency))}`]),
    ...(party === undefined ? [] : [`for ${quoteTerm(party)}`]),
    ...(rank === undefined ? [] : [`at rank ${rank}`]),
    ...(!until || hasOpenEnd ? [] : [`until ${formatSecond(until)}`]),
  ].join(" ");
}
