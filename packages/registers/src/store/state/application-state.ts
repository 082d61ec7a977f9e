/** An application as a state machine: its states, the transitions between them, and the reasons for them. */
import { AttestryError, encodeHex, sha256 } from "@attestry/core";
import { secondsPerDay } from "@attestry/core/internal/units";
import type { Hash, RefusalReason, Step, WaitReason } from "@attestry/core/register";
import { digestOf } from "@attestry/notary/internal/collections";
import type { SealedContent } from "@attestry/platform/internal/keys";
import { parseStoredStep } from "../../fields/stored-step.ts";
import type { StoredApplication } from "../register-store.ts";

export type ApplicationPhase = StoredApplication["state"];

/**
 * The states that may follow each state. An undecided application is evaluated again on every change, so it can
 * go back to waiting, as when the ledger takes another step first.
 */
const transitions: Readonly<Record<ApplicationPhase, readonly ApplicationPhase[]>> = {
  /** No party that the step concerns has signed. The application blocks nothing, and is deleted after a day. */
  received: ["received", "waiting", "submitted", "registered", "refused"],
  /** The application has its priority, and waits for approvals, a deadline, another application or the log. */
  waiting: ["waiting", "submitted", "registered", "refused"],
  /** The rules allow the step, and it is on its way to the register's ledger, which may already have accepted it. */
  submitted: ["waiting", "submitted", "registered", "refused"],
  registered: [],
  refused: [],
};

/** Reasons besides those of the rules engine. */
type NotaryReason =
  /** Nobody has signed the application. */
  | "UNSIGNED"
  /** The rules allow the step: it waits only for the ledger or the log, or is registered. */
  | "ALLOWED"
  /** The ledger got new rules before it accepted the step. */
  | "RULES_CHANGED"
  /** The decision depends on time that nothing confirms. */
  | "CLOCK_UNCONFIRMED"
  /** The court's order that asked for the step has ended. */
  | "ORDER_ENDED"
  /** The record's dates would break a comparison. */
  | "DATES"
  | "REFUSED_BY_OFFICER"
  | "REFUSED_BY_PARTY"
  | "WITHDRAWN"
  /** The application's row was changed before the log had facts about applications. */
  | "ALTERED"
  /** The application was stored before reasons had codes. */
  | "UNKNOWN";

export type ReasonCode = RefusalReason | WaitReason | NotaryReason;

export interface ApplicationStatus {
  readonly state: ApplicationPhase;
  readonly code: ReasonCode;
  /** For people; it may be a user's own text. Programs use `code`. */
  readonly message: string;
}

/** A stored application, with its step parsed. */
export interface RegisterApplication
  extends ApplicationStatus,
    Omit<StoredApplication, "step" | "reason" | "reasonCode"> {
  readonly step: Step;
  /** The encoded step, whose SHA-256 the approvers sign. */
  readonly bytes: Uint8Array;
}

/** A new application for a step that has its number. */
export function createApplication(step: Step, bytes: Uint8Array): RegisterApplication {
  const { register, record, at } = step;
  const status: ApplicationStatus = { state: "received", code: "UNSIGNED", message: "Nobody has signed it yet." };
  return { register, record, ...at, step, bytes, approvals: [], supplied: [], ...status };
}

/** The application in its next state. @throws CONFLICT_EXISTS when that state cannot follow the present one */
export function transition(
  application: RegisterApplication,
  { state, code, message }: ApplicationStatus,
): RegisterApplication {
  const { number, state: currentState } = application;
  if (transitions[currentState].includes(state)) return { ...application, state, code, message };
  throw new AttestryError("CONFLICT_EXISTS", `Application ${number} is ${currentState}, and cannot become ${state}.`);
}

export function isDecided({ state }: Pick<ApplicationStatus, "state">): boolean {
  return transitions[state].length === 0;
}

/** Whether the application is pending, and so has priority over later applications. */
export function isPending({ state }: Pick<ApplicationStatus, "state">): boolean {
  return state === "waiting" || state === "submitted";
}

/** The hash that approvers sign. */
export function stepHashOf({ bytes }: Pick<RegisterApplication, "bytes">): Hash {
  return encodeHex(sha256(bytes));
}

/** Seconds that an unsigned application is stored. */
export const unsignedTtlSeconds: number = secondsPerDay;

/**
 * What the seal of an application covers while no concerned party has signed it. It is not in the log, since anybody can
 * make one. Its number still decides its later priority, so its row must not be forgeable.
 */
export function unsignedSealContentOf(application: StoredApplication): SealedContent {
  return ["received application", digestOf(application)];
}

/** @throws MALFORMED_STEP */
export function parseApplication({
  step: bytes,
  reason: message,
  reasonCode,
  ...row
}: StoredApplication): RegisterApplication {
  return { ...row, step: parseStoredStep(bytes), bytes, code: reasonCode as ReasonCode, message };
}

export function encodeApplication(application: RegisterApplication): StoredApplication {
  const { register, number, record, time, bytes, approvals, state, code, supplied, signedAt, decidedAt } = application;
  const reason = application.message.replaceAll("\0", ""); // PostgreSQL's text type cannot store this character
  return {
    register,
    number,
    record,
    time,
    step: bytes,
    approvals,
    state,
    reason,
    reasonCode: code,
    supplied,
    ...(application.notes && { notes: application.notes }),
    signedAt,
    decidedAt,
  };
}
