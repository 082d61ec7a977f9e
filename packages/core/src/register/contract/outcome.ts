/**
 * Converts a ledger's records to the engine's types, so that the engine can find who loses by a step and who must
 * approve it.
 */
import { current } from "../current.ts";
import { type LedgerEntry, type LedgerRecord, nobody, unknownAmount } from "../ledger/record.ts";
import type { Outcome } from "../outcome.ts";
import type { Entry, RecordState } from "../record.ts";
import type { Rules } from "../rules.ts";
import { share } from "../share.ts";

/**
 * @param before the ledger's records before the step, starting with the record that the step is for
 * @param after the same records after the step, followed by the records that the step opens
 */
export function ledgerOutcome(
  rules: Rules,
  before: readonly LedgerRecord[],
  after: readonly LedgerRecord[],
  now: number,
): Outcome {
  const had = before.map((one) => current(stateOf(rules, one), now));
  const [record, ...others] = after.map((one) => stateOf(rules, one)) as [RecordState, ...RecordState[]];
  const closed = others.slice(0, Math.max(0, before.length - 1));
  const opened = others.slice(closed.length);
  const next = opened.length > 0 ? opened : [record];
  const isEnded = ({ id }: Entry): boolean => next.some(({ entries }) => !entries.some((entry) => entry.id === id));
  return { before: had, record, closed, opened, ended: had.flatMap(({ entries }) => entries.filter(isEnded)) };
}

function stateOf(rules: Rules, record: LedgerRecord): RecordState {
  const { name, version, state, whole, holders, rights, stops } = record;
  const kinds = Object.keys(rules.entries);
  const entry = (list: string, { id, kind, party, rank, amount, until }: LedgerEntry): Entry => ({
    id: `${list} ${id}`,
    kind: kinds[kind] ?? "",
    ...(party !== nobody && { party }),
    ...(rank > 0 && { rank }),
    ...(rank > 0 && (amount & unknownAmount) !== unknownAmount && { amount: Number(amount & unknownAmount) }),
    ...(amount > unknownAmount && { currency: String(amount >> 64n) }),
    ...(until > 0 && { until }),
  });
  return {
    register: rules.register,
    number: name,
    version,
    since: version,
    base: version,
    state: rules.states[state - 1] ?? "",
    holders: holders.map(({ party, parts }) => ({ party, share: share([parts, whole]) })),
    entries: [...rights.map((one) => entry("right", one)), ...stops.map((one) => entry("stop", one))],
    parcels: [],
    fields: [],
    links: [],
    reliances: [],
    changed: { number: 0, time: 0 },
  };
}
