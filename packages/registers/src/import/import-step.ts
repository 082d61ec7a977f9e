/** Makes the step that opens an imported record, and asks the rules about it. It writes nothing. */
import { isAttestryError, tidyText } from "@attestry/core";
import type { OldHolder, OldRecord } from "@attestry/core/client";
import type { Comparison } from "@attestry/core/internal/register";
import { otherImportedStates, referenceLinkKind } from "@attestry/core/internal/register";
import { formatLocalDay } from "@attestry/core/internal/time-zone";
import {
  type Change,
  encodeStep,
  type Hash,
  type Holder,
  nameFieldOf,
  partyField,
  type RecordState,
  type RegisterParty,
  type Rules,
  type Step,
} from "@attestry/core/register";
import { isBroken } from "../applications/compare-dates.ts";
import type { Evaluator } from "../applications/evaluator.ts";
import { findImportedFault, findStorageFault } from "../fields/field-faults.ts";
import { parseEndTime } from "../records/table-record.ts";
import type { EncryptedSecret } from "../store/register-store.ts";
import { createApplication, type RegisterApplication } from "../store/state/application-state.ts";
import type { CheckedSecrets } from "../store/state/checked-secrets.ts";
import { importStepName } from "../store/state/imported-step.ts";
import type { ReadContext } from "../store/state/register-context.ts";
import type { EncryptValue } from "./encrypt-ahead.ts";
import { findImportStep } from "./imported-states.ts";

/** A record whose step the rules allow. */
export interface ImportedStep {
  readonly stepBytes: Uint8Array;
  readonly number: number;
  readonly updatedRecords: readonly RecordState[];
  readonly secrets: readonly EncryptedSecret[];
  /** What other steps of the import may change too: the names of keys, and the lists of parcels' titles. */
  readonly sharedItems: readonly string[];
  /** Set if the record is news, since alerts belong to an application. It must not reveal whether anybody follows. */
  readonly application?: RegisterApplication;
}

export interface ImportRefusal {
  /** One of the engine's reasons, or `EXISTS`. */
  readonly reason: string;
  readonly why: string;
  /** For a value that breaks its field's rule. */
  readonly field?: string;
  readonly problem?: string;
}

/** Names another step than the import's, and its documents. That step decides the record's state. */
export type StepHeader = Pick<Step, "name" | "instruments">;

interface ImportStepDeps {
  readonly rules: Rules;
  readonly evaluator: Evaluator;
  readonly secrets: CheckedSecrets;
  readonly sourceFileHash: Hash | undefined;
  readonly comparisons: readonly Comparison[];
  /** The highest application number. */
  readonly lastApplicationNumber: number;
}

/** Each record is decided on the results of the earlier ones, and gets the next application number. */
export function createImportStepBuilder(
  context: ReadContext,
  { rules, evaluator, secrets, sourceFileHash, comparisons, lastApplicationNumber }: ImportStepDeps,
): (record: OldRecord, encryptValue: EncryptValue, header?: StepHeader) => Promise<ImportedStep | ImportRefusal> {
  const { notaryParty, now, timeZone } = context;
  const { register } = rules;
  const initialState = rules.steps[importStepName]?.to;
  const encryptedNamesByKey = new Map<RegisterParty, EncryptedSecret>();
  return async (record, encryptValue, header) => {
    const { number, state = initialState ?? "", parcels, fields = {} } = record;
    const stepName = header?.name ?? findImportStep(rules, state, fields, formatLocalDay(now(), timeZone ?? "UTC"));
    if (stepName === undefined) {
      const states = [initialState, ...otherImportedStates(rules)].join(" or ");
      return { reason: "STATE", why: `it is ${state}; only records that are ${states} are imported` };
    }
    const fault = findRecordFault({ now, timeZone }, rules, comparisons, record);
    if (fault !== undefined) return fault;
    const encryptedValues: EncryptedSecret[] = [];
    const opening = draftOpening(record, timeZone, (field, value) => {
      const { digest, secret } = encryptValue(field, value);
      encryptedValues.push(secret);
      return digest;
    });
    if ("why" in opening) return opening;
    const { change, namesByKey } = opening;
    const step: Step = {
      register,
      rules: rules.hash,
      record: number,
      version: 0,
      name: stepName,
      change,
      instruments: sourceFileHash === undefined ? [] : [sourceFileHash],
      applicant: notaryParty,
      at: { number: lastApplicationNumber + 1, time: now() },
      ...header,
    };
    try {
      const bytes = encodeStep(step);
      const decision = await evaluator.decide(step, [notaryParty]);
      if (decision.decision !== "register") return { reason: decision.reason, why: decision.message };
      for (const [key, name] of namesByKey) {
        if (!encryptedNamesByKey.has(key)) encryptedNamesByKey.set(key, await secrets.encryptPartyName(key, name));
        encryptedValues.push(encryptedNamesByKey.get(key) as EncryptedSecret);
      }
      const notes = await context.kindOf(register).noteImport?.(context, rules, record);
      lastApplicationNumber += 1;
      return {
        stepBytes: bytes,
        number: lastApplicationNumber,
        updatedRecords: [decision.record, ...decision.others],
        secrets: encryptedValues,
        sharedItems: [...namesByKey.keys(), ...(parcels ?? []).map((parcel) => parcel.number)],
        ...(notes && { application: { ...createApplication(step, bytes), ...(notes.length > 0 && { notes }) } }),
      };
    } catch (error) {
      if (isAttestryError(error) && error.code === "MALFORMED_STEP") return { reason: error.code, why: error.message };
      throw error;
    }
  };
}

/** Why a record's number or values cannot be taken; undefined if they can. */
export function findRecordFault(
  { now, timeZone }: Pick<ReadContext, "now" | "timeZone">,
  rules: Rules,
  comparisons: readonly Comparison[],
  { number, parcels, fields = {} }: OldRecord,
): ImportRefusal | undefined {
  const fault = findStorageFault(
    [number],
    Object.entries(fields).map(([field, value]) => ({ field, value })),
    parcels,
  );
  if (fault !== undefined) return { reason: "CHANGE", why: fault };
  const fieldFault = findImportedFault(rules, fields, now(), timeZone);
  if (fieldFault !== undefined) return { reason: "CHANGE", ...fieldFault };
  // Nobody examines an imported record, so there is nobody to ask.
  const dates = new Map(Object.entries(fields).map(([field, value]) => [field, value.trim()]));
  const refusal = comparisons.find((one) => one.otherwise === "refuse" && isBroken(one, dates, timeZone));
  if (refusal !== undefined) return { reason: "CHANGE", why: refusal.text.en.replace(/\.$/, "") };
  return undefined;
}

interface Opening {
  readonly change: readonly Change[];
  readonly namesByKey: ReadonlyMap<RegisterParty, string>;
}

/** The change that opens a record. @param addValue makes the salted hash of a value, and keeps the value */
export function draftOpening(
  { holders, parcels, entries = [], fields = {}, refers: referencedRecords = [] }: OldRecord,
  timeZone: string | undefined,
  addValue: (field: string, value: string) => Hash,
): Opening | ImportRefusal {
  const change: Change[] = [];
  const namesByKey = new Map<RegisterParty, string>();
  /**
   * A holder with a key is identified by the key, and their name is stored for it. Others get a hash of their name.
   */
  const partyOf = ({ name, key }: Pick<OldHolder, "name" | "key">): RegisterParty | undefined => {
    if (key === undefined) return name === undefined ? undefined : addValue(partyField, name);
    if (name !== undefined && !namesByKey.has(key)) {
      namesByKey.set(key, tidyText(name));
      const field = nameFieldOf(key);
      change.push({ verb: "set", field, digest: addValue(field, name) });
    }
    return key;
  };
  const holderList = holders.map(({ share, joint, ...person }): Holder | undefined => {
    const party = partyOf(person);
    return party === undefined ? undefined : { party, share, ...(joint === undefined ? {} : { joint }) };
  });
  if (holderList.includes(undefined))
    return { reason: "PARTY", why: "one of its holders has neither a name nor a key" };
  for (const { kind, amount, currency, until, text, ...person } of entries) {
    const party = partyOf(person);
    const endTime = until === undefined ? undefined : parseEndTime(until, timeZone);
    if (Number.isNaN(endTime))
      return { reason: "CHANGE", why: `the ${kind} ends on "${until}", which is not a date like 2030-12-31` };
    const digest = text === undefined ? undefined : addValue("name", text); // the same field that the command line uses
    change.push({
      verb: "add",
      kind,
      ...(party === undefined ? {} : { party }),
      ...(amount === undefined ? {} : { amount }),
      ...(currency === undefined ? {} : { currency }),
      ...(endTime === undefined ? {} : { until: endTime }),
      ...(digest === undefined ? {} : { digest }),
    });
  }
  for (const [field, value] of Object.entries(fields))
    change.push({ verb: "set", field, digest: addValue(field, value) });
  for (const record of referencedRecords) change.push({ verb: "link", kind: referenceLinkKind, record });
  return {
    change: [{ verb: "open", holders: holderList as Holder[], ...(parcels && { parcels }) }, ...change],
    namesByKey,
  };
}
