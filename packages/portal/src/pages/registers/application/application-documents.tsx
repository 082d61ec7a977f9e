/** An application's documents: lists those in the vault, adds more, and compares them with the user's own copy. */

import { isAttestryError } from "@attestry/core";
import type { ApplicationDocument } from "@attestry/core/client";
import { formatSize } from "@attestry/core/internal/units";
import type { VNode } from "preact";
import { useEffect, useState } from "preact/hooks";
import { Alert } from "../../../parts/alert.tsx";
import { Button } from "../../../parts/button.tsx";
import { FailureAlert } from "../../../parts/failure-alert.tsx";
import { FileDrop } from "../../../parts/file-drop.tsx";
import { hashDroppedFile } from "../../../parts/hash-dropped-file.ts";
import { HashText } from "../../../parts/hash-text.tsx";
import { Time } from "../../../parts/time.tsx";
import { hasPermission, type Session } from "../../../session.ts";
import { useAction } from "../../../use-action.ts";
import { useRemote } from "../../../use-remote.ts";
import type { ApplicationWords } from "../display-context.ts";
import { isRecognized } from "../recognition.ts";
import { registers, sendDocuments } from "../register-client.ts";
import { type ApplicationData, documentsOf } from "./load-application.ts";
import { usePendingFiles } from "./pending-files.ts";

type Words = ApplicationWords["documents"];

export interface ApplicationDocumentsProps {
  readonly words: Words;
  readonly applicationData: ApplicationData;
  readonly session: Session | undefined;
  /** Whether the user is the applicant, and has yet to approve. */
  readonly awaitsOwnApproval: boolean;
  /** The files whose upload has failed, and may succeed if it is repeated. */
  readonly unsentFiles: readonly File[];
  onUnsent(files: readonly File[]): void;
  /** Shows the document beside the application. */
  onRead(file: File): void;
  onAdded(): Promise<void>;
}

export function ApplicationDocuments({
  words,
  applicationData,
  session,
  awaitsOwnApproval,
  unsentFiles,
  onUnsent,
  onRead,
  onAdded,
}: ApplicationDocumentsProps): VNode | null {
  const { application: applicationNumber, state } = applicationData.application;
  const { register } = applicationData.step;
  const instruments = documentsOf(applicationData.step);
  const { busy, error, run } = useAction();
  const [uploadCount, setUploadCount] = useState(0);
  const [isAdding, setAdding] = useState(false);
  const [pendingFiles, setPendingFiles] = usePendingFiles(register, applicationNumber);
  const isIdentified =
    isRecognized(applicationData.rules, session) || (session !== undefined && hasPermission(session, "register:read"));
  const { value: storedDocuments, problem } = useRemote(
    async () => (isIdentified ? registers.documents(register, applicationNumber) : undefined),
    `${isIdentified} ${uploadCount}`,
  );
  const uploadFiles = (files: readonly File[]): Promise<boolean> =>
    run(async () => {
      const otherFiles = unsentFiles.filter((file) => !files.includes(file));
      await sendDocuments(register, applicationNumber, files, session).catch((error: unknown) => {
        onUnsent(isAttestryError(error) && error.facts.retry ? [...otherFiles, ...files] : otherFiles);
        throw error;
      });
      onUnsent(otherFiles);
      setPendingFiles(pendingFiles.filter((file) => !files.includes(file)));
      setUploadCount((count) => count + 1);
      if (applicationData.application.requests !== undefined) await onAdded(); // the upload may answer an examiner's request
    });
  const readDocument = ({ sha256, name = "document" }: ApplicationDocument): Promise<boolean> =>
    run(async () =>
      onRead(new File([(await registers.readDocument(register, applicationNumber, sha256)) as BlobPart], name)),
    );
  const isListed = state === "waiting" || state === "registered";
  const canUpload = isListed && session !== undefined;
  useEffect(() => {
    if (canUpload && pendingFiles.length > 0) void uploadFiles(pendingFiles);
  }, [canUpload]);
  const isClosed = !isListed && state !== "received";
  useEffect(() => {
    if (isClosed) setPendingFiles([]);
  }, [isClosed]);
  const attach = (files: readonly File[]): void => {
    const isOther = (pending: File): boolean =>
      files.every(({ name, size }) => name !== pending.name || size !== pending.size);
    setPendingFiles([...pendingFiles.filter(isOther), ...files]);
  };
  const mayAdd = isIdentified && state === "waiting";
  if (instruments.length === 0 && !storedDocuments?.length && !mayAdd) return null;
  const missingHashes = instruments.filter((hash) => !storedDocuments?.some(({ sha256 }) => sha256 === hash));
  const asksForFiles = awaitsOwnApproval && state === "received" && pendingFiles.length < missingHashes.length;
  const failure = error ?? problem;
  const idleStatus =
    uploadCount > 0 && unsentFiles.length === 0
      ? words.stored
      : pendingFiles.length > 0 && state === "received" && words.unsent;
  return (
    <section aria-labelledby="documents">
      <h2 id="documents">{words.heading(Math.max(1, missingHashes.length + (storedDocuments?.length ?? 0)))}</h2>
      {failure && <FailureAlert words={words} error={failure} />}
      {asksForFiles && <Alert tone="warning" isSlim isStatic text={words.notAttached} />}
      {unsentFiles.length > 0 && (
        <p>
          <Button
            variant="primary"
            label={words.sendAgain(unsentFiles.map(({ name }) => name).join(", "))}
            disabled={busy}
            onClick={() => uploadFiles(unsentFiles)}
          />
        </p>
      )}
      <p role="status">{busy ? words.busy : idleStatus}</p>
      {storedDocuments !== undefined && storedDocuments.length > 0 && (
        <ul class="files">
          {storedDocuments.map((storedDocument) => (
            <StoredDocument
              key={storedDocument.sha256}
              words={words}
              // The step on this page is the one that gets signed, whatever the notary has served since.
              document={{ ...storedDocument, signed: instruments.includes(storedDocument.sha256) }}
              onRead={() => readDocument(storedDocument)}
            />
          ))}
        </ul>
      )}
      {storedDocuments !== undefined && missingHashes.length > 0 && pendingFiles.length === 0 && !asksForFiles && (
        <p>{words.onlyHashes(missingHashes.length)}</p>
      )}
      {mayAdd && !isAdding && (
        <p>
          <Button label={words.add} onClick={() => setAdding(true)} />
        </p>
      )}
      {mayAdd && isAdding && (
        <FileDrop
          label={words.drop}
          action={words.choose}
          hint={words.dropHint}
          multiple
          compact
          onFiles={uploadFiles}
        />
      )}
      {instruments.length > 0 && !(mayAdd && isAdding) && (
        <CompareDocument
          words={words}
          hashes={instruments}
          missingHashes={asksForFiles || (isListed && uploadCount === 0) ? missingHashes : []}
          onSend={asksForFiles ? attach : uploadFiles}
        />
      )}
    </section>
  );
}

interface StoredDocumentProps {
  readonly words: Words;
  readonly document: ApplicationDocument;
  onRead(): void;
}

function StoredDocument({
  words,
  document: { name, size, addedAt, signed, state },
  onRead,
}: StoredDocumentProps): VNode {
  return (
    <li>
      {state === "readable" ? (
        <Button variant="unstyled" onClick={onRead}>
          {words.read} <bdi>{name}</bdi>
        </Button>
      ) : (
        words[state]
      )}
      <span class="holders__note">
        {formatSize(size)} · <Time at={addedAt} isDateOnly /> · {signed ? words.signed : words.addedLater}
      </span>
    </li>
  );
}

interface CompareDocumentProps {
  readonly words: Words;
  readonly hashes: readonly string[];
  /** The documents that the office may not have received yet. */
  readonly missingHashes: readonly string[];
  onSend(files: readonly File[]): void;
}

function CompareDocument({ words, hashes, missingHashes, onSend }: CompareDocumentProps): VNode {
  const [message, setMessage] = useState<string>();
  const [comparison, setComparison] = useState<{ readonly hash: string; readonly files: readonly File[] }>();
  const compare = async (files: readonly File[]): Promise<void> => {
    setComparison(undefined);
    const hash = await hashDroppedFile(files, words, setMessage);
    if (hash === undefined) return;
    setComparison({ hash, files: files.slice(0, 1) });
    setMessage(hashes.includes(hash) ? words.sameFile : words.differentFile);
  };
  return (
    <>
      <FileDrop label={words.compare} action={words.choose} hint={words.hint} compact onFiles={compare} />
      <p role="status" class={comparison && `mark mark--${hashes.includes(comparison.hash) ? "good" : "bad"}`}>
        {message}
      </p>
      {comparison !== undefined && missingHashes.includes(comparison.hash) && (
        <p>
          <Button label={words.send} onClick={() => onSend(comparison.files)} />
        </p>
      )}
      <details class="registers__small">
        <summary>{words.fingerprints}</summary>
        {hashes.map((hash) => (
          <p key={hash}>
            <HashText hex={hash} />
          </p>
        ))}
      </details>
    </>
  );
}
