/** Passes one hashed file and its proof to core's `judgeContent`, and adds advice that depends on nearby files. */

import { existsSync } from "node:fs";
import { decodeHex } from "@attestry/core";
import type { Exhibit } from "@attestry/core/client/judge";
import { isStream, withContent } from "../files/file-content.ts";
import { readProofBytes } from "../files/read-proof.ts";
import { standardInput } from "../files/walk-files.ts";
import { readCameraSignature } from "../recording/camera-signature.ts";
import { describeUnfinishedRecording } from "../recording/unfinished-recording.ts";
import { createRehasher } from "../renew/rehash.ts";
import { askNotaries } from "../verify/ask-notaries.ts";
import { addContentReports, withAnswersOfContents } from "../verify/container-reports.ts";
import { findTrackSource } from "../verify/find-track-source.ts";
import { isPackaged } from "../verify/is-packaged.ts";
import { buildReport, type FileReport, judgeExhibit, type VerifyContext } from "../verify/judge-exhibit.ts";
import { addMatchingProofHint } from "../verify/matching-proof.ts";
import { withRestoreHint } from "../verify/restore-hint.ts";
import { addSameNameNotes, findVersionProof } from "../verify/same-name-recordings.ts";

/** The expected path of a file's proof; `isRequired` when the user named it, so that its absence is an error. */
export interface ProofLocation {
  readonly path: string;
  readonly isRequired: boolean;
  /** The proof itself, if it is in no file. `path` then only names it in messages. */
  readonly bytes?: Uint8Array | undefined;
  /** The folder of proofs that the user named. */
  readonly folder?: string | undefined;
}

export interface HashedExhibit extends Pick<Exhibit, "nonce" | "audience" | "content" | "name"> {
  /** Undefined for content that cannot be read again. */
  readonly path: string | undefined;
  readonly digest: Uint8Array;
  /** The file's first bytes (`HashedFile.firstBytesHex`), which tell its kind without opening it again. */
  readonly firstBytesHex?: string | undefined;
}

export async function verifyHashedFile(
  file: HashedExhibit,
  location: ProofLocation | undefined,
  context: VerifyContext,
): Promise<FileReport> {
  const versionLocation =
    location?.isRequired === false ? { ...location, path: findVersionProof(location.path, file.digest) } : location;
  const report = await askNotaries(context, async (fileContext) =>
    addSameNameNotes(
      await verifyWithProof(file, versionLocation, fileContext),
      location?.bytes ? undefined : location?.path,
      fileContext,
    ),
  );
  return withAnswersOfContents(file.path ?? file.name ?? standardInput, report);
}

async function verifyWithProof(
  { path, firstBytesHex, ...exhibitFields }: HashedExhibit,
  location: ProofLocation | undefined,
  context: VerifyContext,
): Promise<FileReport> {
  const { digest } = exhibitFields;
  const proofPath =
    location !== undefined && (location.isRequired || existsSync(location.path)) ? location.path : undefined;
  const proof = proofPath === undefined ? undefined : (location?.bytes ?? readProofBytes(proofPath));
  const exhibit = {
    ...exhibitFields,
    proof,
    name: path ?? exhibitFields.name,
    start: firstBytesHex === undefined ? undefined : decodeHex(firstBytesHex),
  };
  const judgement = await (path === undefined || isStream(path)
    ? judgeExhibit(exhibit, context)
    : withContent(path, (content) =>
        judgeExhibit(
          {
            ...exhibit,
            content,
            findSource: async () => findTrackSource(path),
            isInPackage: () => isPackaged(path, digest, context),
          },
          { ...context, rehash: createRehasher(path, digest) },
        ),
      ));
  const expectedPath = location?.folder === undefined ? undefined : location.path;
  const report = {
    ...(await buildReport(judgement, context, { proofSource: proofPath, expectedProofPath: expectedPath })),
    hash: digest,
  };
  if (proofPath === undefined) {
    const note = path !== undefined && report.verdict === "not_found" ? describeUnfinishedRecording(path) : undefined;
    const annotatedReport = note === undefined ? report : { ...report, warnings: [...report.warnings, note] };
    return addContentReports(annotatedReport, exhibit.name ?? standardInput, judgement, context);
  }
  const validAt = report.notAfter?.time ?? Date.now() / 1000;
  const camera = path && (await readCameraSignature(path, context.trust, validAt, firstBytesHex));
  if (location?.bytes !== undefined) return { ...report, ...(camera && { camera }) }; // the hints are about files
  const annotatedReport = { ...withRestoreHint(report, proofPath, path), ...(camera && { camera }) };
  return addMatchingProofHint(annotatedReport, path ?? standardInput, proofPath, digest);
}
