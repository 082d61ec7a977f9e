/** Buttons by which a clerk issues the certified copy of each of an order's documents, the newest first. */

import type { RegisterRecord, RegisterStep } from "@attestry/core/client";
import { isExpunged, parseStepMeaning, profileLabelOf, statesTerms } from "@attestry/core/internal/register";
import type { Rules } from "@attestry/core/register";
import type { VNode } from "preact";
import { useEffect, useState } from "preact/hooks";
import { Button } from "../../../parts/button.tsx";
import { useOrderWords } from "../../../parts/order-words.ts";
import { usePaperLanguage } from "../../../parts/paper-language.tsx";
import { ProblemAlert } from "../../../parts/problem-alert.tsx";
import { formatIsoDate } from "../../../parts/time.tsx";
import { profileOf } from "../../../profiles.ts";
import type { Session } from "../../../session.ts";
import { useShell } from "../../../shell.ts";
import { useAction } from "../../../use-action.ts";
import { createRegistersClient } from "../register-client.ts";
import { applyHref } from "../register-hrefs.ts";

interface OrderCopyButtonsProps {
  readonly record: RegisterRecord;
  readonly rules: Rules;
  readonly session: Session;
}

/** Tells a reader who cannot issue a certified copy where to get one. */
export function OrderCopyHint(): VNode {
  return <p>{useOrderWords().words.copy.askClerk}</p>;
}

/** The order's documents, each with its step. A correction's documents replace those of the step that it corrects. */
function listDocuments(steps: readonly RegisterStep[]): Map<string, RegisterStep> {
  const documentsOf = (step: RegisterStep): readonly string[] => parseStepMeaning(step).documents;
  const standing = steps.filter(({ canceledBy }) => canceledBy === undefined);

  return new Map(
    standing
      .filter(({ corrects }) => corrects === undefined)
      .flatMap((step) => {
        const replacement = standing.findLast(
          (later) => later.corrects?.application === step.application && documentsOf(later).length > 0,
        );
        return documentsOf(replacement ?? step).map((hash) => [hash, step] as const);
      }),
  );
}

export function OrderCopyButtons({ record, rules, session }: OrderCopyButtonsProps): VNode | null {
  const { language } = useShell();
  const paper = usePaperLanguage();
  const { copy: words } = useOrderWords().words;
  const { busy, error, run } = useAction();
  const [objectUrl, setObjectUrl] = useState<string>();
  useEffect(() => () => objectUrl && URL.revokeObjectURL(objectUrl), [objectUrl]);
  const { register, number, steps, entries } = record;
  const isCanceled = steps[0]?.canceledBy !== undefined;
  if (isCanceled || isExpunged(rules, { entries: entries.map(({ id, kind }) => ({ id, kind })) })) return null;
  const stepByHash = listDocuments(steps);
  const hasTerms = ({ name }: { readonly name: string }): boolean => statesTerms(rules, rules.steps[name]);
  const hasOrderDocument = [...stepByHash.values()].some(hasTerms);
  const canFile = rules.steps["file-order"]?.from.includes(record.expiredFrom ?? record.state) === true;
  function labelOf(hash: string, step: RegisterStep): string {
    const hashes = [...stepByHash.keys()].filter((other) => stepByHash.get(other) === step);
    const label = labelOfStep(step);
    return hashes.length === 1 ? label : words.oneOf(label, hashes.indexOf(hash) + 1, hashes.length);
  }
  function labelOfStep(step: RegisterStep): string {
    if (hasTerms(step) && [...stepByHash.values()].filter(hasTerms).length === 1) return words.issue;

    const day = formatIsoDate(step.registeredAt, language) ?? step.registeredAt;
    if (step === steps[0]) return words.issueOriginal(day);
    return words.issueOfStep(profileLabelOf(profileOf(register), "steps", step.name, language), day);
  }
  const issue = (hash: string): Promise<boolean> =>
    run(async () => {
      setObjectUrl(undefined);
      const pdf = await createRegistersClient(session).orderCopy(register, number, paper.language, hash);
      setObjectUrl(URL.createObjectURL(new Blob([pdf as BlobPart], { type: "application/pdf" })));
    });
  const ownProblems = new Map([
    ["NOT_FOUND", words.missing],
    ["MALFORMED_REQUEST", words.unreadable],
  ]);
  const ownProblem = error && ownProblems.get(error.code);
  const name = `order-${number}`.replaceAll(/[^\p{L}\p{N}.-]+/gu, "-");
  return (
    <>
      {ownProblem ? (
        <p class="stopped" role="alert">
          {ownProblem}
        </p>
      ) : (
        error && <ProblemAlert error={error} />
      )}
      {!hasOrderDocument && (
        <p>
          {words.none} {canFile && <a href={applyHref(register, number, { step: "file-order" })}>{words.add}</a>}
        </p>
      )}
      {paper.choice}
      <div class="buttons">
        {[...stepByHash].reverse().map(([hash, step]) => (
          <Button key={hash} label={labelOf(hash, step)} disabled={busy} onClick={() => issue(hash)} />
        ))}
        {objectUrl !== undefined && (
          <a class="usa-button" href={objectUrl} download={`${name}.pdf`}>
            {words.save}
          </a>
        )}
      </div>
      <p role="status">{busy && words.busy}</p>
    </>
  );
}
