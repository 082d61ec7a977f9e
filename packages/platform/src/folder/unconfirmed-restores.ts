/** The file `unconfirmed.json`: the restores of this copy that no administrator has confirmed (docs/format/backup.md). */
import { existsSync, readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { AttestryError } from "@attestry/core/errors";
import { type Schema, tryParseJson, v } from "@attestry/core/internal/schema";
import { replacePrivateFile } from "../system/private-file.ts";

/** An erasure that the restored log does not contain. */
export type LaterErasure =
  | { readonly object: string; readonly subject?: string | undefined }
  | { readonly register: string; readonly record: string; readonly order: string };

export interface UnconfirmedRestore {
  /** Random. The confirmation in the log names it. */
  readonly id: string;
  /** ISO 8601. What was done after this time is not in the copy. */
  readonly backupTime: string;
  /** The erasures that a later snapshot knew of. */
  readonly erased: readonly LaterErasure[];
  /** Absent while it is open how the log goes on. */
  readonly decision?: "successor" | undefined;
  /** Whether the copy goes on with the server's current database, so that no entry and no number was lost. */
  readonly hasKeptDatabase?: boolean | undefined;
  /** The subjects of known proofs whose entries the copy lacks. They may name records' numbers. */
  readonly lostSubjects?: readonly string[] | undefined;
}

const restoresSchema: Schema<UnconfirmedRestore[]> = v.array(
  v.object({
    id: v.string(),
    backupTime: v.string(),
    // A file may also say "clean-stop", which decides nothing: an older copy of the backup says the same.
    decision: v.optional(
      v.pipe(
        v.picklist(["clean-stop", "successor"]),
        v.transform((decision) => (decision === "successor" ? decision : undefined)),
      ),
    ),
    hasKeptDatabase: v.optional(v.boolean()),
    lostSubjects: v.optional(v.array(v.string())),
    erased: v.array(
      v.union([
        v.object({ object: v.string(), subject: v.optional(v.string()) }),
        v.object({ register: v.string(), record: v.string(), order: v.string() }),
      ]),
    ),
  }),
);

const pathIn = (folder: string): string => join(folder, "unconfirmed.json");

/** A damaged file must not count as missing, since that would reopen the copy. @throws USAGE_FILE */
export function readUnconfirmedRestores(folder: string): UnconfirmedRestore[] {
  const path = pathIn(folder);
  const restores = existsSync(path) ? tryParseJson(readFileSync(path, "utf8"), restoresSchema) : [];
  if (restores !== undefined) return restores;
  const message = `${path} is damaged. Delete it, and then run attestry restore --copied on this folder.`;
  throw new AttestryError("USAGE_FILE", message);
}

/** @throws as `replacePrivateFile` */
export async function saveUnconfirmedRestores(folder: string, restores: readonly UnconfirmedRestore[]): Promise<void> {
  if (restores.length === 0) rmSync(pathIn(folder), { force: true });
  else await replacePrivateFile(pathIn(folder), `${JSON.stringify(restores, undefined, 2)}\n`);
}
