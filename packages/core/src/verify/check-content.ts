/** Checks that a file is the signed content, or consists of signed segments of a recording. */
import { encodeHex, equalBytes } from "../bytes.ts";
import { sha256 } from "../crypto/index.ts";
import { AttestryError } from "../errors.ts";
import { hasNoOriginalPicture } from "../recording/original-pictures.ts";
import { isWhole } from "../recording/recording.ts";
import type { SegmentsReport } from "../recording/segment-differences.ts";
import { headerLabels } from "../statement/header-labels.ts";
import type { ProofFile } from "../statement/proof-file.ts";
import { unknownFinding } from "./check-tree.ts";
import { type CheckFinding, trustMathematics } from "./run-check.ts";

/** @throws VERIFY_DIGEST */
export function checkContent(
  proof: ProofFile,
  { digest, segments }: { readonly digest?: Uint8Array | undefined; readonly segments?: SegmentsReport | undefined },
): CheckFinding {
  if (digest === undefined) return unknownFinding("There is no file to compare with.");
  if (proof.recording !== undefined && !isWhole(proof.recording))
    return checkExcerpt(segments, proof.frames ? "frames" : "segments");
  // If the marks of a recording's part are too new for this version, the parsed proof has no `recording`.
  if (proof.recording === undefined && proof.statement.unprotected.has(headerLabels.recordingPart))
    return unknownFinding("The proof is of a part of a recording, whose segments this version cannot compare.");
  if (!equalBytes(digest, proof.statement.digest)) {
    const data = { expected: encodeHex(proof.statement.digest), found: encodeHex(digest) };
    throw new AttestryError("VERIFY_DIGEST", undefined, { data });
  }
  if (proof.statement.recording && proof.recording === undefined && equalBytes(digest, sha256(new Uint8Array())))
    return unknownFinding(
      "The file is empty, as every recording is at its start. Verify it with the proof that came with it.",
    );
  return { detail: "The file's SHA-256 hash is the one that was signed.", trust: trustMathematics };
}

function checkExcerpt(segments: SegmentsReport | undefined, pieceName: string): CheckFinding {
  if (segments === undefined)
    return unknownFinding(
      "The proof is of a part of a recording, whose segments have to be compared one by one: that takes the file itself, not a stream.",
    );
  if (!segments.isIntact) throw new AttestryError("VERIFY_DIGEST");
  return {
    detail: `The file is made of ${pieceName} whose SHA-256 hashes were signed, and of nothing else.`,
    trust: trustMathematics,
  };
}

/**
 * Checks that a redacted file contains signed segments of the recording that it was made from. A file with a recipe may
 * contain no such segment. Its signer then vouches for what was done, and whoever has the recording can check that
 * claim.
 * @param segments the result of `compareContent`
 */
export function checkOriginalSegments(
  segments: SegmentsReport | undefined,
  { recipe }: ProofFile["statement"],
): CheckFinding {
  if (recipe !== undefined && (!segments?.parts?.length || hasNoOriginalPicture(segments)))
    return {
      detail: "Its signer states that the file was made from it by the signed recipe.",
      trust: "the signer's word",
    };
  if (segments === undefined)
    return unknownFinding("What is original in the file was not looked for: that takes the file itself, not a stream.");
  if (!segments.parts?.length) return unknownFinding("Nothing in the file can be shown to be as it was recorded.");
  if (hasNoOriginalPicture(segments))
    return unknownFinding("None of its pictures can be shown to be from the recording: they may show anything.");
  return { detail: "Segments whose SHA-256 hashes were signed are in the file.", trust: trustMathematics };
}
