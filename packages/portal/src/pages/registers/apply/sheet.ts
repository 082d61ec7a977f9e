/** The input and output of converting a form into a change. */
import type { RegisterRecord, RegisterValue } from "@attestry/core/client";
import type { Change, Hash, Party, Rules } from "@attestry/core/register";
import type { Draft, PersonTyped } from "./draft.ts";
import type { StepForm } from "./options.ts";

/** Validation errors, by form part. */
export type Wrong =
  | "to"
  | "alsoTo"
  | "whose"
  | "share"
  | "amount"
  | "holders"
  | "parts"
  | "joined"
  | "links"
  | `field ${string}`
  | "nothing";

export interface Asked {
  readonly change: readonly Change[];
  /** The plain values whose hashes are in `change`. */
  readonly values: readonly RegisterValue[];
  readonly wrong: ReadonlySet<Wrong>;
}

export interface Form {
  readonly form: StepForm;
  readonly rules: Rules;
  readonly record: RegisterRecord | undefined;
  /** The applicant. */
  readonly applicant: Party;
}

/** Collects the changes and validation errors from the parts of a form. */
export interface Sheet extends Form {
  readonly draft: Draft;
  readonly change: Change[];
  readonly wrong: Set<Wrong>;
  /** Stores the value, and returns its salted hash. */
  hashed(field: string, value: string): Hash;
  /** The person's party: by their code or, where somebody acts for people without a key, by their name alone. */
  partyOf(person: PersonTyped): Party | undefined;
}
