/** The input and output of converting a form into a change. */

import type { RegisterRecord, RegisterValue } from "@attestry/core/client";
import type { ChangeDraft } from "@attestry/core/internal/draft";
import type { Change, RegisterParty, Rules } from "@attestry/core/register";
import type { ApplicationDraft, PersonInput } from "./application-draft.ts";
import type { StepForm } from "./step-forms.ts";

/** Validation errors, by form part. */
export type FormError =
  | "to"
  | "alsoTo"
  | "whose"
  | "share"
  | "amount"
  | "holders"
  | "parts"
  | "parcels"
  | "joined"
  | "links"
  | "request"
  | `field ${string}`
  | "nothing";

export interface RequestedChange {
  readonly change: readonly Change[];
  /** The plain values whose hashes are in `change`. */
  readonly values: readonly RegisterValue[];
  readonly errors: ReadonlySet<FormError>;
}

export interface FormContext {
  readonly form: StepForm;
  readonly rules: Rules;
  readonly record: RegisterRecord | undefined;
  /** The applicant. */
  readonly applicant: RegisterParty;
}

/** Collects the changes and validation errors from the parts of a form. */
export interface ChangeBuilder extends FormContext, ChangeDraft {
  readonly draft: ApplicationDraft;
  readonly change: Change[];
  readonly errors: Set<FormError>;
  /**
   * The party id of a person, read from the code that was entered. In a step where somebody acts for people without a
   * key, a person without a code gets the salted hash of their name.
   */
  partyOf(person: PersonInput): RegisterParty | undefined;
}
