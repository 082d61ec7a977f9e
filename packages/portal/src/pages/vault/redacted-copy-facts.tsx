/** What tells the redacted copies of one original apart: when each was made, and what its signed recipe hides. */
import { parseProofFile } from "@attestry/core";
import type { VaultObject } from "@attestry/core/client";
import type { VNode } from "preact";
import { notary } from "../../notary-api.ts";
import { FailureAlert } from "../../parts/failure-alert.tsx";
import { describeRecipe } from "../../parts/recording/recipe-lines.ts";
import { Time } from "../../parts/time.tsx";
import { useShell } from "../../shell.ts";
import { useRemote } from "../../use-remote.ts";
import { recording as en } from "../../words/en/recording.ts";
import { recording as es } from "../../words/es/recording.ts";
import type { VaultWords } from "./vault-context.ts";

interface RedactedCopyFactsProps {
  readonly words: VaultWords;
  readonly copy: VaultObject;
}

/** More lines than these begin closed, so that a list of files stays short. */
const maxOpenLines = 4;

export function RedactedCopyFacts({ words, copy }: RedactedCopyFactsProps): VNode {
  const { language } = useShell();
  const { value: proof, problem } = useRemote(
    async () => parseProofFile(await notary.proofFile(copy.entryIndex)),
    copy.id,
  );
  const recipe = proof?.statement.recipe;
  const lines = recipe === undefined ? [] : describeRecipe({ en, es }[language], recipe, language);
  const labels = words.storedFile.redactedCopy;

  return (
    <div class="redacted-copy">
      <p>
        {labels.made} <Time at={copy.storedAt} />.{" "}
        {copy.newerCopy && <a href={`/vault/${copy.newerCopy}`}>{labels.newer}</a>}
      </p>
      {problem && <FailureAlert words={words} error={problem} />}
      {lines.length > 0 && (
        <details open={lines.length <= maxOpenLines}>
          <summary>{labels.hides}</summary>
          <ul>
            {lines.map(([text, reason], index) => (
              <li key={index}>
                {text} {reason !== undefined && <q>{reason}</q>}
              </li>
            ))}
          </ul>
        </details>
      )}
    </div>
  );
}
