/** What a register of proofs only tells whoever has one of its files: the step that names it, and what has ended it. */

import { confirmsFiles, publishableGrantsOf } from "@attestry/core/internal/register";
import { type Grants, isGranted, type Rules } from "@attestry/core/register";
import type { HistoryStep } from "../model/history-step.ts";
import { maySealOriginals, parentFields } from "../records/audience/sealed-original.ts";
import { fieldsSetBy } from "../records/field-values.ts";
import type { ReadContext } from "../store/state/register-context.ts";

/** What the proof of a step and its standing need. It has no value and no name. */
const proofGrants: Grants = ["record", "state", "step", "holders", "entries", "parcels", "links", "field names"];

/** Whether the step's files are confirmed: a feed has brought them, or the step would be public. */
export function confirmsFilesOf(rules: Rules, { origin, feedKind, parsedStep }: HistoryStep): boolean {
  // The step's name would tell of the adoption.
  if (feedKind === "adoption") return false;
  return confirmsFiles(rules) && (origin === "feed" || isGranted(publishableGrantsOf(rules), "step", parsedStep.name));
}

/**
 * Whether this step or a later one has changed a birth's parent. An adoption seals the files up to there, so a file's
 * holder could tell it from a correction that did not.
 * @throws UNAVAILABLE_MISMATCH
 */
export async function precedesNewParent(context: ReadContext, { entry, parsedStep }: HistoryStep): Promise<boolean> {
  const { register, record } = parsedStep;
  if (!maySealOriginals(context, register)) return false;
  const changes = (await context.reader.readSteps(register, record)).slice(1).filter((step) => step.entry >= entry);
  return fieldsSetBy(changes).some(({ name }) => parentFields.includes(name));
}

/**
 * The context for the answer about one file. The register counts as published in it, so that whatever hides a single
 * record from the public, such as a seal, hides it from a file's holder too.
 */
export function asFileHolder(context: ReadContext, register: string): ReadContext {
  const { ruleBook } = context;
  const file = ruleBook.current(register);
  const visibility = { ...file.rules.visibility, public: [...publishableGrantsOf(file.rules), ...proofGrants] };
  const openFile = { ...file, rules: { ...file.rules, visibility } };
  return {
    ...context,
    ruleBook: { ...ruleBook, current: (name) => (name === register ? openFile : ruleBook.current(name)) },
  };
}
