/** A rendering under way, and then the rendered file, or why there is none. The rendering does not need this page. */
import type { AttestryError } from "@attestry/core";
import type { VaultObject } from "@attestry/core/client";
import {
  errorOfFailure,
  type RedactionClient,
  type RedactionJob,
  type RedactionOrder,
} from "@attestry/core/internal/redaction";
import type { VNode } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import { Alert } from "../../../../parts/alert.tsx";
import { Button } from "../../../../parts/button.tsx";
import { Progress } from "../../../../parts/progress.tsx";
import { useAction } from "../../../../use-action.ts";
import { useRemote } from "../../../../use-remote.ts";
import { MediaProblem } from "../working-copy/copy-status.tsx";
import type { RedactionEditorProps, RedactWords } from "./redaction-props.ts";

export interface JobState {
  /** Undefined while it is not known. */
  readonly job: RedactionJob | undefined;
  readonly isBusy: boolean;
  readonly problem: AttestryError | undefined;
  start(order: RedactionOrder): void;
  end(): void;
}

const pollMs = 500;

export function useRedactionJob(client: RedactionClient, purpose: string): JobState {
  const [changeCount, setChangeCount] = useState(0);
  const [isRunning, setRunning] = useState(false);
  const { busy, error, run } = useAction();
  const { value: job, problem } = useRemote(client.readJob, `${changeCount}`, isRunning ? pollMs : undefined);
  useEffect(() => setRunning(job === undefined || job.state === "running"), [job]);
  const change = (action: () => Promise<unknown>): void =>
    void run(() => action().finally(() => setChangeCount((count) => count + 1)));
  return {
    job: busy ? undefined : job,
    isBusy: busy || job?.state === "running",
    problem: error ?? problem,
    start: (order) => change(() => client.startJob(order, purpose)),
    end: () => change(client.endJob),
  };
}

interface ResultProps extends Pick<RedactionEditorProps, "context" | "onAccessed"> {
  readonly words: RedactWords;
  /** Shows the finished copy. */
  renderCopy(copy: VaultObject): VNode;
}

interface RedactionResultProps extends ResultProps {
  readonly job: JobState;
}

export function RedactionResult({ words, job: { job, problem, end }, ...props }: RedactionResultProps): VNode {
  const { context } = props;
  return (
    <>
      {problem && <MediaProblem context={context} error={problem} />}
      {job?.state === "running" && (
        <>
          <Progress
            label={job.progress === undefined ? words.waiting : words.rendering}
            fraction={job.progress}
            detail={words.mayClose}
          />
          <Button label={words.cancel} onClick={end} />
        </>
      )}
      {job?.state === "interrupted" && <Alert tone="warning" isSlim text={words.interrupted} />}
      {job?.error && (
        <>
          <MediaProblem context={context} error={errorOfFailure(job.error)} />
          <p>{words.unchanged}</p>
        </>
      )}
      {job?.release && <Release key={job.release} {...props} words={words} id={job.release} onClose={end} />}
    </>
  );
}

interface ReleaseProps extends ResultProps {
  readonly id: string;
  onClose(): void;
}

function Release({ words, id, onClose, context, renderCopy, onAccessed }: ReleaseProps): VNode {
  const { value: release, problem } = useRemote(() => context.vault.object(id), id);
  const heading = useRef<HTMLHeadingElement>(null);
  useEffect(() => {
    heading.current?.focus();
    onAccessed();
  }, []);
  return (
    <section class="redact__result" aria-labelledby="released">
      <h4 id="released" ref={heading} tabIndex={-1}>
        {words.done}
      </h4>
      <p>
        {words.reviewNote} <a href={`/vault/${id}`}>{words.open}</a>
      </p>
      {problem && <MediaProblem context={context} error={problem} />}
      {release && renderCopy(release)}
      <p>
        <Button label={words.closeResult} onClick={onClose} />
      </p>
    </section>
  );
}
