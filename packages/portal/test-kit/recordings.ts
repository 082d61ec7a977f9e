/** Recordings for the browser tests: content in segments, registered at a real notary, with the proof that a device writes. */
import {
  createFrontier,
  encodeMark,
  encodeProofFile,
  fingerprintOf,
  type GapReason,
  leafHash,
  type Mark,
  nameEvidence,
  parseProofFile,
  type Recording,
  selectMarks,
  sha256,
  withTreeEvidence,
} from "@attestry/core";
import type { TestServer } from "../../server/test-kit/notary.ts";
import { register, type TestFile, testFile } from "./records.ts";

/** The segments and gaps that a device recorded, in order. */
export type Taken =
  /** `channel` is set for a video whose tracks are signed separately. */
  | { readonly bytes: Uint8Array; readonly seconds: number; readonly channel?: number }
  | { readonly gap: GapReason; readonly seconds: number };

export interface TestRecording {
  readonly file: TestFile;
  readonly proof: TestFile;
  /** The proof of a part: the segments from one second to another. */
  clip(from: number, to: number): TestFile;
}

export interface RecordingOptions {
  readonly name: string;
  readonly unit?: "seconds" | "bytes";
  readonly contentType?: string;
  /** Hardware attestation of the signing key (`encodeEvidenceBundle`). */
  readonly hardware?: Uint8Array;
}

export async function registerRecording(
  server: TestServer,
  taken: readonly Taken[],
  { name, unit = "seconds", contentType, hardware }: RecordingOptions,
): Promise<TestRecording> {
  const marks: Mark[] = [
    { kind: "start", time: Date.now(), unit, evidence: hardware ? nameEvidence(hardware) : "none" },
  ];
  let from = 0;
  let offset = 0;
  for (const one of taken) {
    const isSecondTrack = "bytes" in one && (one.channel ?? 1) > 1; // it covers the same time span as the first channel
    const facts = { from: isSecondTrack ? from - one.seconds * 1000 : from, duration: one.seconds * 1000, offset };
    if (!isSecondTrack) from += facts.duration;
    if ("gap" in one) marks.push({ kind: "gap", ...facts, reason: one.gap });
    else {
      const { length } = one.bytes;
      const fingerprint = fingerprintOf(one.bytes, length);
      marks.push({ kind: "segment", ...facts, length, fingerprint, digest: sha256(one.bytes), channel: one.channel });
      offset += length;
    }
  }
  marks.push({ kind: "end", from, offset, reason: "input" });
  const frontier = createFrontier();
  for (const mark of marks) frontier.append(leafHash(encodeMark(mark)));
  const content = new Uint8Array(Buffer.concat(taken.flatMap((one) => ("bytes" in one ? [one.bytes] : []))));
  const head = { size: frontier.size, rootHash: frontier.root() };
  const claims = { subject: name, recording: head, ...(contentType && { contentType }) };
  const { file, proof } = await register(server, { name, content, claims });
  const registered = parseProofFile(proof.buffer);
  const evidence = { ...registered.evidence, ...(hardware && { hardware }) };
  const receipts = registered.receipts.map((receipt) => withTreeEvidence(receipt, {}));
  const whole: Recording = { size: marks.length, marks: marks.map((mark, index) => ({ index, mark })), others: [] };
  const write = (recording: Recording): TestFile =>
    testFile(`${name}.proof`, encodeProofFile({ ...registered, evidence, receipts, recording }));
  return {
    file,
    proof: write(whole),
    clip: (start, end) =>
      write(
        selectMarks(
          whole,
          ({ mark }) => mark.kind === "segment" && mark.from >= start * 1000 && mark.from < end * 1000,
        ),
      ),
  };
}
