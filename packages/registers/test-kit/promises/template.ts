/** How the stories use one shipped template. */
import type { Entry, Request, TrueRecord } from "./model.ts";
import type { Signer } from "./people.ts";

export interface StepChoices {
  /** For a step that opens a record, a blank one. */
  readonly record: TrueRecord;
  /** Whoever buys, lends or asks: a citizen, or an official on private business. */
  readonly person: Signer;
  readonly otherRecords: readonly TrueRecord[];
  /** A text that no other application has. */
  readonly text: string;
  /** A date, counted in days from today. */
  date(days: number): string;
  /** One of the record's entries of these kinds. */
  entry(...kinds: string[]): Entry | undefined;
}

/** Fills in the step's form. The result is undefined or false if nobody would choose this step for the record. */
export type OrdinaryStep = (choices: StepChoices) => Request | undefined | false;

export type StartingRecord = Partial<Pick<TrueRecord, "owners" | "isJoint" | "fields" | "parcels">> & {
  /** The state in the office's old table, and the state that it stands for. Default: in force. */
  readonly state?: readonly [written: string, meant: string];
  readonly entries?: readonly Omit<Entry, "id">[];
};

export interface Template {
  readonly register: string;
  /** The state of a record in force. */
  readonly inForce: string;
  /** Whether the office certifies the files of its entries, as a court does. */
  readonly certifiesFiles?: boolean;
  /** Those who have private business with the register. */
  readonly parties: readonly Signer[];
  /** The records that each story imports first. */
  startingRecords(date: StepChoices["date"]): readonly StartingRecord[];
  readonly steps: Readonly<Record<string, OrdinaryStep>>;
  /** The states and the kinds of entries that mean "somebody has asked, and the office must answer". */
  readonly awaitsOffice: readonly string[];
  /** The columns of an old table, besides number, state and end date: the template's name, the office's, and a value. */
  readonly columns: readonly (readonly [name: string, ownName: string, value: string])[];
}
