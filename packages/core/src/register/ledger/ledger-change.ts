/** A step's effect on a ledger's records. Its hash is part of the step, so every approver signs it. */
import { encodeHex } from "../../bytes.ts";
import { sha256 } from "../../crypto/index.ts";
import { dynamicArrayWords, encodeWords, tailOffsetsOf } from "../abi/abi-words.ts";
import { entryNumber } from "../abi/entry-number.ts";
import type { Hash, RecordState, RegisterParty } from "../record-state.ts";
import { refuseStep } from "../refusal-reasons.ts";
import { isBlockingKind, type StepRule } from "../register-rules.ts";
import type { Step } from "../register-step.ts";
import type { AppliedStep } from "../step-outcome.ts";
import { deadline } from "../working-days.ts";
import { type LedgerRecord, ledgerRecord, nobody, recordWords } from "./ledger-record.ts";

export interface LedgerChange {
  /** The hash of the step's rule file without its officials (`Rules.terms`). */
  readonly rules: Hash;
  /** The step's index in the rules. */
  readonly step: number;
  readonly applicant: RegisterParty;
  /** The party whose rights all pass to the applicant; `nobody` in most steps. */
  readonly replaced: RegisterParty;
  /** Whether the step only adds or ends blocking entries, so that earlier approvals stay valid. */
  readonly keeps: boolean;
  /** The deadlines for objections and for approvals, in seconds of Unix time. */
  readonly notice: number;
  readonly lapse: number;
  /** The blocking entries of the step's own record that end. */
  readonly ended: readonly bigint[];
  /**
   * The records after the step: its own, those it closes, and those it opens. For an existing record, `made` names the
   * step that this one builds on, and `stops` has only the additions. The ledger sets `version` and `steps`.
   */
  readonly after: readonly LedgerRecord[];
}

/** @throws Refused if a ledger cannot represent the change */
export function ledgerChange({ rules, rule, step, outcome }: AppliedStep): LedgerChange {
  const { before, record, closed, opened, ended } = outcome;
  const ownRecordBefore = before.find(({ number }) => number === record.number);
  const idsBefore = new Set(ownRecordBefore?.entries.map(({ id }) => id));
  const idsAfter = new Set(record.entries.map(({ id }) => id));
  const ledgerSetFields = { version: 0, steps: nobody };
  const toLedgerRecord = (after: RecordState): LedgerRecord => {
    const recordBefore = before.find(({ number }) => number === after.number);
    const entries = recordBefore === undefined ? after.entries : after.entries.filter(({ id }) => !idsBefore.has(id));
    const { stops } = ledgerRecord(rules, {
      ...after,
      entries: recordBefore === undefined || after === record ? entries : [],
    });
    const made = recordBefore === undefined ? nobody : ledgerRecord(rules, recordBefore).made;
    return { ...ledgerRecord(rules, after), stops, made, ...ledgerSetFields };
  };
  return {
    rules: rules.terms,
    step: Object.keys(rules.steps).indexOf(step.name),
    applicant: step.applicant,
    replaced: findReplacedParty(rule, step),
    keeps: ownRecordBefore !== undefined && record.base !== record.version,
    notice: deadline(step.at.time, rule.notice, rules.holidays),
    lapse: deadline(step.at.time, Math.max(rule.days, rule.notice), rules.holidays),
    ended: ended
      .filter(({ id, kind }) => isBlockingKind(rules, kind) && idsBefore.has(id) && !idsAfter.has(id))
      .map((entry) => entryNumber(entry.id)),
    after: [record, ...closed, ...opened].map(toLedgerRecord),
  };
}

function findReplacedParty({ replaces }: StepRule, { change }: Step): RegisterParty {
  if (!replaces) return nobody;
  const [replaced = nobody, ...rest] = new Set(change.flatMap((item) => (item.verb === "move" ? item.from.party : [])));
  if (rest.length > 0)
    refuseStep("PARTY", "On a ledger one party is replaced at a time. Make an application for each.");
  return replaced;
}

/** Solidity's `abi.encode(change)`. */
export function encodeLedgerChange(change: LedgerChange): Uint8Array {
  const { rules, step, applicant, replaced, keeps, notice, lapse, ended, after } = change;
  const tails = [[ended.length, ...ended], dynamicArrayWords(after.map(recordWords))];
  const head = [rules, step, applicant, replaced, keeps ? 1 : 0, notice, lapse, ...tailOffsetsOf(9, tails)];
  return encodeWords([32, ...head, ...tails.flat()]);
}

export function ledgerChangeHash(change: LedgerChange): Hash {
  return encodeHex(sha256(encodeLedgerChange(change)));
}
