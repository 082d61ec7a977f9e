/** The state of a verification: the dropped files, the progress, the result. */

import { AttestryError, isAttestryError } from "@attestry/core";
import { useCallback, useEffect, useRef, useState } from "preact/hooks";
import { type AskTimes, followAnswer, triedAtOf } from "../../follow-answer.ts";
import { hashFile } from "../../hash/hash-file.ts";
import { serverUrl } from "../../mirror.ts";
import { standingNow, useAskAgain } from "../../use-ask-again.ts";
import { useShownResult } from "../../verify/shown-result.ts";
import { loadTrustInput, savePin } from "../../verify/trust-store.ts";
import { requestVerification } from "../../verify/verifier.ts";
import type { EntryLink, VerifyResult } from "../../verify/verify-messages.ts";
import { classifyDropped, isFolder } from "./classify-files.ts";
import type * as containerCode from "./containers.ts";

/** A hashed file. */
interface HashedFile {
  readonly name: string;
  readonly size: number;
  readonly hash: string;
  readonly content: File;
}

interface LoadedProof {
  readonly name: string;
  readonly bytes: Uint8Array;
}

/** What is being verified. A later drop adds the missing file or proof, or starts a new verification. */
export interface VerificationSubject {
  readonly file?: HashedFile;
  readonly proof?: LoadedProof;
  readonly link?: EntryLink | undefined;
  readonly folder?: readonly File[];
}

/** A folder, or a mail or archive without a proof. */
export interface Container {
  /** Empty if it was not opened. */
  readonly documents: readonly containerCode.DocumentResult[];
  /** The code that shows it, which is loaded only for a container. */
  readonly view: Pick<typeof containerCode, "ContainerResults" | "containerTitle">;
}

export type VerificationProblem = "many" | "largeFolder" | "unreadable" | "failed" | "trust" | "tooNewTrust" | "pins";

export type VerificationStage =
  | { readonly kind: "idle"; readonly cancelled?: boolean; readonly problem?: VerificationProblem }
  | { readonly kind: "hashing"; readonly name: string; readonly bytesRead: number; readonly size: number }
  | { readonly kind: "checking" }
  /** The file is being compared with the signed recording. */
  | { readonly kind: "comparing"; readonly name: string; readonly bytesRead: number; readonly size: number }
  | FolderStage
  | DoneStage;

interface FolderStage extends AskTimes {
  readonly kind: "folder";
  readonly container: Container;
}

interface DoneStage extends AskTimes {
  readonly kind: "done";
  readonly subject: VerificationSubject;
  readonly result: VerifyResult;
  readonly container: Container | undefined;
}

export interface Verification {
  readonly stage: VerificationStage;
  /** The link whose entry the next file is compared with. Only one file is. */
  readonly pendingLink: EntryLink | undefined;
  acceptFiles(files: readonly File[]): void;
  cancel(): void;
  /** Removes the dropped files and the link. */
  reset(): void;
  /** Repeats the verification, after the trust settings have changed. */
  repeat(): void;
}

/** Checking a file again may read all of it. */
const maxCheapBytes = 16 * 1024 * 1024;

export function useVerification(link: EntryLink | undefined): Verification {
  const [stage, setStage] = useState<VerificationStage>({ kind: "idle" });
  const subject = useRef<VerificationSubject>({});
  const abortController = useRef<AbortController | undefined>(undefined);

  /** Runs one task at a time; a new one aborts the previous one. */
  const run = useCallback(async (work: (signal: AbortSignal) => Promise<void>): Promise<void> => {
    abortController.current?.abort();
    const controller = new AbortController();
    abortController.current = controller;
    try {
      await work(controller.signal);
    } catch (error) {
      if (!controller.signal.aborted) setStage((current) => stageAfterFailure(current, error));
    }
  }, []);

  /** @param last what the page shows, if it is asking again */
  const verifySubject = useCallback(async (next: VerificationSubject, signal: AbortSignal, last?: DoneStage) => {
    // A list of documents is taken off the page while it is checked again. A single result stays.
    const isQuiet = last !== undefined && last.container === undefined;
    if (!isQuiet) setStage({ kind: "checking" });
    const { file, proof, link: entryLink } = next;
    const input = {
      notary: serverUrl,
      trust: loadTrustInput(),
      ...(file && { hash: file.hash, file: file.content, name: file.name }),
      ...(proof && { proof: proof.bytes }),
      ...(entryLink && { link: entryLink }),
    };
    const onBytes = (bytesRead: number): void => {
      if (file !== undefined && !isQuiet && !signal.aborted)
        setStage({ kind: "comparing", name: file.name, bytesRead, size: file.size });
    };
    const result = await requestVerification(input, { onBytes, signal });
    if (signal.aborted) return;
    if (result.keysToPin) savePin(result.keysToPin);
    const view = result.contents && (await import("./containers.ts"));
    if (signal.aborted) return;
    subject.current = next;
    const documents = view?.followDocuments(last?.container?.documents, view.documentsIn(result)) ?? [];
    const answer = followAnswer<Pick<DoneStage, "result">>(last, { result });
    setStage({ ...answer, kind: "done", subject: next, container: view && { documents, view } });
  }, []);

  const verifyDroppedFolder = async (files: readonly File[], signal: AbortSignal, last?: Container): Promise<void> => {
    setStage({ kind: "checking" });
    const onBytes = (name: string, bytesRead: number, size: number): void => {
      if (!signal.aborted) setStage({ kind: "hashing", name, bytesRead, size });
    };
    const view = await import("./containers.ts");
    const documents = await view.verifyFolder(files, { signal, onBytes });
    if (signal.aborted) return;
    subject.current = { folder: files };
    if (documents === undefined) setStage({ kind: "idle", problem: "largeFolder" });
    else
      setStage({
        kind: "folder",
        container: { documents: view.followDocuments(last?.documents, documents), view },
        answeredAt: Date.now(),
      });
  };

  const waitsForFile = stage.kind === "done" ? isWaitingForFile(stage) : subject.current.file === undefined;
  const pendingLink = waitsForFile ? subject.current.link : undefined;

  const acceptFiles = (files: readonly File[]): void =>
    void run(async (signal) => {
      setStage({ kind: "checking" }); // so that asking again about the last file cannot abort this task
      const classified = await classifyDropped(files, subject.current.proof ? undefined : subject.current.file?.name);
      if (isFolder(files, classified)) return verifyDroppedFolder(files, signal);
      if (classified === undefined) return setStage({ kind: "idle", problem: "many" });
      const hashWithProgress = async (file: File): Promise<HashedFile> => {
        const { name, size } = file;
        setStage({ kind: "hashing", name, bytesRead: 0, size });
        const onBytes = (bytesRead: number): void => setStage({ kind: "hashing", name, bytesRead, size });
        return { name, size, content: file, hash: await hashFile(file, { onBytes, signal }) };
      };
      const file = classified.file && (await hashWithProgress(classified.file));
      const proof = classified.proof && { name: classified.proof.name, bytes: await readProofBytes(classified.proof) };
      if (signal.aborted) return;
      const dropped = { ...(file && { file }), ...(proof && { proof }) };
      await verifySubject(mergeSubjects({ ...subject.current, link: pendingLink }, dropped), signal);
    });

  useEffect(() => {
    subject.current = link === undefined ? {} : { link };
    if (link === undefined) setStage({ kind: "idle" });
    else void run((signal) => verifySubject({ link }, signal));
    return () => abortController.current?.abort();
  }, [link, run, verifySubject]);

  const repeat = (): void => {
    const { file, proof, link: entryLink, folder } = subject.current;
    if (folder !== undefined) void run((signal) => verifyDroppedFolder(folder, signal));
    else if (file ?? proof ?? entryLink) void run((signal) => verifySubject(subject.current, signal));
    else setStage((current) => (current.kind === "idle" ? { kind: "idle" } : current)); // the problem may be cured
  };

  const answer = "container" in stage ? stage : undefined;
  const askAgain = (): unknown =>
    run((signal) =>
      answer?.kind === "folder"
        ? verifyDroppedFolder(subject.current.folder ?? [], signal, answer.container)
        : verifySubject(subject.current, signal, answer),
    );
  const isCostly = answer?.container !== undefined || (subject.current.file?.size ?? 0) > maxCheapBytes;
  const isOld = useAskAgain(triedAtOf(answer), askAgain, isCostly);
  const result = useShownResult(stage.kind === "done" ? stage.result : undefined, isOld);

  return {
    stage: stage.kind === "done" && result ? { ...stage, result } : stage,
    pendingLink,
    acceptFiles,
    cancel: () => {
      abortController.current?.abort();
      setStage({ kind: "idle", cancelled: true });
    },
    reset: () => {
      abortController.current?.abort();
      subject.current = {};
      setStage({ kind: "idle" });
    },
    repeat,
  };
}

/** Whether the result is about a proof or a link, and has an entry that a file can be compared with. */
export function isWaitingForFile({ subject, result }: { subject: VerificationSubject; result: VerifyResult }): boolean {
  return subject.file === undefined && result.report !== undefined && result.report.verdict !== "invalid";
}

/**
 * Combines a drop with an incomplete earlier one: a file with its proof or with a certificate's link, and a proof with
 * its file.
 */
function mergeSubjects(earlier: VerificationSubject, dropped: VerificationSubject): VerificationSubject {
  const isIncomplete = (earlier.file === undefined) !== (earlier.proof === undefined);
  const { file = isIncomplete ? earlier.file : undefined, proof = isIncomplete ? earlier.proof : undefined } = dropped;
  const link = proof === undefined ? earlier.link : undefined;
  return { ...(file && { file }), ...(proof && { proof }), ...(link && { link }) };
}

async function readProofBytes(file: File): Promise<Uint8Array> {
  try {
    return new Uint8Array(await file.arrayBuffer());
  } catch (cause) {
    throw new AttestryError("USAGE_FILE", "The proof cannot be read.", { cause });
  }
}

/** If asking again fails, as when the file was moved meanwhile, the last result stays, but no longer says "in force". */
function stageAfterFailure(stage: VerificationStage, error: unknown): VerificationStage {
  if (stage.kind !== "done") return { kind: "idle", problem: problemOf(error) };
  return {
    ...stage,
    result: { ...stage.result, standing: standingNow(stage.result.standing, true) },
    failedAt: Date.now(),
  };
}

function problemOf(error: unknown): VerificationProblem {
  if (!isAttestryError(error)) return "failed";
  if (error.code === "USAGE_FILE") return "unreadable";
  if (error.code === "VERIFY_UNTRUSTED") return "pins";
  if (error.code === "UNSUPPORTED_FORMAT") return "tooNewTrust"; // in content, it gives a verdict instead
  return error.code === "MALFORMED_TRUST_FILE" ? "trust" : "failed";
}
