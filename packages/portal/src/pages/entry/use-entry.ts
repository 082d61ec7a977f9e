/**
 * The state of the page: fetches and verifies the entry's proof, and verifies it again with each file that is compared.
 */
import type { NotaryStatus } from "@attestry/core/client";
import { useCallback, useEffect, useRef, useState } from "preact/hooks";
import { type AskTimes, followAnswer, triedAtOf } from "../../follow-answer.ts";
import { hashFile } from "../../hash/hash-file.ts";
import { notary } from "../../notary-api.ts";
import { useAskAgain } from "../../use-ask-again.ts";
import { useShownResult } from "../../verify/shown-result.ts";
import { loadTrustInput, savePin } from "../../verify/trust-store.ts";
import { requestVerification } from "../../verify/verifier.ts";
import type { VerifyResult } from "../../verify/verify-messages.ts";
import { type ProofContents, readProofContents } from "./proof-contents.ts";

export interface EntryState extends AskTimes {
  readonly result?: VerifyResult | undefined;
  /** The proof's contents; absent without a proof. */
  readonly contents?: ProofContents;
  /** The file that is being read, and the progress. */
  readonly hashing?: { readonly name: string; readonly fraction: number };
  /** The file that the result is about. */
  readonly file?: { readonly content: File; readonly hash: string } | undefined;
  /** Whether the user asked for this result, by comparing a file or refreshing. */
  readonly isUserInitiated?: boolean;
  readonly problem?: "failed" | "unreadable";
}

export interface EntryView {
  readonly state: EntryState;
  compare(files: readonly File[]): void;
  /** Verifies the entry again, without a file. */
  refresh(): Promise<void>;
}

export function useEntry(index: number): EntryView {
  const [state, setState] = useState<EntryState>({});
  const latestRequest = useRef(0);
  const lastAnswer = useRef<EntryState>(undefined);

  const runVerification = useCallback(
    async (isUserInitiated: boolean, file?: File, knownHash?: string): Promise<void> => {
      latestRequest.current += 1;
      const requestId = latestRequest.current;
      const show = (next: EntryState): void => {
        if (latestRequest.current === requestId) setState(next); // ignored if a later request has replaced this one
      };
      let hash = knownHash;
      if (file !== undefined && hash === undefined) {
        const onBytes = (bytes: number): void =>
          show({ hashing: { name: file.name, fraction: file.size === 0 ? 1 : bytes / file.size } });
        onBytes(0);
        hash = await hashFile(file, { onBytes }).catch(() => undefined); // harmless: reported
        if (hash === undefined) return show({ problem: "unreadable" });
      }

      const next = { ...(await verifyEntry(index, hash)), file: file && hash ? { content: file, hash } : undefined };
      if (latestRequest.current !== requestId) return;
      const last = lastAnswer.current;
      lastAnswer.current = followAnswer<EntryState>(last && holdsFor(last, hash) ? last : undefined, next);
      show({ ...lastAnswer.current, isUserInitiated });
    },
    [index],
  );

  useEffect(() => {
    setState({});
    lastAnswer.current = undefined;
    void runVerification(false);
    return () => {
      latestRequest.current += 1;
    };
  }, [runVerification]);

  const isOld = useAskAgain(triedAtOf(state), () => runVerification(false, state.file?.content, state.file?.hash));
  const result = useShownResult(state.result, isOld);

  return {
    state: { ...state, result },
    refresh: () => runVerification(true),
    compare: ([file]) => {
      if (file !== undefined) void runVerification(true, file);
    },
  };
}

/** Whether an answer is about the file with that hash. An entry that has ended has ended for every file. */
function holdsFor({ file, result }: EntryState, hash: string | undefined): boolean {
  return file?.hash === hash || (file === undefined && result?.standing.state === "ended");
}

async function verifyEntry(index: number, hash: string | undefined): Promise<EntryState> {
  try {
    const verifyInput = { notary: location.origin, trust: loadTrustInput(), link: { index } };
    const resultPromise = requestVerification({ ...verifyInput, ...(hash !== undefined && { hash }) });
    const statusPromise: Promise<NotaryStatus | undefined> = notary.status().catch(() => undefined); // harmless: optional
    const result = await resultPromise;
    if (result.keysToPin) savePin(result.keysToPin);
    const contents =
      // harmless: optional
      result.proof && (await readProofContents(result.proof, await statusPromise).catch(() => undefined));
    return { result, ...(contents && { contents }) };
  } catch {
    return { problem: "failed" }; // harmless: reported
  }
}
