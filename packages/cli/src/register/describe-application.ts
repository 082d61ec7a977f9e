import type { ApplicationState, RegisterClient, RegisterRecord, RegisterValue } from "@attestry/core/client";
import { fallbackIf, hasCode } from "@attestry/core/internal/fallback";
import {
  canExpire,
  certificateKindsOf,
  expiredState,
  isExpiredOn,
  type Profile,
  unlessRemoved,
} from "@attestry/core/internal/register";
import {
  checkAgreement,
  describeStep,
  findLedgerEffect,
  type LedgerEffect,
  stepOf,
  withEffect,
} from "@attestry/core/internal/signing";
import { formatLocalDay } from "@attestry/core/internal/time-zone";
import { describeVacancies, findVacancies, parseRules, type Rules, type Step } from "@attestry/core/register";
import type { CurrentRecord } from "./build-change.ts";
import { describeReplacedValues } from "./describe-replaced-values.ts";
import {
  type ApplicationDescription,
  describeChangesSince,
  describeNameAccess,
  describeNextStep,
  describePending,
  describeRequest,
  formatApplication,
  formatIdentifyingFields,
} from "./format-application.ts";
import { findProfile } from "./profile-commands.ts";
import type { ReviewItem } from "./review.ts";

export interface DescribedApplication {
  readonly application: ApplicationState;
  readonly step: Step;
  /** Undefined for a step without a ledger. */
  readonly ledgerEffect: LedgerEffect["status"] | undefined;
  readonly description: ApplicationDescription;
  /** What a signer is shown: the step, and apart from it the notary's notes. */
  readonly shown: Required<Omit<ReviewItem, "action">>;
}

/** Fetches an application, with its step and a description of what the step changes. */
export async function describeApplication(
  client: RegisterClient,
  register: string,
  number: number,
): Promise<DescribedApplication> {
  const application = await client.application(register, number);
  const rules = await fetchRules(client, register);
  const storedRecord = await findRecord(client, register, application.record);
  const effect = await findLedgerEffect(client, application, rules);
  return describeFetched({ application, rules, storedRecord, effect, profile: await findProfile(client, register) });
}

interface FetchedApplication {
  readonly application: ApplicationState;
  readonly rules: Rules;
  readonly profile: Profile | undefined;
  readonly storedRecord: CurrentRecord | undefined;
  readonly effect: LedgerEffect | undefined;
}

export function describeFetched(fetched: FetchedApplication): DescribedApplication {
  const { application, rules, profile, effect, storedRecord = emptyRecordOf(application.record) } = fetched;
  const { step } = stepOf(application);
  const { holders, entries } = storedRecord;
  const withName = <T extends { readonly party?: string | undefined }>(item: T): T => ({
    name: application.names?.find(({ party }) => party === item.party)?.name,
    ...item,
  });
  const record = { holders: holders.map(withName), entries: entries.map(withName) };
  const description = formatApplicationFor(rules, step, application.values, record);
  const storedFields = application.facts ?? storedRecord.fields ?? [];
  const fields = formatIdentifyingFields(storedFields);
  const { state, warnings = [], requests = [], affects = [] } = application;
  const isPending = state === "received" || state === "waiting";
  // For an identification, the IDENTITY warning already explains the key that has no name.
  const isUnexplained = description.hasUnnamedParty && !warnings.some(({ code }) => code === "IDENTITY");
  const notes = [
    ...(fields.length > 0 ? [fields.join("; ")] : []),
    ...description.notes,
    ...(isPending
      ? describeReplacedValues(step.change, application.values, { ...storedRecord, ...record, fields: storedFields })
      : []),
    ...(isPending ? describeNameAccess(application, isUnexplained) : []),
    ...requests.map(describeRequest),
    ...describeChangesSince(application, isFullRecord(storedRecord) ? storedRecord.steps : []),
    ...affects.map((other) => `${describePending(other)} will then need its approvals again`),
  ];
  return {
    application,
    step,
    ledgerEffect: effect?.status,
    description: {
      ...description,
      ...describeRemarks(rules, profile, step, application.values),
    },
    shown: { ...withEffect(describeStep(step, application.values), effect?.lines), notes },
  };
}

/** @throws VERIFY_DIGEST for the rules of another register */
export async function fetchRules(client: RegisterClient, register: string): Promise<Rules> {
  const rules = parseRules((await client.rules(register)).text);
  checkAgreement(`the rules of ${register}`, { register: rules.register === register });
  return rules;
}

/**
 * Remarks to print with a step: the state that it leaves the record in (such as "declared" for a birth that is not
 * registered yet), the step that must follow, the offices in which nobody can approve it, and the command that writes
 * its certificate.
 */
export function describeRemarks(
  rules: Rules,
  profile: Profile | undefined,
  step: Step,
  values: readonly FieldValue[] = [],
): Pick<ApplicationDescription, "resultingState" | "nextStep" | "vacancyText" | "certificateCommand"> {
  const { register, record, name, applicant } = step;
  const { to, needs = [] } = rules.steps[name] ?? {};
  const resultingState = setsPastLastDay(rules, step, values) ? expiredState : to;
  const nextStep = profile?.states[resultingState ?? ""]?.next;
  const [kind] = certificateKindsOf(rules, name);
  return {
    ...(rules.held.length === 0 &&
      resultingState !== undefined &&
      resultingState !== "registered" && { resultingState }),
    ...(nextStep !== undefined && { nextStep: describeNextStep(rules, record, nextStep) }),
    ...(kind !== undefined && {
      certificateCommand: `attestry register certificate ${register} ${record} --key KEY.pem --out FILE.pdf`,
    }),
    vacancyText: describeVacancies(findVacancies(rules, needs, applicant)),
  };
}

type FieldValue = Pick<RegisterValue, "field" | "value">;

/** The time zone in which a day ends last. */
const latestZone = "Etc/GMT+12";

/** Whether the step leaves a record that would be in force with a last day that has passed, as after a mistyped year. */
function setsPastLastDay(rules: Rules, { name }: Step, values: readonly FieldValue[]): boolean {
  const { from = [], to } = rules.steps[name] ?? {};
  const lastDay = unlessRemoved(values.find(({ field }) => field === rules.expires)?.value);
  if (lastDay === undefined || !(to === undefined ? from : [to]).every((state) => canExpire(rules, state)))
    return false;
  return isExpiredOn(lastDay, formatLocalDay(Date.now() / 1000, latestZone));
}

/** As `formatApplication`, with what the rules say about who approves the step. */
export function formatApplicationFor(
  { steps, apart, officials }: Rules,
  { name, change, applicant }: Step,
  values: readonly RegisterValue[] | undefined,
  record: Pick<RegisterRecord, "holders" | "entries">,
): ApplicationDescription {
  const barredOffices = apart.filter((office) => officials[office]?.includes(applicant));
  return formatApplication(change, values, record, steps[name]?.needs, barredOffices);
}

/** Fetches the record. If it does not exist yet, returns an empty one with version 0 for the step to open. */
export function findRecord(client: RegisterClient, register: string, number: string): Promise<CurrentRecord> {
  return client.record(register, number).catch(fallbackIf(hasCode("NOT_FOUND"), emptyRecordOf(number)));
}

function emptyRecordOf(number: string): CurrentRecord {
  return { number, version: 0, holders: [], entries: [], parcels: [] };
}

export function isFullRecord(record: CurrentRecord): record is RegisterRecord {
  return "steps" in record;
}
