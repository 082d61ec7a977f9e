/** What the parts of a night share. */
import { createHash } from "node:crypto";
import { AttestryError, isAttestryError } from "@attestry/core";
import type { FeedDifference, FeedRefusal } from "@attestry/core/client";
import type { FeedDefinition } from "../model/feed-definition.ts";
import type { ExportFile, FeedItem, FeedTarget, StoreResult } from "../model/feed-target.ts";
import type { ExportSource } from "../sources/export-source.ts";
import type { FeedStore } from "../store/feed-store.ts";
import type { ProgressReporter } from "./night-progress.ts";
import type { RefusalCollector } from "./night-refusals.ts";
import type { NightScratch } from "./night-scratch.ts";
import type { NightTally } from "./night-tally.ts";

export interface NightContext {
  readonly definition: FeedDefinition;
  readonly target: FeedTarget;
  readonly source: ExportSource;
  readonly store: FeedStore;
  readonly scratch: NightScratch;
  readonly tally: NightTally;
  readonly refusals: RefusalCollector;
  readonly progress?: ProgressReporter | undefined;
  /** From `FeedStore.loadHasher`. */
  readonly hashText: (text: string) => string;
  /** Aborts when the notary stops. */
  readonly signal: AbortSignal;
}

/** A record of the export that may need a change. It is plain JSON. */
export interface Candidate {
  readonly item: FeedItem;
  /** The fingerprint of the item together with its files. */
  readonly fingerprint: string;
  /** In the first table; undefined if the record has vanished. */
  readonly row?: number | undefined;
  readonly isCorrection?: boolean;
  /** The export lacks a file that the row names. */
  readonly lacksFile?: boolean;
  /** Why the row must not become a new record. */
  readonly doubt?: FeedRefusal["code"];
  /** The row without any placeholder, if that drops a text which is otherwise kept. */
  readonly former?: Pick<Candidate, "item" | "fingerprint"> & { readonly keepsCommonText?: "some" | "all" | undefined };
  /** The record differs only by the parts of names that the former reading dropped. */
  readonly restoresName?: boolean;
}

export function createRemoval({ hashText }: NightContext, number: string, row?: number): Candidate {
  const fingerprint = hashText(JSON.stringify(["removed", number]));
  return { item: { record: { number, holders: [] }, files: [], isRemoved: true, fingerprint }, fingerprint, row };
}

/** A refused row does not show that the export agrees with its record. */
export function refuse({ tally, scratch, refusals }: NightContext, candidate: Candidate, refusal: FeedRefusal): void {
  const { item, row, fingerprint } = candidate;
  scratch.forgetFingerprint(item.record.number);
  const place = row === undefined ? {} : { table: 0, row };
  tally.add({ outcome: "refused", number: item.record.number, refusal: { ...refusal, ...place } });
  refusals.addRow(item.record.number, { ...refusal, ...place }, fingerprint);
}

export const withoutValues = (differences: readonly FeedDifference[]): FeedDifference[] => [
  ...new Map(differences.map(({ part, name }) => [`${part} ${name}`, { part, ...(name && { name }) }])).values(),
];

export const listChangedParts = (differences: readonly FeedDifference[]): string[] =>
  withoutValues(differences).map(({ part, name }) => (name === undefined ? part : `${part} ${name}`));

/** Reads a file again, which may have been swapped since it was hashed. @throws USAGE_FILE */
export async function* readChecked(
  source: ExportSource,
  { path, size, sha256 }: ExportFile,
): AsyncGenerator<Uint8Array> {
  const hasher = createHash("sha256");
  let length = 0;
  for await (const chunk of source.read(path)) {
    length += chunk.length;
    if (length > size) break;
    hasher.update(chunk);
    yield chunk;
  }
  if (length !== size || hasher.digest("hex") !== sha256)
    throw new AttestryError("USAGE_FILE", `${path} has changed while it was read.`);
}

/** As `FeedTarget.storeFiles`; empty if the item has none. */
export async function storeFiles({ target, source }: NightContext, item: FeedItem): Promise<Partial<StoreResult>> {
  if (item.files.length === 0) return {};
  try {
    return await target.storeFiles(item, (file) => readChecked(source, file));
  } catch (error) {
    if (isAttestryError(error) && error.code === "USAGE_FILE") return { refusal: { code: "file_unreadable" } };
    throw error;
  }
}
