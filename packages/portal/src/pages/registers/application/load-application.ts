import type { ApplicationState, RegisterRecord, RegisterValue } from "@attestry/core/client";
import { correctionReasonField, isCorrectionName, parseStepMeaning } from "@attestry/core/internal/register";
import { judgeLedgerEffect, type LedgerEffect, stepOf } from "@attestry/core/internal/signing";
import type { Change, Rules, Step } from "@attestry/core/register";
import { readOwnPasskeys } from "../../../passkeys.ts";
import { withDeclaredValues } from "../declaration.ts";
import { createPeople, type People } from "../people.ts";
import { fetchRules, findRecord, registers } from "../register-client.ts";

export interface ApplicationData {
  readonly application: ApplicationState;
  readonly step: Step;
  readonly rules: Rules;
  /** The current record; undefined when the step opens it. */
  readonly record: RegisterRecord | undefined;
  /** Other records that the step closes. */
  readonly mergedRecords: readonly RegisterRecord[];
  /** Computed from these same records; undefined for a step without a ledger. */
  readonly ledgerEffect: LedgerEffect | undefined;
}

/** @throws NOT_FOUND, UNAVAILABLE_SERVER */
export async function loadApplication(register: string, number: number): Promise<ApplicationData> {
  const [application, rules] = await Promise.all([registers.application(register, number), fetchRules(register)]);
  const { step } = stepOf(application);
  const joinedLookups = step.change.flatMap((change) =>
    change.verb === "close" && change.record !== undefined ? [findRecord(register, change.record)] : [],
  );
  const [currentRecord, ...joined] = await Promise.all([findRecord(register, step.record), ...joinedLookups]);
  const mergedRecords = joined.flatMap((joinedRecord) => joinedRecord ?? []);
  return toApplicationData(application, rules, currentRecord, mergedRecords);
}

export async function toApplicationData(
  application: ApplicationState,
  rules: Rules,
  currentRecord: RegisterRecord | undefined,
  mergedRecords: readonly RegisterRecord[] = [],
): Promise<ApplicationData> {
  const { step } = stepOf(application);
  const withApplicationValue = (field: RegisterRecord["fields"][number]): typeof field => ({
    ...(application.state === "registered" ? [] : application.facts)?.find(({ name }) => name === field.name),
    ...field,
  });
  const record =
    currentRecord &&
    (await withDeclaredValues({ ...currentRecord, fields: currentRecord.fields.map(withApplicationValue) }));
  const ledgerEffect = judgeLedgerEffect(application, rules, [currentRecord, ...mergedRecords]);
  return { application, step, rules, record, mergedRecords, ledgerEffect };
}

/** The hashes of the files that a step names. A correction's first instrument is no file. */
export function documentsOf(step: Step): readonly string[] {
  const { mistake, documents } = parseStepMeaning(step);
  return mistake === undefined ? step.instruments : documents;
}

/** A step's changes without a correction's reason, which its summary shows. */
export function listedChangesOf({ name, change }: Step): readonly Change[] {
  return change.filter(
    (item) => !(isCorrectionName(name) && item.verb === "set" && item.field === correctionReasonField),
  );
}

/** @param linkValues values, such as names, that are in the fragment of the page's URL */
export function peopleOf(
  { application, step, rules, record, mergedRecords }: ApplicationData,
  linkValues: readonly RegisterValue[] = [],
): People {
  return createPeople({
    record,
    mergedRecords,
    step,
    rules,
    names: application.names,
    values: [...linkValues, ...(application.values ?? [])],
    ownParties: readOwnPasskeys().map(({ party }) => party),
  });
}

/** The names and values as the record has them, without those that the step would set. */
export function peopleBefore(applicationData: ApplicationData): People {
  return peopleOf({ ...applicationData, step: { ...applicationData.step, change: [] } });
}
