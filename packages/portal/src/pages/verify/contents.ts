/** Verifies the documents in a dropped folder, mail or ZIP archive. This module is loaded only when one is dropped. */

import { belowManifest, isAttestryError, isManifestPath, maxContainerLength } from "@attestry/core";
import { type ContainerRefusal, listContents, pairWithProofs } from "@attestry/core/container";
import {
  compareManifest,
  isCompanion,
  type ManifestReport,
  manifestVerdict,
  maxCompanionLength,
  maxManifestLength,
  type PresentFile,
} from "@attestry/core/manifest";
import { hashFile } from "../../hash/hash-file.ts";
import { serverUrl } from "../../mirror.ts";
import { pathOf, skippedBeside } from "../../parts/dropped.ts";
import { isLitter } from "../../parts/kinds-of-files.ts";
import type { Answer } from "../../verify/question.ts";
import { notePin, trustInput } from "../../verify/trust-store.ts";
import { ask } from "../../verify/verifier.ts";
import { maxProofLength } from "./inputs.ts";

export interface JudgedDocument {
  readonly name: string;
  /** The document, and its proof file if it has one. */
  readonly files: readonly File[];
  /** Undefined when only its proof is there. */
  readonly answer: Answer | undefined;
  /** Set if the document is a manifest that passed verification: the verdict on its folder. */
  readonly folder?: FolderVerdict;
}

export interface FolderVerdict {
  readonly verdict: ReturnType<typeof manifestVerdict>;
  readonly report: ManifestReport | undefined;
}

export interface Watcher {
  readonly signal: AbortSignal;
  onBytes?(name: string, done: number, size: number): void;
}

interface Found {
  readonly name: string;
  readonly file: Blob | undefined;
  readonly proof: Blob | undefined;
  /** For a manifest: the files that it covers but that, because of their names, are not listed as documents. */
  readonly hidden?: readonly PresentFile[] | undefined;
}

/** A folder with more documents than this is refused, since each document needs a request to the notary. */
const maxDocuments = 1000;

/**
 * Verifies each document in a mail or ZIP archive, or returns why the container was refused.
 * @throws the signal's reason; the errors of `ask`
 */
export async function judgeContents(container: File, watcher: Watcher): Promise<JudgedDocument[] | ContainerRefusal> {
  if (container.size > maxContainerLength) return "limit";
  const bytes = new Uint8Array(await container.arrayBuffer());
  const contents = await listContents(container.name, bytes).catch((error: unknown) => {
    if (isAttestryError(error)) return error.data["reason"] as ContainerRefusal;
    throw error;
  });
  if (typeof contents === "string") return contents;
  const blob = (content: Uint8Array | undefined): Blob | undefined => content && new Blob([content as BlobPart]);
  return judgeAll(
    contents.map(({ bytes: content, proof, ...rest }) => ({ ...rest, file: blob(content), proof: blob(proof) })),
    watcher,
  );
}

/**
 * Verifies each document in a dropped folder. Returns undefined if there are too many.
 * @throws the errors of `judgeContents`; USAGE_FILE
 */
export async function judgeFolder(files: readonly File[], watcher: Watcher): Promise<JudgedDocument[] | undefined> {
  const entries = files.filter((file) => !isLitter(file)).map((blob) => ({ name: pathOf(blob), blob }));
  const found = pairWithProofs(entries).map(({ name, file, proof }) => ({
    name,
    file: file?.blob,
    proof: proof?.blob,
  }));
  if (found.length > maxDocuments) return undefined;
  const documents = new Set(found.map(({ file }) => file));
  const others = files.filter((file) => !documents.has(file));
  const withHidden = async (one: (typeof found)[number]): Promise<Found> =>
    one.file && isManifestPath(one.name) ? { ...one, hidden: await hashHidden(one.file, others, watcher) } : one;
  return judgeAll(await Promise.all(found.map(withHidden)), watcher);
}

/**
 * Hashes the files that a manifest covers but that are not listed as documents, such as those in system folders.
 * @param others the dropped files that are not listed as documents
 */
async function hashHidden(manifest: File, others: readonly File[], { signal }: Watcher): Promise<PresentFile[]> {
  const hidden: PresentFile[] = [];
  for (const file of [...others, ...(await skippedBeside(manifest))]) {
    if (belowManifest(pathOf(manifest), pathOf(file)) === undefined) continue;
    if (file.size > maxCompanionLength || !isCompanion(file.name, new Uint8Array(await file.arrayBuffer())))
      hidden.push([pathOf(file).normalize("NFC"), await hashFile(file, { signal })]);
  }
  return hidden;
}

/** Manifests come first in the result. */
async function judgeAll(found: readonly Found[], watcher: Watcher): Promise<JudgedDocument[]> {
  const judged: JudgedDocument[] = [];
  const present: PresentFile[] = [];
  for (const one of found) {
    const { hash, ...document } = await judgeOne(one, watcher);
    judged.push(document);
    if (hash !== undefined) present.push([one.name, hash]);
  }
  const manifests = judged.filter(({ name }) => isManifestPath(name));
  const hiddenFrom = (manifest: JudgedDocument) => found[judged.indexOf(manifest)]?.hidden ?? [];
  const compared = await Promise.all(manifests.map((one) => withFolder(one, [...present, ...hiddenFrom(one)])));
  return [...compared, ...judged.filter((document) => !manifests.includes(document))];
}

async function judgeOne(
  { name, file: content, proof: saved }: Found,
  { signal, onBytes }: Watcher,
): Promise<JudgedDocument & { readonly hash?: string }> {
  if (content === undefined) return { name, files: [], answer: undefined };
  const short = name.slice(name.lastIndexOf("/") + 1);
  const file = new File([content], short);
  const hash = await hashFile(file, { onBytes: (done) => onBytes?.(name, done, file.size), signal });
  // Only the start is read: a longer file cannot be a proof, even in base64, and the verdict says so.
  const proof = saved && new Uint8Array(await saved.slice(0, 2 * maxProofLength).arrayBuffer());
  const question = { notary: serverUrl, trust: trustInput(), file, hash, ...(proof && { proof }) };
  const answer = await ask(question, { signal });
  if (answer.firstContact) notePin(answer.firstContact);
  return { name, hash, answer, files: [file, ...(saved ? [new File([saved], `${short}.proof`)] : [])] };
}

async function withFolder(manifest: JudgedDocument, present: readonly PresentFile[]): Promise<JudgedDocument> {
  const {
    name: path,
    files: [file],
    answer,
  } = manifest;
  if (file === undefined || answer?.outcome !== "verified") return manifest;
  const bytes = new Uint8Array(await file.slice(0, maxManifestLength).arrayBuffer());
  const report = compareManifest({ path, bytes, statement: answer.report?.statement, files: present });
  return { ...manifest, folder: { verdict: manifestVerdict(report), report } };
}
