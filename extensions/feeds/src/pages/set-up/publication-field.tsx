/** Asks what the public gets of a followed register. */
import type { FeedSettings } from "@attestry/core/client";
import type { Publication } from "@attestry/core/internal/register";
import type { VNode } from "preact";
import type { FeedWords } from "../feed-frame.tsx";

interface PublicationFieldProps {
  readonly words: FeedWords["publication"];
  /** What the choice `records` shows in this register. */
  readonly publishable: Publication;
  readonly value: FeedSettings["publishes"];
  onChange(value: FeedSettings["publishes"]): void;
}

export function PublicationField({ words, publishable, value, onChange }: PublicationFieldProps): VNode {
  const choices = [
    ["proofs", "proofs"],
    ["records", publishable],
  ] as const;
  return (
    <fieldset class="feeds__publication" aria-describedby="publication-hint">
      <legend>{words.question}</legend>
      {choices.map(([choice, shows]) => (
        <label key={choice}>
          <input type="radio" name="publishes" checked={value === choice} onChange={() => onChange(choice)} />
          <span>
            <strong>{words.names[shows]}</strong> {choice === "proofs" && words.recommended}
            <br />
            {words.texts[shows]}
          </span>
        </label>
      ))}
      <p id="publication-hint">{words.hint}</p>
    </fieldset>
  );
}
