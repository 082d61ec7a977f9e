/**
 * Replays registered steps: each must be allowed by the rules that it names, given the state that earlier steps left.
 */

import { AttestryError } from "../errors.ts";
import { rulesFor } from "./amendment.ts";
import { parcelsIn } from "./change-verbs.ts";
import type { RecordState } from "./record-state.ts";
import type { Rules } from "./register-rules.ts";
import { parseStep, type Step } from "./register-step.ts";
import { checkRegisteredStep, parseRegisteredStep, type RegisteredStep } from "./registered-step.ts";
import { decide } from "./rules-engine.ts";
import { recordsOf } from "./step-priority.ts";

export interface Replay {
  /** All records as they are now, by their numbers. */
  readonly records: ReadonlyMap<string, RecordState>;
  /**
   * Replays the next step. Steps come in log order, not in order of arrival, since an earlier application may have had
   * to wait.
   * @param registered the result of `encodeRegisteredStep`
   * @param rulesInForce the rule file that was in force when the step was registered; default: the one that it names
   * @throws VERIFY_REGISTER when the rules do not allow it, VERIFY_SIGNATURE, MALFORMED_STEP, MALFORMED_KEY
   */
  add(registered: Uint8Array, rulesInForce?: Rules): Promise<Step>;
  /** As `add`, for a step that is already parsed. */
  addParsed(registered: RegisteredStep, step: Step, rulesInForce?: Rules): Promise<void>;
}

/**
 * @param rules every rule file that the steps name
 * @param initialRecords the records before the first step; default: none
 */
export function createReplay(rules: readonly Rules[], initialRecords: Iterable<RecordState> = []): Replay {
  const records = new Map<string, RecordState>();
  const recordNumberByParcel = new Map<string, string>(); // by parcel: the last record that contained it
  const applicationNumbers = new Set<number>();
  let lastRulesVersion = 0; // the version of the rules that the last step was decided under

  function storeRecord(record: RecordState, { held }: Pick<Rules, "held">): void {
    records.set(record.number, record);
    if (held.includes(record.state))
      for (const parcel of record.parcels) recordNumberByParcel.set(parcel.number, record.number);
  }

  for (const record of initialRecords) storeRecord(record, rules.at(-1) ?? { held: [] });

  /** The other records that a step involves. */
  function otherRecordsOf(step: Step): RecordState[] {
    const parcels = parcelsIn(step.change);
    const otherNumbers = new Set([
      ...recordsOf(step),
      ...parcels.flatMap(({ number }) => recordNumberByParcel.get(number) ?? []),
    ]);
    otherNumbers.delete(step.record);
    return [...otherNumbers].flatMap((number) => records.get(number) ?? []);
  }

  async function addParsed(registered: RegisteredStep, parsed: Step, rulesInForce?: Rules): Promise<void> {
    const { record, name, at, rules: hash } = parsed;
    const throwNotAllowed = (reason: string): never => {
      const message = `The step "${name}" of ${record} (application ${at.number}) was not allowed: ${reason}`;
      throw new AttestryError("VERIFY_REGISTER", message, { data: { record, application: at.number } });
    };
    const namedRules = rules.find((candidate) => candidate.hash === hash);
    if (namedRules === undefined) return throwNotAllowed("the rule file that it follows is missing.");
    const effectiveRules = rulesInForce === undefined ? namedRules : rulesFor(namedRules, rulesInForce);
    if (effectiveRules === undefined) return throwNotAllowed("other rules were in force by then.");
    if (effectiveRules.version < lastRulesVersion) throwNotAllowed("newer rules were in force by then.");
    if (applicationNumbers.has(at.number)) throwNotAllowed("another step has its number.");
    const checked = await checkRegisteredStep(
      registered,
      effectiveRules.page,
      parsed,
      records.get(record),
      effectiveRules.ordersFrom,
    );
    const others = otherRecordsOf(parsed);
    const decision = decide({ rules: effectiveRules, record: records.get(record), others, ...checked });
    if (decision.decision !== "register") return throwNotAllowed(decision.message);
    for (const updatedRecord of [decision.record, ...decision.others]) storeRecord(updatedRecord, effectiveRules);
    applicationNumbers.add(at.number);
    lastRulesVersion = effectiveRules.version;
  }

  return {
    records,
    async add(bytes, rulesInForce) {
      const registered = parseRegisteredStep(bytes);
      const step = parseStep(registered.step);
      await addParsed(registered, step, rulesInForce);
      return step;
    },
    addParsed,
  };
}
