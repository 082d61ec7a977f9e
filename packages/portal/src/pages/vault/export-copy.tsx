/**
 * Exports a copy from the vault: downloads it, checks its hash, and only then lets the browser save it.
 *
 * Meanwhile the copy takes up browser storage. A plain download would avoid that, but would save the file unchecked,
 * and would need the CSRF token in a URL or form.
 */
import { AttestryError, isAttestryError } from "@attestry/core";
import { hasCode } from "@attestry/core/internal/fallback";
import { formatSize } from "@attestry/core/internal/units";
import type { VNode } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import { hashFile } from "../../hash/hash-file.ts";
import { Alert } from "../../parts/alert.tsx";
import { Button } from "../../parts/button.tsx";
import { FailureAlert } from "../../parts/failure-alert.tsx";
import { Icon } from "../../parts/icons.tsx";
import { Progress } from "../../parts/progress.tsx";
import { formatTimecode } from "../../parts/recording/positions.ts";
import { type Shell, useShell } from "../../shell.ts";
import { useRemote } from "../../use-remote.ts";
import { workingCopy as en } from "../../words/en/working-copy.ts";
import { workingCopy as es } from "../../words/es/working-copy.ts";
import { preparePackage } from "./clip-package.tsx";
import { errorWordsOf } from "./describe-object.ts";
import { fileNameOf, readToBlob } from "./download-content.ts";
import { type ClipRequest, type ExportedClip, exportClip } from "./export-clip.ts";
import { verifyObject } from "./registration-warning.tsx";
import { OtherVehiclesNotice, PlanNotice } from "./route/position-notices.tsx";
import type { AccessProps, VaultContext } from "./vault-context.ts";

export interface ExportCopyProps extends AccessProps {
  /**
   * `download` is recorded as a viewing by this user, `export` as an export. `package` is the export of a clip
   * together with its evidence.
   */
  readonly mode: "download" | "export" | "package";
  /** Set if the package is to hold only a clip of the recording. */
  readonly clip?: ClipRequest;
}

type ExportStage =
  | { readonly name: "receiving"; readonly bytes: number }
  | { readonly name: "cutting" }
  | { readonly name: "checking"; readonly bytes: number }
  | { readonly name: "good"; readonly url: string; readonly clip?: ExportedClip | undefined }
  | { readonly name: "bad" | "broken off" | "cancelled" | "too large" | "too long" | "empty" | "unsafe" }
  | { readonly name: "failed"; readonly error: AttestryError };

export function ExportCopy({ context, object, mode, clip, purpose, onAccessed }: ExportCopyProps): VNode {
  const words = context.words.access;
  const [stage, setStage] = useState<ExportStage>(clip ? { name: "cutting" } : { name: "receiving", bytes: 0 });
  const shell = useShell();
  const abortController = useRef(new AbortController());
  const link = useRef<HTMLAnchorElement>(null);
  useEffect(() => {
    const { signal } = abortController.current;
    let url: string | undefined;
    const job = { context, object, mode, purpose, onAccessed, shell, signal, onStage: setStage };
    (clip === undefined ? downloadCopy(job) : downloadClip(job, clip))
      .then((copy) => {
        if (typeof copy === "string") return setStage({ name: copy });
        url = URL.createObjectURL(copy.file);
        setStage({ name: "good", url, clip: copy.clip });
      })
      .catch((error: unknown) => setStage(signal.aborted ? { name: "cancelled" } : failureOf(error)));
    return () => {
      abortController.current.abort();
      if (url !== undefined) URL.revokeObjectURL(url);
    };
  }, []);
  const isReady = stage.name === "good";
  useEffect(() => {
    if (isReady) link.current?.click();
  }, [isReady]);
  // The page may have been open since before the file was revoked or replaced.
  const registration = useRemote(async () => (isReady ? verifyObject(object) : undefined), String(isReady)).value;
  const hasEnded = registration?.standing.state === "ended";
  return (
    <div class="copy" data-stage={stage.name}>
      {(stage.name === "receiving" || stage.name === "checking" || stage.name === "cutting") && (
        <>
          {stage.name === "cutting" ? (
            <Progress label={context.words.clip.cutting} fraction={undefined} />
          ) : (
            <Progress
              label={stage.name === "receiving" ? words.reading : words.checking}
              fraction={object.size === 0 ? 1 : stage.bytes / object.size}
              detail={words.progressDetail(formatSize(stage.bytes), formatSize(object.size))}
            />
          )}
          <Button label={words.cancel} onClick={() => abortController.current.abort()} />
        </>
      )}
      {stage.name === "good" && (
        <p class={hasEnded ? undefined : "copy__good"} role="status">
          {registration?.isReliable && <Icon name="check" />}{" "}
          {stage.clip ? describeClip(stage.clip, context, shell) : words.verified}{" "}
          <a
            href={stage.url}
            download={
              mode === "package"
                ? `${(stage.clip?.name ?? fileNameOf(object)).replace(/\.\w+$/, "")}-${object.entryIndex}.zip`
                : fileNameOf(object)
            }
            ref={link}
          >
            {words.saveAgain}
          </a>
        </p>
      )}
      {hasEnded && <Alert tone="warning" isSlim text={words.notInForce} />}
      {stage.name === "good" && clip?.routeFile && (
        <PlanNotice words={context.words.route} plan={stage.clip?.positions?.source?.plan} />
      )}
      {stage.name === "good" && (
        <OtherVehiclesNotice words={context.words.route} names={stage.clip?.positions?.otherVehicles ?? []} />
      )}
      {stage.name === "too long" && <ErrorAlert text={context.words.route.tooLong} />}
      {stage.name === "cancelled" && <p role="status">{clip ? context.words.clip.cancelled : words.cancelled}</p>}
      {stage.name === "empty" && <ErrorAlert text={context.words.clip.empty} />}
      {stage.name === "unsafe" && <ErrorAlert text={context.words.clip.unsafe} />}
      {stage.name === "bad" && <ErrorAlert text={words.hashMismatch} />}
      {stage.name === "broken off" && <ErrorAlert text={words.incomplete} />}
      {stage.name === "too large" && <ErrorAlert text={words.tooLarge} command={`attestry vault get ${object.hash}`} />}
      {stage.name === "failed" && <RefusalAlert context={context} object={object} error={stage.error} />}
    </div>
  );
}

function describeClip({ span, isWidened }: ExportedClip, { words }: VaultContext, { language }: Shell): string {
  const summary = words.clip.verified(formatTimecode(span.from, language), formatTimecode(span.to, language));
  return isWidened ? `${summary} ${words.clip.widened}` : summary;
}

function RefusalAlert({
  context,
  object,
  error,
}: Pick<ExportCopyProps, "context" | "object"> & { readonly error: AttestryError }): VNode {
  const { unseen } = { en, es }[useShell().language];
  const unseenWords = { errors: { [error.code]: unseen(object.privateName ?? object.subject) } };
  const words = error.data["fault"] === "unseen" ? unseenWords : errorWordsOf(object, context.words);
  return <FailureAlert words={words} error={error} />;
}

function ErrorAlert({ text, command }: { readonly text: string; readonly command?: string }): VNode {
  return (
    <Alert
      tone="error"
      isSlim
      text={command === undefined ? text : [text, " ", <code key="command">{command}</code>]}
    />
  );
}

interface ExportJob extends ExportCopyProps {
  readonly shell: Shell;
  readonly signal: AbortSignal;
  onStage(stage: ExportStage): void;
}

interface ExportedCopy {
  readonly file: Blob;
  readonly clip?: ExportedClip;
}

/** Downloads the copy. Returns "bad" if its hash is wrong, and "broken off" if the download did not finish. */
async function downloadCopy({
  context,
  object,
  mode,
  purpose,
  onAccessed,
  signal,
  onStage,
}: ExportJob): Promise<ExportedCopy | "bad" | "broken off"> {
  const { vault } = context;
  const content = await (mode === "download" ? vault.read(object.id, purpose) : vault.export(object.id, purpose));
  onAccessed();
  const blob = await readToBlob(content, signal, (bytes) => onStage({ name: "receiving", bytes })).catch(
    (error: unknown) => {
      if (hasCode("FATAL_CORRUPT")(error)) throw error;
      return undefined;
    },
  );
  signal.throwIfAborted();
  if (blob === undefined) return "broken off";
  const hash = await hashFile(blob, { signal, onBytes: (bytes) => onStage({ name: "checking", bytes }) });
  if (hash !== object.hash) return "bad";
  return { file: blob };
}

async function downloadClip(
  job: ExportJob,
  request: ClipRequest,
): Promise<ExportedCopy | "bad" | "empty" | "too long" | "unsafe"> {
  const pack = await preparePackage(job);
  try {
    const clip = await exportClip({ ...job, vault: job.context.vault }, request);
    job.onAccessed();
    return { file: await pack(clip), clip };
  } catch (error) {
    if (isAttestryError(error) && error.code === "USAGE") return "empty";
    if (isAttestryError(error) && error.data?.["problem"] === "damaged") return "unsafe";
    if (isAttestryError(error) && error.code === "POLICY_TOO_LARGE") return "too long";
    if (isAttestryError(error) && error.code === "VERIFY_DIGEST") return "bad";
    throw error;
  }
}

function failureOf(error: unknown): ExportStage {
  const attestryError = isAttestryError(error)
    ? error
    : new AttestryError("FATAL_INTERNAL", undefined, { cause: error });
  // A browser without enough space reports that only when the copy is read back.
  return attestryError.code === "USAGE_FILE" ? { name: "too large" } : { name: "failed", error: attestryError };
}
