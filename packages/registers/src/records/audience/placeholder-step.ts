/**
 * The public placeholder for a step that only strangers have signed. The strangers choose the step's keys, hashes and
 * amounts, and could use them to publish a message.
 */
import { type Hash, type RegisterParty, type Step, stepHash } from "@attestry/core/register";

/** Shown in place of a stranger's key. */
export const placeholderParty: RegisterParty = "0".repeat(64);

/** An objection may be signed over this hash, so that anybody can object without seeing the step. */
export function placeholderStepHash(step: Step): Hash {
  return stepHash(toPlaceholderStep(step));
}

/** A well-formed step that says only what is applied for, on which record, and when. It can never be registered. */
export function toPlaceholderStep({ register, rules, record, name, at }: Step): Step {
  return { register, rules, record, name, at, version: 0, change: [], instruments: [], applicant: placeholderParty };
}
