/** The verdicts on the files that are attached to a PDF. */
import type { VNode } from "preact";
import { verdictHeadlineOf } from "../../parts/verdict-headline.ts";
import type { VerifyResult } from "../../verify/verify-messages.ts";
import type { VerifyWords } from "./verify-words.ts";

interface AttachmentsProps {
  readonly words: VerifyWords;
  readonly attachments: NonNullable<VerifyResult["attachments"]>;
}

export function Attachments({ words, attachments }: AttachmentsProps): VNode {
  return (
    <section class="attachments">
      <h3>{words.attachments.heading}</h3>
      {"refusal" in attachments ? (
        <p>{words.container.refusals[attachments.refusal]}</p>
      ) : (
        <>
          <p>{words.attachments.text}</p>
          <ul>
            {attachments.map(({ name, answer, unopened }, index) => (
              <li key={index} data-outcome={answer.outcome} data-standing={answer.standing.state}>
                <bdi>{name}</bdi>: <strong>{verdictHeadlineOf(words.verdicts, answer).title}</strong>{" "}
                {answer.report &&
                  answer.standing.state !== "in_force" &&
                  verdictHeadlineOf(words.verdicts, answer).sentence}{" "}
                {unopened && words.attachments.unopened}
              </li>
            ))}
          </ul>
        </>
      )}
    </section>
  );
}
