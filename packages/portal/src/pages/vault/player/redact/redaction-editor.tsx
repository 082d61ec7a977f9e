/** The editor of redactions. It shows nothing to draw on until the notary has decoded the recording, and so can redact it. */
import { localeOf } from "@attestry/core/internal/format";
import type { MediaDescription, RedactionClient, TrackChoice } from "@attestry/core/internal/redaction";
import type { VNode } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import { Alert } from "../../../../parts/alert.tsx";
import { Button } from "../../../../parts/button.tsx";
import { Checkbox } from "../../../../parts/checkbox.tsx";
import { useShell } from "../../../../shell.ts";
import { useRemote } from "../../../../use-remote.ts";
import { redact as en } from "../../../../words/en/redact.ts";
import { redact as es } from "../../../../words/es/redact.ts";
import { MediaView } from "../media-view.tsx";
import { CopyStatus, MediaProblem } from "../working-copy/copy-status.tsx";
import { TrackChooser } from "../working-copy/track-chooser.tsx";
import { defaultChoiceOf, useRedactionClient, useWorkingCopy } from "../working-copy/use-media.ts";
import { isEmptyDraft } from "./redaction-draft.ts";
import type { RedactionEditorProps, RedactWords } from "./redaction-props.ts";
import { RedactionResult, useRedactionJob } from "./redaction-result.tsx";
import { RedactionWorkspace } from "./redaction-workspace.tsx";
import { type LoadedDraft, loadDraft, useRedactionDraft } from "./use-redaction-draft.ts";
import "../../../../style/redact.scss";

export function RedactionEditor(props: RedactionEditorProps): VNode {
  const { context, object } = props;
  const words = { en, es }[useShell().language];
  const client = useRedactionClient(object.id);
  const [loadCount, setLoadCount] = useState(0);
  const { value, problem } = useRemote(
    () => Promise.all([client.describe(), loadDraft(client, object.id)]),
    `${loadCount}`,
  );
  const heading = useRef<HTMLHeadingElement>(null);
  useEffect(() => heading.current?.focus(), []);
  return (
    <section class="redact" aria-labelledby="redact">
      <h3 id="redact" ref={heading} tabIndex={-1}>
        {words.heading}
      </h3>
      {problem && <MediaProblem context={context} error={problem} />}
      {!problem && !value && <p role="status">{context.words.loading}</p>}
      {value && (
        <LoadedEditor
          {...props}
          words={words}
          client={client}
          media={value[0]}
          loaded={value[1]}
          onReload={() => setLoadCount(loadCount + 1)}
        />
      )}
    </section>
  );
}

interface LoadedEditorProps extends RedactionEditorProps {
  readonly words: RedactWords;
  readonly client: RedactionClient;
  readonly media: MediaDescription;
  readonly loaded: LoadedDraft;
  onReload(): void;
}

function LoadedEditor({ words, client, media, loaded, onReload, ...props }: LoadedEditorProps): VNode {
  const { context, purpose, onAccessed } = props;
  const { language } = useShell();
  const draftState = useRedactionDraft(client, loaded);
  const { draft, update, saving } = draftState;
  const choice = draft.choice ?? defaultChoiceOf(media);
  const copyState = useWorkingCopy(client, choice, purpose);
  const { copy } = copyState;
  const { value: index, problem: indexProblem } = useRemote(async () => {
    const copyIndex = await copy?.readIndex();
    if (copyIndex !== undefined) onAccessed();
    return copyIndex;
  }, copy?.path ?? "");
  const job = useRedactionJob(client, purpose);
  // Boxes and times belong to the tracks on which they were set.
  const choose = isEmptyDraft(draft)
    ? (next: TrackChoice) => update((previous) => ({ ...previous, choice: next }))
    : undefined;
  return (
    <>
      <p>{words.instructions[media.kind]}</p>
      <TrackChooser id="redact" media={media} choice={choice} onChange={choose} />
      <CopyStatus context={context} state={copyState} />
      {indexProblem && <MediaProblem context={context} error={indexProblem} />}
      {copy && copy.earlySeconds > 0 && (
        <p>
          <Checkbox
            label={words.dropEarlySound(
              copy.earlySeconds.toLocaleString(localeOf(language), { maximumFractionDigits: 1 }),
            )}
            isChecked={choice.dropsEarlySound}
            isDisabled={choose === undefined}
            onChange={(dropsEarlySound) => choose?.({ ...choice, dropsEarlySound })}
          />
        </p>
      )}
      {copy && (
        <p class="use__note">
          {words.workingCopy} {copy.recipe.isConverted && words.converted}{" "}
          {media.tracks.some(({ kind }) => kind === "data") && words.hasData}
        </p>
      )}
      {saving === "failed" && <Alert tone="warning" isSlim text={words.saving.failed} />}
      {saving === "conflict" && (
        <Alert tone="warning" text={words.saving.conflict}>
          <Button label={words.loadOther} onClick={onReload} />
        </Alert>
      )}
      {copy && index && (
        <RedactionWorkspace
          key={copy.path}
          words={words}
          copy={copy}
          index={index}
          draftState={draftState}
          job={job}
          kind={media.kind}
        />
      )}
      <RedactionResult
        {...props}
        words={words}
        job={job}
        renderCopy={(copy) => (
          <MediaView {...props} kind={media.kind} object={copy} purpose={words.reviewPurpose} onAccessed={() => {}} />
        )}
      />
    </>
  );
}
