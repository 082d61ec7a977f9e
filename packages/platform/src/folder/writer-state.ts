/** The file `writer.json`: whether this copy of a notary may write outside its folder and database (docs/format/backup.md). */
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { AttestryError } from "@attestry/core/errors";
import { type Schema, tryParseJson, v, wholeNumber } from "@attestry/core/internal/schema";
import { replacePrivateFile } from "../system/private-file.ts";
import { readUnconfirmedRestores } from "./unconfirmed-restores.ts";

export const writerStateFileName = "writer.json";

/** What a restore saw of the notary that writes to its backup. */
export interface RestoreSource {
  readonly location: string;
  /** Changes whenever somebody writes to the backup. */
  readonly activityId: string;
  /** Milliseconds of Unix time, by this machine's clock. */
  readonly seenAt: number;
  readonly hasHeartbeat: boolean;
}

export interface IsolatedCopy {
  /** The log's name at the restore, which the old notary may still use. */
  readonly origin: string;
  /** Absent if other tools have put the copy back. */
  readonly source?: RestoreSource | undefined;
  /** What is known of the old notary. Only a person changes it once it is set. */
  readonly oldNotary?: "running" | "gone" | undefined;
  /** Whether the object store in `vault.json` was made for this copy. */
  readonly hasOwnStore?: boolean | undefined;
}

export interface WriterState {
  /** Of two copies, the one with the higher term writes the backup. It is 0 for a notary that was never restored. */
  readonly term: number;
  /** Milliseconds of Unix time. Among the notaries of a database, the later state counts. */
  readonly changedAt: number;
  /** How far the backup reached when this copy was restored. The restore has reported any loss up to there. */
  readonly known?: { readonly term: number; readonly treeSize: number } | undefined;
  /** Whether a person has chosen this copy over another that wrote to the backup. */
  readonly isChosen?: boolean | undefined;
  /** Present from a restore until the copy takes over. */
  readonly isolated?: IsolatedCopy | undefined;
  /** True from a restore until a notary that knows this file starts on the folder. */
  readonly isUnstarted?: boolean | undefined;
}

const stateSchema: Schema<WriterState> = v.object({
  term: wholeNumber(0),
  changedAt: wholeNumber(0),
  known: v.optional(v.object({ term: wholeNumber(0), treeSize: wholeNumber(0) })),
  isChosen: v.optional(v.boolean()),
  isUnstarted: v.optional(v.boolean()),
  isolated: v.optional(
    v.object({
      origin: v.string(),
      source: v.optional(
        v.object({ location: v.string(), activityId: v.string(), seenAt: v.number(), hasHeartbeat: v.boolean() }),
      ),
      oldNotary: v.optional(v.picklist(["running", "gone"])),
      hasOwnStore: v.optional(v.boolean()),
    }),
  ),
});

/** @throws USAGE_FILE */
export function readWriterState(folder: string): WriterState {
  const path = join(folder, writerStateFileName);
  const state = existsSync(path) ? tryParseJson(readFileSync(path), stateSchema) : { term: 0, changedAt: 0 };
  if (state !== undefined) return skipEndedIsolation(folder, state);
  const message = `${path} is damaged. Delete it, and then run attestry restore --copied on this folder.`;
  throw new AttestryError("USAGE_FILE", message);
}

/** After a rollback, a version that does not know this file has reopened the copy, and has run it as the office. */
function skipEndedIsolation(folder: string, state: WriterState): WriterState {
  const { isolated, ...rest } = state;
  const hasEnded =
    state.isUnstarted && isolated?.oldNotary !== "running" && readUnconfirmedRestores(folder).length === 0;
  return hasEnded ? { ...rest, changedAt: state.changedAt + 1 } : state; // later than the database's note
}

/** @throws as `replacePrivateFile` */
export function saveWriterState(folder: string, state: WriterState): Promise<void> {
  return replacePrivateFile(join(folder, writerStateFileName), `${JSON.stringify(state, undefined, 2)}\n`);
}

/** The present time, so that copies which know nothing of each other differ; but above these, whatever the clock says. */
export function nextTerm(...earlierTerms: readonly number[]): number {
  return Math.max(Date.now(), ...earlierTerms.map((term) => term + 1));
}

/** @param what completes "It uses no …" */
export function describeIsolation(what: string): string {
  return `This is a restored copy that has not taken over from the old notary, so it uses no ${what}. See /admin/restore, or attestry reopen.`;
}
