/** The documents in a dropped folder, mail or ZIP archive. */

import { belowManifest, isManifestPath } from "@attestry/core";
import type { JudgedContent as Judged } from "@attestry/core/client/judge";
import { pairWithProofs } from "@attestry/core/container";
import {
  createExhibitTest,
  type ExhibitTest,
  findMissingManifest,
  sourceNameOf,
  withFolderComparison,
} from "@attestry/core/internal/judge";
import { isCompanion, maxCompanionLength, maxManifestLength, type PresentFile } from "@attestry/core/manifest";
import { type AskTimes, followAnswer } from "../../follow-answer.ts";
import { hashFile } from "../../hash/hash-file.ts";
import { serverUrl } from "../../mirror.ts";
import { pathOf, readSkippedFiles } from "../../parts/dropped-files.ts";
import { isJunkFile } from "../../parts/file-kinds.ts";
import { loadTrustInput, savePin } from "../../verify/trust-store.ts";
import { requestVerification } from "../../verify/verifier.ts";
import type { VerifyInput, VerifyResult } from "../../verify/verify-messages.ts";
import { maxProofLength } from "./classify-files.ts";

export interface DocumentResult extends AskTimes {
  readonly name: string;
  /** The document, and its proof file if it has one. */
  readonly files: readonly File[];
  /** Undefined when only its proof is there, or for a manifest that is missing. */
  readonly result: (Omit<Judged, "warnings"> & Pick<VerifyResult, "recording">) | undefined;
}

export interface ProgressOptions {
  readonly signal: AbortSignal;
  onBytes?(name: string, bytesRead: number, size: number): void;
}

interface DocumentInput {
  readonly name: string;
  readonly file: Blob | undefined;
  readonly proof: Blob | undefined;
  /** For a manifest: the files that it covers but that, because of their names, are not listed as documents. */
  readonly unlistedFiles?: readonly PresentFile[] | undefined;
}

/** A folder with more documents than this is refused, since each document needs a request to the notary. */
const maxDocuments = 1000;

/** The documents that verification found in a mail or archive. */
export function documentsIn({ contents = [] }: VerifyResult): DocumentResult[] {
  const documents = "refusal" in contents ? [] : contents;
  return manifestsFirst(
    documents.map(({ name, found: extracted, proof }) => ({
      name,
      result: extracted?.answer,
      files: extracted === undefined ? [] : filesOf(name, extracted.bytes as BlobPart, proof as BlobPart | undefined),
    })),
  );
}

/** Applies `followAnswer` to each document. @param last the same list as it was shown before, if any */
export function followDocuments(
  last: readonly DocumentResult[] | undefined,
  next: readonly DocumentResult[],
): DocumentResult[] {
  return next.map((document, index) =>
    followAnswer(last?.[index]?.name === document.name ? last[index] : undefined, document),
  );
}

function filesOf(path: string, content: BlobPart, proof: BlobPart | undefined): [File, ...File[]] {
  const name = path.slice(path.lastIndexOf("/") + 1);
  return [new File([content], name), ...(proof ? [new File([proof], `${name}.proof`)] : [])];
}

function manifestsFirst<Document extends { readonly name: string }>(documents: readonly Document[]): Document[] {
  return documents.toSorted((a, b) => Number(isManifestPath(b.name)) - Number(isManifestPath(a.name)));
}

/**
 * Verifies each document in a dropped folder. Returns undefined if there are too many.
 * @throws the signal's reason; the errors of `requestVerification`; USAGE_FILE
 */
export async function verifyFolder(
  files: readonly File[],
  options: ProgressOptions,
): Promise<DocumentResult[] | undefined> {
  const entries = files.filter((file) => !isJunkFile(file)).map((blob) => ({ name: pathOf(blob), blob }));
  const inputs = pairWithProofs(entries).map(({ name, file, proof }) => ({
    name,
    file: file?.blob,
    proof: proof?.blob,
  }));
  if (inputs.length > maxDocuments) return undefined;
  const documents = new Set(inputs.map(({ file }) => file));
  const otherFiles = files.filter((file) => !documents.has(file));
  const withUnlistedFiles = async (input: (typeof inputs)[number]): Promise<DocumentInput> =>
    input.file && isManifestPath(input.name)
      ? { ...input, unlistedFiles: await hashUnlistedFiles(input.file, otherFiles, options) }
      : input;
  return verifyDocuments(manifestsFirst(await Promise.all(inputs.map(withUnlistedFiles))), options);
}

/**
 * Hashes the files that a manifest covers but that are not listed as documents, such as those in system folders.
 * @param otherFiles the dropped files that are not listed as documents
 */
async function hashUnlistedFiles(
  manifest: File,
  otherFiles: readonly File[],
  { signal }: ProgressOptions,
): Promise<PresentFile[]> {
  const unlisted: PresentFile[] = [];
  for (const file of [...otherFiles, ...(await readSkippedFiles(manifest))]) {
    if (belowManifest(pathOf(manifest), pathOf(file)) === undefined) continue;
    if (file.size > maxCompanionLength || !isCompanion(file.name, new Uint8Array(await file.arrayBuffer())))
      unlisted.push([pathOf(file).normalize("NFC"), await hashFile(file, { signal })]);
  }
  return unlisted;
}

/** @param inputs the manifests first, since they say which files are exhibits */
async function verifyDocuments(inputs: readonly DocumentInput[], options: ProgressOptions): Promise<DocumentResult[]> {
  const results: DocumentResult[] = [];
  const presentFiles: PresentFile[] = [];
  const exhibitTests: ExhibitTest[] = [];
  for (const input of inputs) {
    const { hash, ...document } = await verifyDocument(
      input,
      { source: findSource(inputs, input), exhibitTests },
      options,
    );
    results.push(document);
    if (isManifestPath(input.name) && input.file && document.result)
      exhibitTests.push(
        createExhibitTest(document.result, { path: input.name, bytes: await readManifest(input.file) }),
      );
    if (hash !== undefined) presentFiles.push([input.name, hash]);
  }
  const comparedResults = results.map((result, index) =>
    isManifestPath(result.name)
      ? compareFolder(result, [...presentFiles, ...(inputs[index]?.unlistedFiles ?? [])])
      : result,
  );
  const missingManifest = findMissingManifest(results.map(({ name, result }) => ({ name, report: result?.report })));
  const missing = missingManifest === undefined ? [] : [{ name: missingManifest, files: [], result: undefined }];
  return [...missing, ...(await Promise.all(comparedResults))];
}

/** The file that the document follows from, should it be a track's table or map. */
function findSource(inputs: readonly DocumentInput[], document: DocumentInput): VerifyInput["source"] {
  const sourceName = sourceNameOf(document.name);
  const { file, proof } = inputs.find(({ name }) => name === sourceName) ?? {};
  return file && proof && { file, proof };
}

async function verifyDocument(
  { name, file: content, proof: proofFile }: DocumentInput,
  { exhibitTests, ...surroundings }: Pick<VerifyInput, "source"> & { readonly exhibitTests: readonly ExhibitTest[] },
  { signal, onBytes }: ProgressOptions,
): Promise<DocumentResult & { readonly hash?: string }> {
  if (content === undefined) return { name, files: [], result: undefined };
  const files = filesOf(name, content, proofFile);
  const [file] = files;
  const hash = await hashFile(file, { onBytes: (done) => onBytes?.(name, done, file.size), signal });
  // Only the start is read: a longer file cannot be a proof, even in base64, and the verdict says so.
  const proof = proofFile && new Uint8Array(await proofFile.slice(0, 2 * maxProofLength).arrayBuffer());
  const input = { notary: serverUrl, trust: loadTrustInput(), file, hash, ...surroundings, ...(proof && { proof }) };
  const isInPackage = exhibitTests.some((isExhibit) => isExhibit(name, hash));
  const result = await requestVerification({ ...input, isInPackage }, { signal });
  if (result.keysToPin) savePin(result.keysToPin);
  return { name, hash, result, files };
}

async function readManifest(file: Blob): Promise<Uint8Array> {
  return new Uint8Array(await file.slice(0, maxManifestLength).arrayBuffer());
}

async function compareFolder(manifest: DocumentResult, presentFiles: readonly PresentFile[]): Promise<DocumentResult> {
  const {
    name: path,
    files: [file],
    result,
  } = manifest;
  if (file === undefined || result === undefined) return manifest;
  const bytes = await readManifest(file);
  return {
    ...manifest,
    result: withFolderComparison({ ...result, warnings: [] }, { path, bytes, files: presentFiles }),
  };
}
