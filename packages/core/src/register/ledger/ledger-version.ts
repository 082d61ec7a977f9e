/** How a step advances the ledger state of its records. */
import { encodeHex } from "../../bytes.ts";
import { sha256 } from "../../crypto/index.ts";
import { secondsPerDay } from "../../text/units.ts";
import { encodeWords } from "../abi/abi-words.ts";
import type { Hash, RecordState } from "../record-state.ts";
import type { Rules } from "../register-rules.ts";
import { type Step, stepHash } from "../register-step.ts";
import { type LedgerVersion, ledgerVersionOf, nobody } from "./ledger-record.ts";

/** Seconds that approvals stay valid on a ledger after the approval deadline. */
export const maxLedgerWaitSeconds: number = 365 * secondsPerDay;

/**
 * @param old the record's version before the step; undefined if the step opens the record
 * @param keepsApprovals whether the step only adds or ends blocking entries, so that earlier approvals stay valid
 */
export function nextLedgerVersion(old: LedgerVersion | undefined, step: Hash, keepsApprovals: boolean): LedgerVersion {
  const { version, made, steps } = old ?? { version: 0, made: nobody, steps: nobody };
  return {
    version: version + 1,
    made: keepsApprovals ? made : step,
    steps: encodeHex(sha256(encodeWords([steps, step]))),
  };
}

/** The records after the step, each with its new state on the step's ledger. */
export function withLedgerVersions(
  input: {
    readonly rules: Rules;
    readonly step: Step;
    readonly record: RecordState | undefined;
    readonly others?: readonly RecordState[] | undefined;
  },
  records: readonly RecordState[],
): RecordState[] {
  const { rules, step, record: ownRecord, others = [] } = input;
  const { ledger } = rules;
  if (ledger === undefined || step.ledger === undefined) return [...records];
  const hash = stepHash(step);
  return records.map((record) => {
    const recordBefore = [ownRecord, ...others].find((candidate) => candidate?.number === record.number);
    const current = recordBefore && ledgerVersionOf(rules, recordBefore);
    const next = nextLedgerVersion(current, hash, recordBefore !== undefined && record.base !== record.version);
    return { ...record, ledger: { ...ledger, ...next } };
  });
}
