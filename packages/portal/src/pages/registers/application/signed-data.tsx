/** Shows what is signed, apart from what the office only says. */

import { describeStep, type LedgerEffect, withEffect } from "@attestry/core/internal/signing";
import { type Step, stepHash } from "@attestry/core/register";
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { HashText } from "../../../parts/hash-text.tsx";
import { Icon } from "../../../parts/icons.tsx";
import type { ApplicationWords } from "../display-context.ts";
import type { People } from "../people.ts";
import { listRelabeledTerms } from "./signed-terms.ts";

interface SignedDataProps {
  readonly words: ApplicationWords;
  readonly step: Step;
  readonly people: People;
}

/** Says what in the list of changes is only the office's word. */
export function WordingNote({ words: { signedData: words, terms }, step, people }: SignedDataProps): VNode {
  const relabeled = listRelabeledTerms(step, terms, people).map(([term, label]) => words.signedTerm(term, label));
  return (
    <p class="holders__note">
      {words.officesWord} {relabeled.length > 0 && words.signedTerms(relabeled.join(", "))}
    </p>
  );
}

/** Every member of the step, in the lines that `attestry register approve` prints, so that the two can be compared. */
export function SignedData({
  words: { signedData: words },
  step,
  people,
  effect,
}: SignedDataProps & { readonly effect: LedgerEffect | undefined }): VNode {
  const [isOpen, setOpen] = useState(false);
  const { title, changes, details } = withEffect(describeStep(step, [...people.checkedValues.values()]), effect?.lines);
  return (
    <details class="panel" onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
      <summary>
        <h3>{words.heading}</h3>
        <Icon name="chevron" />
      </summary>
      <div class="panel__body">
        <p>{words.text}</p>
        <p>
          <HashText hex={stepHash(step)} />
        </p>
        {/* biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard scrolls it */}
        <pre class="exactly" lang="en" tabIndex={0}>
          {isOpen && [title, ...changes, ...details].join("\n")}
        </pre>
      </div>
    </details>
  );
}
