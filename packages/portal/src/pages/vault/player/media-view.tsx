/**
 * Plays or shows a recording or photo. The browser gets the file itself where it plays all of it faithfully. Otherwise it
 * gets a working copy from the notary, and the page says so.
 */
import { AttestryError, isAttestryError } from "@attestry/core";
import type { MediaDescription, TrackChoice } from "@attestry/core/internal/redaction";
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { Alert } from "../../../parts/alert.tsx";
import { Button } from "../../../parts/button.tsx";
import { FailureAlert } from "../../../parts/failure-alert.tsx";
import { useRemote } from "../../../use-remote.ts";
import { errorWordsOf, recordName } from "../describe-object.ts";
import { contentUrlOf } from "../download-content.ts";
import type { AccessProps, VaultContext } from "../vault-context.ts";
import { RecordingPlayer } from "./recording-player.tsx";
import { isRedactedCopyName } from "./redacted-copy-name.ts";
import { CopyStatus } from "./working-copy/copy-status.tsx";
import { TrackChooser } from "./working-copy/track-chooser.tsx";
import { defaultChoiceOf, useRedactionClient, useWorkingCopy, useWorkingCopyWords } from "./working-copy/use-media.ts";

export interface MediaViewProps extends AccessProps {
  /** By the file's type and name. What the notary finds in it counts more. */
  readonly kind: MediaDescription["kind"];
}

type Source = "file" | "copy";

export function MediaView(props: MediaViewProps): VNode {
  const { context, object, purpose, onAccessed } = props;
  const words = useWorkingCopyWords();
  const client = useRedactionClient(object.id);
  const { value: media, problem } = useRemote(client.describe, object.id);
  const [chosenSource, setChosenSource] = useState<Source>();
  const [chosenTracks, setChosenTracks] = useState<TrackChoice>();
  const [failedSources, setFailedSources] = useState<readonly Source[]>([]);
  const [error, setError] = useState<AttestryError>();
  const needsCopy = media !== undefined && (failedSources.includes("file") || !playsFaithfully(media, object.subject));
  const source = chosenSource ?? (needsCopy ? "copy" : "file");
  const choice = media && source === "copy" ? (chosenTracks ?? defaultChoiceOf(media)) : undefined;
  const copyState = useWorkingCopy(client, choice, purpose);
  const { copy } = copyState;
  if (error !== undefined) return <FailureAlert words={errorWordsOf(object, context.words)} error={error} />;
  if (media === undefined && problem === undefined) return <p role="status">{context.words.loading}</p>;

  const fail = async (knownError?: AttestryError): Promise<void> => {
    const reason = knownError ?? (await fetchFailureReason(context, object.id));
    if (reason !== undefined) return setError(reason);
    setFailedSources((previous) => [...previous, source]);
    onAccessed();
  };
  const kind = media?.kind ?? props.kind;
  const isUnplayable = failedSources.includes(source) || copyState.problem !== undefined;
  const isOutage = copyState.problem?.code.startsWith("UNAVAILABLE_") === true; // which is not the browser's fault
  const isWaiting = source === "copy" && copy === undefined && !isUnplayable;
  const workingCopy = copy && { url: copy.path, leadSeconds: copy.recipe.isConverted ? copy.earlySeconds : 0 };
  return (
    <>
      {isUnplayable && !isOutage && <Alert tone="warning" isSlim text={context.words.access.playFailed} />}
      {problem?.data["problem"] === "no_ffmpeg" && <p class="use__note">{words.withoutFfmpeg}</p>}
      {media && choice && <TrackChooser id="view" media={media} choice={choice} onChange={setChosenTracks} />}
      {choice && <CopyStatus context={context} state={copyState} />}
      {copy && <Alert tone="info" isSlim isStatic text={words.notOriginal} />}
      {source === "file" && needsCopy && !isUnplayable && <Alert tone="warning" isSlim text={words.mayMislead} />}
      {kind === "image" && !isUnplayable && !isWaiting && (
        <img
          src={workingCopy?.url ?? contentUrlOf(object, purpose)}
          alt={context.words.access.picture(recordName(object, context.words))}
          onLoad={onAccessed}
          onError={() => fail()}
        />
      )}
      {kind !== "image" && !isWaiting && (
        <RecordingPlayer
          key={workingCopy?.url}
          {...props}
          kind={kind}
          workingCopy={workingCopy}
          isUnplayable={isUnplayable}
          onError={fail}
        />
      )}
      {media && kind !== "image" && !failedSources.includes("file") && (
        <p>
          <Button
            variant="unstyled"
            label={words.switchFrom[source]}
            onClick={() => setChosenSource(source === "file" ? "copy" : "file")}
          />
        </p>
      )}
    </>
  );
}

/** A redacted MP3 is checked by ear and not by its times, and its maker must hear the file itself. */
function playsFaithfully({ playsInBrowsers, tracks }: MediaDescription, subject: string): boolean {
  return playsInBrowsers || (isRedactedCopyName(subject) && tracks.every(({ codec }) => codec === "mp3"));
}

/** Asks the notary why playback failed, since the browser's player reports only that it did. */
async function fetchFailureReason({ vault }: VaultContext, id: string): Promise<AttestryError | undefined> {
  try {
    const { state, isDamaged } = await vault.object(id);
    if (state === "erased") return new AttestryError("POLICY_ERASED");
    return isDamaged ? new AttestryError("FATAL_CORRUPT") : undefined;
  } catch (error) {
    return isAttestryError(error) ? error : undefined;
  }
}
