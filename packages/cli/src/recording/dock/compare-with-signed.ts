/** Compares a file with every version signed under its name. Only the proofs record those versions. */
import { createHash } from "node:crypto";
import { createReadStream, existsSync } from "node:fs";
import { proofPathOf } from "@attestry/agent";
import { compareContent, equalBytes, isAttestryError, type ProofFile } from "@attestry/core";
import { parseFileSubject } from "@attestry/core/file-subject";
import { describeSegments } from "@attestry/core/internal/report";
import { withContent } from "../../files/file-content.ts";
import { hashFile } from "../../files/hash-file.ts";
import { readProof } from "../../files/read-proof.ts";
import type { WatchedFile } from "./scan-folder.ts";

type NamedFile = Pick<WatchedFile, "path" | "name">;

export type SignedComparison =
  /** The file is already signed with that version, and has a proof. */
  | { readonly kind: "signed"; readonly version: number; readonly digest: Uint8Array; readonly isRegistered: boolean }
  /**
   * `grown`: an earlier version is a prefix of the file. `unknown`: the proof of an earlier version is damaged, so the
   * file may be that one or an edit of it. `version`: the next free version number.
   */
  | { readonly kind: "new" | "unknown"; readonly version: number }
  | { readonly kind: "grown"; readonly version: number; readonly earlierVersion: number }
  /** The file contains most of an earlier version, but not all. `changes` describes the differences. */
  | { readonly kind: "edited"; readonly version: number; readonly earlierVersion: number; readonly changes: string };

/**
 * @param folder the folder that contains the proofs
 * @throws as `hashFile`; USAGE_FILE when a proof cannot be read
 */
export async function compareWithSigned({ path, name }: WatchedFile, folder: string): Promise<SignedComparison> {
  const paths = listProofPaths(name, folder);
  const version = paths.length + 1;
  if (version === 1) return { kind: "new", version };
  const { digest } = await hashFile(path);
  const proofs = paths.flatMap((proofPath) => tryReadProof(proofPath) ?? []).reverse();
  const matchingProof = proofs.find(({ statement }) => equalBytes(statement.digest, digest));
  if (matchingProof !== undefined)
    return {
      kind: "signed",
      version: versionOf(matchingProof),
      digest,
      isRegistered: matchingProof.receipts.length > 0,
    };
  for (const proof of proofs) {
    const relation = await findRelation(path, digest, proof);
    if (relation !== undefined) return { ...relation, version, earlierVersion: versionOf(proof) };
  }
  return { kind: proofs.length < paths.length ? "unknown" : "new", version };
}

function versionOf({ statement }: ProofFile): number {
  return parseFileSubject(statement.subject)?.version ?? 1;
}

/** Whether the file is that proof's recording, which grew or was finished afterwards, and is signed again. */
export async function isSuperseded(file: NamedFile, folder: string, proofPath: string): Promise<boolean> {
  const { digest } = await hashFile(file.path);
  const isSigned = readProofs(file.name, folder).some(({ statement }) => equalBytes(statement.digest, digest));
  return isSigned && (await findRelation(file.path, digest, readProof(proofPath))) !== undefined;
}

/** Whether a sidecar already has a proof with that subject, which was signed after this version of its recording. */
export function wasSignedBeside(
  sidecar: { readonly name: string; readonly subject: string },
  recording: { readonly name: string; readonly version: number },
  folder: string,
): boolean {
  const recordingProofPath = proofPathOf(folder, recording.name, recording.version);
  const signedAt = existsSync(recordingProofPath) ? tryReadProof(recordingProofPath)?.statement.issuedAt : undefined;
  if (signedAt === undefined) return false;
  return readProofs(sidecar.name, folder).some(
    ({ statement: { subject, issuedAt = 0 } }) => subject === sidecar.subject && issuedAt >= signedAt,
  );
}

function readProofs(name: string, folder: string): ProofFile[] {
  return listProofPaths(name, folder).flatMap((proofPath) => tryReadProof(proofPath) ?? []);
}

/** How a file with other content follows from a proof's recording. Undefined if it does not. */
async function findRelation(
  path: string,
  digest: Uint8Array,
  proof: ProofFile,
): Promise<{ readonly kind: "grown" } | { readonly kind: "edited"; readonly changes: string } | undefined> {
  const endMark = proof.recording?.marks.at(-1)?.mark;
  if (endMark?.kind !== "end" || endMark.offset === 0) return undefined;
  if (equalBytes(await hashPrefix(path, endMark.offset), proof.statement.digest)) return { kind: "grown" };
  const changes = await findEdits(path, digest, proof, endMark);
  return changes === undefined ? undefined : { kind: "edited", changes };
}

/** The paths of the proofs of all that was signed under that name, oldest first. */
export function listProofPaths(name: string, folder: string): string[] {
  const paths: string[] = [];
  while (existsSync(proofPathOf(folder, name, paths.length + 1)))
    paths.push(proofPathOf(folder, name, paths.length + 1));
  return paths;
}

/** Undefined if the proof is damaged. Its version number is still not used again. */
function tryReadProof(path: string): ProofFile | undefined {
  try {
    return readProof(path);
  } catch (error) {
    if (isAttestryError(error) && error.code !== "USAGE_FILE") return undefined;
    throw error;
  }
}

async function hashPrefix(path: string, length: number): Promise<Uint8Array> {
  const hash = createHash("sha256");
  for await (const bytes of createReadStream(path, { end: length - 1, highWaterMark: 1024 * 1024 })) hash.update(bytes);
  return hash.digest();
}

/**
 * Describes how the file differs from the recording. Undefined unless the file has more than half of the recording,
 * since two unrelated files of one camera may share a header or padding.
 */
async function findEdits(
  path: string,
  digest: Uint8Array,
  proof: ProofFile,
  endMark: { readonly from: number; readonly offset: number },
): Promise<string | undefined> {
  const report = await withContent(path, (content) => compareContent(proof, digest, content));
  if (report === undefined) return undefined;
  // Only the picture is counted: all tracks lose the same seconds, and silence may be identical in different videos.
  const pictureChannel = (report.channels?.indexOf("picture") ?? -1) + 1;
  const lostLength = [...report.missing, ...report.altered]
    .filter(({ channel = pictureChannel }) => pictureChannel === 0 || channel === pictureChannel)
    .reduce((sum, { from, to }) => sum + to - from, 0);
  const length = report.unit === "bytes" ? endMark.offset : endMark.from / 1000;
  return lostLength < length / 2 ? describeSegments(report) : undefined;
}
