/** Warnings for an officer to check before approving an application. They are advisory: people decide. */
import type { ApplicationWarning } from "@attestry/core/client";
import { charges, type Decision, type RecordState, type Rules, type Step } from "@attestry/core/register";
import type { RegisterReader } from "../state/reader.ts";

export interface Warned {
  /** The application's own number. */
  readonly application: number;
  readonly rules: Rules;
  readonly step: Step;
  readonly decision: Decision;
  /** Seconds of Unix time. */
  readonly now: number;
  readonly read: (record: string) => Promise<RecordState | undefined>;
  readonly reader: RegisterReader;
}

/** Seconds before an application's deadline at which the warning starts. */
const soon = 5 * 24 * 3600;

export async function findWarnings(asked: Warned): Promise<ApplicationWarning[]> {
  const { step, decision, now, read } = asked;
  const record = await read(step.record);
  return [
    ...(await likenessWarnings(asked, record)),
    ...(await repetitionWarnings(asked)),
    ...chargeWarnings(step, record),
    ...timeWarnings(decision, now),
  ];
}

/** Earlier pending applications for the same step on the same record. */
async function repetitionWarnings({ application, step, reader }: Warned): Promise<ApplicationWarning[]> {
  const asked = contentOf(step);
  const waiting = await reader.listWaiting(step.register, [step.record]);
  const same = waiting.filter((other) => other.number < application && contentOf(other.step) === asked);
  return same.map(({ number }) => ({ code: "REPEATED", message: `Application ${number} requests the same change.` }));
}

/** What a step does, without the salted hashes, which differ each time. */
function contentOf({ record, name, change }: Step): string {
  return JSON.stringify([record, name, change], (key, value: unknown) => (key === "digest" ? undefined : value));
}

/** Warns of possible duplicates, but only for steps that change the record's state, not for each later certificate. */
async function likenessWarnings(
  { rules, step, reader }: Warned,
  record: RecordState | undefined,
): Promise<ApplicationWarning[]> {
  const to = rules.steps[step.name]?.to;
  if (rules.held.length > 0 || to === undefined || to === record?.state) return [];
  const records = await reader.findAlike(step.register, step.record, step.at.number);
  return records.length === 0 ? [] : [{ code: "DUPLICATE", message: `It looks like ${records.join(", ")}.`, records }];
}

/** Warns of each charge that stays on the record in a transfer, since the buyer takes it over. */
function chargeWarnings({ change }: Step, record: RecordState | undefined): ApplicationWarning[] {
  if (record === undefined || !change.some(({ verb }) => verb === "move")) return [];
  const ended = new Set(change.flatMap((one) => (one.verb === "end" ? [one.entry] : [])));
  return charges(record).flatMap(({ id, kind }) =>
    ended.has(id) ? [] : [{ code: "CHARGE" as const, message: `The ${kind} ${id} stays on the record.` }],
  );
}

function timeWarnings(decision: Decision, now: number): ApplicationWarning[] {
  if (decision.decision !== "wait" || decision.missing.length === 0 || decision.until === undefined) return [];
  const left = decision.until - now;
  if (left > soon) return [];
  const day = new Date(decision.until * 1000).toISOString().slice(0, 10);
  return [{ code: "RUNS_OUT", message: `Approvals are missing, and the deadline is ${day}.` }];
}
