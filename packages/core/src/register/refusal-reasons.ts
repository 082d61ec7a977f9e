/**
 * Why an application waits or is refused. Codes are for programs and never change; each comes with a readable message.
 */

/** The step cannot be registered as it is. Maps each code to its meaning. */
export const refusals = {
  RULES: "The step names a rule file that is not in force.",
  STEP: "The register's rules have no such step.",
  STRANGER: "No required approver has signed: a stranger cannot block a record.",
  OWN_REQUEST: "The applicant cannot also approve the step as an officer.",
  NUMBER: "The number is already assigned; numbers are never reused.",
  RECORD: "There is no record with that number, or a record that the step needs was not supplied.",
  VERSION: "The record has changed since the application was made.",
  STATE: "The step is not allowed in the record's state.",
  LAPSED: "The deadline for approvals has passed.",
  CHANGE: "The step does not allow this change.",
  SHARES: "Shares do not add up to one, or a holder would transfer more than they hold.",
  PARTY: "A named party has no such right in the record.",
  ENTRY: "A named entry is not in the record.",
  JOINT: "A joint holding would be severed as a side effect.",
  BURDEN: "A burden would not carry over to the next title.",
  PARCEL: "Land would be in two open titles, or be lost, or come from nowhere.",
  INSTRUMENT: "The step's supporting document is missing.",
} as const;

/** The application keeps its priority, and is decided again when something changes. */
export const waits = {
  APPROVALS: "Approvals are missing.",
  SECOND_OFFICIAL: "A second official must approve, since one official must not decide this alone.",
  OWN_INTEREST: "An official who is a party to the record or the change cannot also approve it as an official.",
  IMPOSSIBLE: "The application cannot be registered as things stand. It waits to be withdrawn or refused.",
  EARLIER: "An earlier application on the same record has priority.",
  RESERVED: "Another party has reserved priority.",
  RESTRICTED: "An entry of the record blocks this step until its holder approves, or an order lifts it.",
  OBJECTION: "An objection is open.",
  NOTICE: "The objection period is still running.",
} as const;

export type RefusalReason = keyof typeof refusals;
export type WaitReason = keyof typeof waits;

/** Thrown by a failed check; `decide` turns it into its answer. */
export class StepRefusedError extends Error {
  override readonly name = "Refused";
  readonly reason: RefusalReason;

  constructor(reason: RefusalReason, message: string) {
    super(message);
    this.reason = reason;
  }
}

export function refuseStep(reason: RefusalReason, message: string): never {
  throw new StepRefusedError(reason, message);
}

/** What `work` gives; undefined if it refuses the step. */
export function unlessRefused<T>(work: () => T): T | undefined {
  try {
    return work();
  } catch (error) {
    if (error instanceof StepRefusedError) return undefined;
    throw error;
  }
}
