/** The answers that officials gave when a question about the dates stopped their approval. */
import type { ApplicationState } from "@attestry/core/client";
import type { Rules } from "@attestry/core/register";
import type { VNode } from "preact";
import { Time } from "../../../parts/time.tsx";
import type { ApplicationWords } from "../display-context.ts";
import { shortCode } from "../party-name.tsx";

interface AnswersProps {
  readonly words: ApplicationWords["question"];
  readonly answers: ApplicationState["answers"];
  readonly names: Rules["names"];
}

export function Answers({ words, answers, names }: AnswersProps): VNode | null {
  if (answers === undefined) return null;
  return (
    <section aria-labelledby="answers">
      <h2 id="answers">{words.answered}</h2>
      <ul class="changes">
        {answers.map(({ question, text, party, answeredAt }) => (
          <li key={party} class="changes__one">
            <p lang="en">{question}</p>
            <strong>
              <bdi>{text}</bdi>
            </strong>
            <span class="holders__note">
              <bdi>{names[party] ?? shortCode(party)}</bdi> · <Time at={answeredAt} isDateOnly />
            </span>
          </li>
        ))}
      </ul>
    </section>
  );
}
