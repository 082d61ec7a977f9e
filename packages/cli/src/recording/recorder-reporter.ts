/** A recorder's output: each recording's proof file, progress messages and errors. */

import { existsSync } from "node:fs";
import type { FinishedRecording } from "@attestry/agent";
import { type AttestryError, equalBytes, parseProofFile } from "@attestry/core";
import { ifValid } from "@attestry/core/internal/fallback";
import { readProof } from "../files/read-proof.ts";
import { saveCopy, writeFileAtomic } from "../files/write-file.ts";
import { type Output, quotePath, sanitize } from "../terminal/output.ts";

export interface RecorderReporter {
  onProof(recording: FinishedRecording): void;
  onWithdrawn(recording: FinishedRecording, error: AttestryError): void;
  /** The number of recordings that were refused because their content is revoked or replaced. */
  countWithdrawn(): number;
  /** Lists the recordings whose proofs have no receipt yet. */
  printPending(): void;
  /** Reports an error once, however many devices have it. */
  onError(error: AttestryError): void;
  /** Reports why an uploaded recording is not deleted. */
  onKept(error: AttestryError): void;
}

/** Milliseconds for which the same error is not reported again. */
const repeatIntervalMs = 600_000;

export function createRecorderReporter(output: Output): RecorderReporter {
  const pending = new Map<string, FinishedRecording>();
  const reportedAt = new Map<string, number>();
  let withdrawnCount = 0;
  const printRecording = ({ path, proof }: FinishedRecording, status: string, symbol: string): void => {
    output.line(
      `${symbol} ${sanitize(path)} → ${sanitize(proof)}${status === "waiting" ? " (not registered yet)" : ""}`,
    );
    output.printJson({ recording: path, proof, status });
  };
  const noteOnce = (text: string): void => {
    const now = performance.now();
    if (now - (reportedAt.get(text) ?? Number.NEGATIVE_INFINITY) < repeatIntervalMs) return;
    reportedAt.set(text, now);
    output.note(text);
  };
  return {
    onProof(recording) {
      if (!recording.isRegistered) {
        pending.set(recording.proof, recording);
        return;
      }
      pending.delete(recording.proof);
      printRecording(recording, "registered", output.style("green", "✓"));
    },
    onWithdrawn({ path, proof }, { code, message }) {
      pending.delete(proof);
      withdrawnCount += 1;
      const revive = `attestry notarize ${quotePath(path)} --revive`;
      const nextStep = `The file is kept. To record it anyway, delete ${proof}, run ${revive} with the same key, and record the file again.`;
      output.line(`${output.style("red", "✗")} ${sanitize(`${path}: ${message} ${nextStep}`)}`);
      output.printJson({ recording: path, proof, status: "withdrawn", error: { code, message } });
    },
    countWithdrawn: () => withdrawnCount,
    printPending() {
      for (const recording of pending.values()) printRecording(recording, "waiting", output.style("yellow", "?"));
    },
    onError({ message, facts }) {
      const outlook = facts.retry
        ? "it is registered once that is resolved"
        : "nothing is registered until that is fixed";
      noteOnce(`${sanitize(message)} Recording continues; ${outlook}.`);
    },
    onKept: ({ message }) =>
      noteOnce(`No recording is deleted until the server confirms that it has a copy. ${sanitize(message)}`),
  };
}

/** Writes the proof. An existing proof of other content is first saved as PROOF.1, PROOF.2, … */
export function writeRecordingProof(path: string, proof: Uint8Array): void {
  const isSame = () => equalBytes(readProof(path).statement.digest, parseProofFile(proof).statement.digest);
  if (existsSync(path) && !ifValid(isSame)) saveCopy(path); // an unreadable file is kept too
  writeFileAtomic(path, proof, { durable: true });
}
