/** Streams a row's files into the vault. They are named as a dock names them, so sidecars join their recording. */
import { basename } from "node:path/posix";
import { decodeHex, encodeHex, signStatement } from "@attestry/core";
import { encodeFileSubject, hideFileName } from "@attestry/core/file-subject";
import { fallbackIf, hasCode } from "@attestry/core/internal/fallback";
import { sidecarStemOf } from "@attestry/core/internal/sidecars";
import { mediaTypeOf } from "@attestry/files/internal/media-type";
import type { NotaryIssuer } from "@attestry/notary/internal/access";
import type { Actor, Vault, VaultObject } from "@attestry/vault/internal/vault";
import type { ExportFile, FeedItem } from "../model/feed-target.ts";

export interface RecordingStoreDeps {
  readonly vault: Vault;
  readonly issuer: Pick<NotaryIssuer, "name" | "signer" | "submit">;
  /** From `FeedStore.loadHasher`. */
  readonly hashText: (text: string) => string;
  /** Whole seconds of Unix time. */
  readonly now: () => number;
}

export interface StoreRequest {
  readonly feed: string;
  readonly item: FeedItem;
  readonly actor: Actor;
  readonly recordClass: string | undefined;
  /** Bytes that are appended to each file's content. Set for a copy that awaits a person's decision. */
  readonly trailer?: Uint8Array;
  read(file: ExportFile): AsyncIterable<Uint8Array>;
}

/** The name that stands for the feed in a subject, in place of a device's name. */
export const deviceOf = (feed: string, prefix = "feed"): string => `${prefix}-${feed.replaceAll(" ", ".")}`;

/** The recordings among the files; or all files, if they are photos or documents. */
export function listMainFiles(files: readonly ExportFile[]): readonly ExportFile[] {
  const recordings = files.filter(({ path }) => sidecarStemOf(path) !== undefined);
  return recordings.length > 0 ? recordings : files;
}

/** The order in which files are stored. */
export const listMainFirst = (files: readonly ExportFile[]): ExportFile[] => [
  ...new Set([...listMainFiles(files), ...files]),
];

const listStates = (vault: Vault, files: readonly ExportFile[]) =>
  Array.fromAsync(
    files,
    async ({ sha256 }) => (await vault.readObject(sha256).catch(fallbackIf(hasCode("NOT_FOUND"), undefined)))?.state,
  );

/** Whether the vault had one of these recordings, however it came there, and has erased every copy. */
export const hasErasedContent = async (vault: Vault, files: readonly ExportFile[]): Promise<boolean> =>
  (await listStates(vault, listMainFiles(files))).includes("erased");

export const hasAllContent = async (vault: Vault, files: readonly ExportFile[]): Promise<boolean> =>
  (await listStates(vault, files)).every((state) => state === "whole");

/**
 * Returns the files' objects, a main file first. Repeated, it returns the same ones, even if they are erased by then.
 * No file becomes an object unless all could be read.
 */
export async function storeRecordings(deps: RecordingStoreDeps, request: StoreRequest): Promise<VaultObject[]> {
  const { vault, issuer, hashText } = deps;
  const { feed, item, actor, recordClass, trailer } = request;
  const device = trailer === undefined ? deviceOf(feed) : deviceOf(feed, "unaccepted");
  // Other files get other stems, so that a swapped sidecar does not join the exhibit before a person has accepted it.
  const identity = JSON.stringify([feed, item.record.number, item.files.map(({ sha256 }) => sha256), trailer?.join()]);
  const uploadIds: string[] = [];

  /** Returns the step that makes the file an object. */
  async function upload(file: ExportFile): Promise<() => Promise<VaultObject>> {
    const hiddenName = hideFileName(file.path, (stem) => hashText(identity + stem));
    const subject = encodeFileSubject({ device, file: hiddenName, version: 1 });
    const { objects } = await vault.find({ subject, limit: 100 });
    const stored = objects.findLast(
      ({ contentHash }) => trailer !== undefined || encodeHex(contentHash) === file.sha256,
    );
    if (stored !== undefined) return async () => stored;
    const contentType = mediaTypeOf(file.path);
    const size = file.size + (trailer?.length ?? 0);
    const { id } = await vault.beginUpload({ who: actor.who, recordClass, contentType, size });
    uploadIds.push(id);
    await vault.appendToUpload(id, 0, request.read(file));
    if (trailer !== undefined) await vault.appendToUpload(id, file.size, [trailer]);
    const digest = trailer === undefined ? decodeHex(file.sha256) : (await vault.completeUpload(id)).content.hash;
    await vault.addLabel(id, { file: { name: basename(file.path) } });
    return async () => {
      const claims = {
        issuer: issuer.name,
        issuedAt: deps.now(),
        digest,
        subject,
        ...(contentType && { contentType }),
      };
      const { index } = await issuer.submit(await signStatement(claims, issuer.signer));
      return vault.commitUpload(id, { entryIndex: index }, actor);
    };
  }

  try {
    const commits = await Array.fromAsync(listMainFirst(item.files), upload);
    return await Array.fromAsync(commits, (commit) => commit());
  } catch (error) {
    await Promise.allSettled(uploadIds.map((id) => vault.cancelUpload(id))); // harmless: clean-up; the sweep removes the rest
    throw error;
  }
}
