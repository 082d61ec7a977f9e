/** Shows how far a working copy is, or why a recording cannot be decoded or rendered. */
import type { AttestryError } from "@attestry/core";
import type { VNode } from "preact";
import { Button } from "../../../../parts/button.tsx";
import { FailureAlert } from "../../../../parts/failure-alert.tsx";
import { Progress } from "../../../../parts/progress.tsx";
import type { VaultContext } from "../../vault-context.ts";
import { useWorkingCopyWords, type WorkingCopyState } from "./use-media.ts";

export function MediaProblem({
  context,
  error,
}: {
  readonly context: VaultContext;
  readonly error: AttestryError;
}): VNode {
  const problems: Partial<Record<string, string>> = useWorkingCopyWords().problems;
  const text = problems[String(error.data["problem"])] ?? problems[error.code];
  return <FailureAlert words={text === undefined ? context.words : { errors: { [error.code]: text } }} error={error} />;
}

/** Nothing, once the copy is there. */
export function CopyStatus({
  context,
  state,
}: {
  readonly context: VaultContext;
  readonly state: WorkingCopyState;
}): VNode | null {
  const words = useWorkingCopyWords();
  const { copy, progress, problem, retry } = state;
  if (copy !== undefined) return null;
  if (problem === undefined)
    return (
      <Progress
        label={progress === undefined ? words.waiting : words.making}
        fraction={progress}
        detail={words.madeOnce}
      />
    );
  return (
    <>
      <MediaProblem context={context} error={problem} />
      <p>
        <Button label={words.retry} onClick={retry} />
      </p>
    </>
  );
}
