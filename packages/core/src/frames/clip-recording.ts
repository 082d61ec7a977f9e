/** Cuts a part out of a recording, with a proof of its own. It needs no key, no notary and no decoder. */
import { AttestryError } from "../errors.ts";
import type { Content } from "../recording/random-access-content.ts";
import { segmentsOf, selectMarks } from "../recording/recording.ts";
import { encodeProofFile, type ProofFile, type ProofFileParts } from "../statement/proof-file.ts";
import { withTreeEvidence } from "../statement/receipt.ts";
import type { Clip, ClipChoice } from "./clip-choice.ts";
import { clipFrames } from "./clip-frames.ts";
import { chooseSegments, readSegments } from "./clip-segments.ts";
import type { RedactionOptions } from "./replace-runs.ts";

/**
 * A clip of a video begins at a key frame, also after each cut, so it may differ from the request.
 * @param proof of the recording, or of a clip of it
 * @param content the file that the proof is for
 * @param redaction for a video whose frames were signed: which frames to replace, and with what. The clip's proof then
 *   covers the remaining frames, and becomes the `source` of the redacted file's proof
 * @throws USAGE when there is nothing to clip; VERIFY_DIGEST when the recording was changed in that part
 */
export async function clipRecording(
  proof: ProofFile,
  content: Content,
  choice: ClipChoice,
  redaction?: RedactionOptions,
): Promise<Clip> {
  const { recording } = proof;
  if (recording === undefined)
    throw new AttestryError(
      "USAGE",
      "This is not the proof of a recording, so no part of it can be shown to be original.",
    );
  if (proof.frames !== undefined && choice.unit !== "bytes") {
    const { frames, ...clip } = await clipFrames(proof.frames, content, choice, redaction);
    return { ...clip, proof: proofOfPart(proof, { recording: selectMarks(recording, () => false), frames }) };
  }
  if (redaction !== undefined || (proof.frames !== undefined && segmentsOf(recording).length < 2))
    throw new AttestryError("USAGE", "Give the positions in this video as times, like 10s or 1:30.");
  const { recording: chosenMarks, parts, unit, isWidened } = await chooseSegments(recording, content, choice);
  return {
    proof: proofOfPart(proof, { recording: chosenMarks }),
    parts,
    unit,
    isWidened,
    extension: undefined,
    async *bytes() {
      for await (const { bytes } of readSegments(content, recording, chosenMarks)) yield bytes;
    },
  };
}

/** Encodes a copy of the proof file that has only the given marks. */
export function proofOfPart(
  { statement, evidence, receipts, later }: ProofFile,
  marks: Pick<ProofFileParts, "recording" | "frames">,
): Uint8Array {
  const encodedReceipts = receipts.map((receipt) => withTreeEvidence(receipt, {}));
  // A manifest that lists the recording does not list its parts.
  const { isListed: _, ...partEvidence } = evidence;
  return encodeProofFile({ statement, evidence: partEvidence, receipts: encodedReceipts, later, ...marks });
}
