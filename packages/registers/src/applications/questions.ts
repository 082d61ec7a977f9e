/** The question that stops an official who approves unusual dates. The answer stays with the application. */

import { AttestryError, tidyText } from "@attestry/core";
import type { ApplicationState } from "@attestry/core/client";
import type { RegisterParty } from "@attestry/core/register";
import { toIsoTime } from "@attestry/platform/internal/system";
import { readActingRules } from "../store/state/agreed-rules.ts";
import type { RegisterApplication } from "../store/state/application-state.ts";
import type { ReadContext } from "../store/state/register-context.ts";
import { describeComparisons, findBrokenComparisons } from "./compare-dates.ts";

/**
 * Adds the signer's answer, if there is a question for them. Each official answers once.
 * @throws POLICY_QUESTION if the answer is missing
 */
export async function withAnswer(
  context: ReadContext,
  application: RegisterApplication,
  party: RegisterParty,
  answer = "",
): Promise<RegisterApplication> {
  const { register, number, step, notes = [] } = application;
  const rules = await readActingRules(context, register);
  const decidingOffices = rules.steps[step.name]?.needs.flat() ?? [];
  if (!decidingOffices.some((office) => rules.officials[office]?.includes(party))) return application;
  if (notes.some((note) => note.kind === "answer" && note.party === party)) return application;
  const { refusals, questions } = await findBrokenComparisons(context, rules, { step });
  if (questions.length === 0 || refusals.length > 0) return application;
  const question = describeComparisons(questions);
  const text = tidyText(answer);
  if (text === "") {
    const message = `${question.en} Application ${number} is approved only with an answer, which is recorded.`;
    const data = { application: number, comparisons: questions.map(({ name }) => name), text: question };
    throw new AttestryError("POLICY_QUESTION", message, { data });
  }
  const note = { kind: "answer", question: question.en, text, party, time: context.now() } as const;
  return { ...application, notes: [...notes, note] };
}

export function answersOf({ notes = [] }: RegisterApplication): Pick<ApplicationState, "answers"> {
  const answers = notes
    .filter((note) => note.kind === "answer")
    .map(({ question, text, party, time }) => ({ question, text, party, answeredAt: toIsoTime(time) }));
  return answers.length === 0 ? {} : { answers };
}
