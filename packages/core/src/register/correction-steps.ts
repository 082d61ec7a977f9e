/**
 * The steps by which an agency corrects or cancels one of its own entries (docs/format/register.md#corrections). They are
 * ordinary steps, so a verifier or a ledger needs to know nothing about them.
 */
import type { Hash } from "./record-state.ts";
import type { Rules, StepRule } from "./register-rules.ts";

export const correctionStepName = "correct-mistake";

/** Cancels a reservation. Every other correction waits until the reservation has ended. */
export const reservationCorrectionName = "correct-mistake in a reservation";

/** The field in which a correction gives its reason. It belongs to the record's history, and not to the record. */
export const correctionReasonField = "correction-reason";

/** In a step's name, the state of a record that was opened by mistake. The rules map it to a state without force. */
export const canceledState = "canceled";

/** The entry that a correction is about. */
export interface Mistake {
  readonly application: number;
  /** False if the entry stands, with other values or documents. */
  readonly isCanceled: boolean;
  /** For the corrections of a whole import, which are approved together: the number of the first one's application. */
  readonly set?: number;
}

export const isCorrectionName = (name: string): boolean =>
  /^correct-mistake( by name| in a reservation)?( to |$)/.test(name);

/** Whether the step cancels a whole record, which then counts as recorded in error. */
export const cancelsRecord = (name: string): boolean => isCorrectionName(name) && name.endsWith(` to ${canceledState}`);

/** Whether a correction has ended the whole effect of a document's step. */
export function isRecordedInError({
  ended,
}: {
  readonly ended?: { readonly name: string; readonly isPartly?: boolean };
}): boolean {
  return ended !== undefined && isCorrectionName(ended.name) && ended.isPartly !== true;
}

/** A step of a record's history, as the API describes it. */
interface DescribedStep {
  readonly name: string;
  readonly application: number;
  readonly corrects?: Mistake;
  readonly canceledBy?: number;
}

/** The applications that gave an entry other values or documents, and still stand. */
export function listCorrections(steps: readonly DescribedStep[], entry: number): number[] {
  return steps.flatMap(({ application, corrects, canceledBy }) =>
    corrects?.application === entry && !corrects.isCanceled && canceledBy === undefined ? application : [],
  );
}

export function isCanceledRecord(steps: readonly DescribedStep[]): boolean {
  return steps.some(({ name, canceledBy }) => cancelsRecord(name) && canceledBy === undefined);
}

/**
 * A rule has one resulting state, so each state has its own step.
 * @param isByName whether somebody who has no key, and so cannot consent, loses or gains by the correction
 */
export function correctionNameOf(state: string | undefined, isByName = false): string {
  return [correctionStepName, isByName && "by name", state && `to ${state}`].filter(Boolean).join(" ");
}

/** The steps that say what can happen to a record. A correction can undo any of them, so it says nothing about that. */
export function ordinaryStepsOf({ steps }: Pick<Rules, "steps">): [name: string, rule: StepRule][] {
  return Object.entries(steps).filter(([name]) => !isCorrectionName(name));
}

/** A correction's first instrument: zeros, its set in 8 bytes, 1 to correct or 2 to cancel, and the application in 8 bytes. */
export function encodeMistake({ application, isCanceled, set = 0 }: Mistake): Hash {
  const toHex = (number: number): string => number.toString(16).padStart(16, "0");
  return `${toHex(set)}${isCanceled ? "02" : "01"}${toHex(application)}`.padStart(64, "0");
}

export function parseMistake(instrument: Hash = ""): Mistake | undefined {
  const [, setDigits = "", action, number] = /^0{30}([0-9a-f]{16})0([12])([0-9a-f]{16})$/.exec(instrument) ?? [];
  if (number === undefined) return undefined;

  const set = Number.parseInt(setDigits, 16);
  return { application: Number.parseInt(number, 16), isCanceled: action === "2", ...(set > 0 && { set }) };
}
