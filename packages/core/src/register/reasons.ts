/** Why an application waits or is refused. Codes are for programs and never change; each comes with a sentence for people. */

/** The application is closed and must be made again. Maps each code to its meaning. */
export const refusals = {
  RULES: "The step rests on another rule file than the one in force.",
  STEP: "The register's rules know no such step.",
  STRANGER: "Nobody whose approval is needed has signed: a stranger cannot hold up a record.",
  OWN_REQUEST: "Who asks for a step cannot approve it as an officer too.",
  NUMBER: "The number was given before; numbers are never used again.",
  RECORD: "There is no record with that number, or one that the step needs did not come with it.",
  VERSION: "The record has changed since the application was made.",
  STATE: "The record is in a state that the step does not start from.",
  LAPSED: "The time to collect the approvals is over.",
  CHANGE: "The change does what this step is not for.",
  SHARES: "Shares do not add up to one, or somebody would give more than they have.",
  PARTY: "Somebody is named who has no such right in the record.",
  ENTRY: "An entry is named that the record does not have.",
  JOINT: "A joint holding would be broken up in passing.",
  BURDEN: "A burden would be lost on the way to the next title.",
  PARCEL: "Land would be in two open titles, or be lost, or come from nowhere.",
  INSTRUMENT: "The document that the step rests on is missing.",
} as const;

/** The application keeps its priority, and is decided again when something changes. */
export const waits = {
  APPROVALS: "Approvals are missing.",
  EARLIER: "An earlier application on the same record goes first.",
  RESERVED: "Somebody has reserved the next turn.",
  RESTRICTED: "An entry of the record stops this step until its holder approves, or an order lifts it.",
  OBJECTION: "An objection is open.",
  NOTICE: "The time in which anybody may object still runs.",
} as const;

export type RefusalReason = keyof typeof refusals;
export type WaitReason = keyof typeof waits;

/** Thrown by a failed check; `decide` turns it into its answer. */
export class Refused extends Error {
  override readonly name = "Refused";
  readonly reason: RefusalReason;

  constructor(reason: RefusalReason, message: string) {
    super(message);
    this.reason = reason;
  }
}

export function refuse(reason: RefusalReason, message: string): never {
  throw new Refused(reason, message);
}
