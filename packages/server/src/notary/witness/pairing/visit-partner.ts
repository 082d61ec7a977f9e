/**
 * Reads a partner's log, as any visitor could, and compares it with what this office has cosigned. An office that has
 * rewritten its log will not ask for a cosignature, so its witness must go and look.
 */
import {
  AttestryError,
  checkNote,
  isAttestryError,
  parseCheckpoint,
  parseNote,
  type VerifierKey,
} from "@attestry/core";
import { loadTileTree } from "@attestry/core/internal/tile-tree";
import type { WitnessFetch } from "../witness-requests.ts";
import type { WitnessedHead } from "../witness-state.ts";

export type VisitResult =
  | { readonly code: "unchanged" | "grown" | "shorter" }
  /** `note` is the partner's signed checkpoint, which contradicts the cosigned one. */
  | { readonly code: "rewritten"; readonly note: Uint8Array }
  | { readonly code: "silent"; readonly problem: string };

export interface VisitedLog {
  readonly url: string;
  readonly origin: string;
  readonly keys: readonly VerifierKey[];
  /** It must have been read before the visit began. */
  readonly cosigned: Pick<WitnessedHead, "size" | "rootHash">;
}

export async function visitPartner(log: VisitedLog, fetch: WitnessFetch, signal: AbortSignal): Promise<VisitResult> {
  const { url, origin, keys, cosigned } = log;
  const createError = (message: string): AttestryError => new AttestryError("UNAVAILABLE_SERVER", message);
  async function read({ path }: { readonly path: string }): Promise<Uint8Array> {
    const response = await fetch(url + path, { signal });
    if (response.status !== 200) throw createError(`It answered with status ${response.status}.`);
    return response.bytes();
  }
  try {
    const noteBytes = await read({ path: "/log/checkpoint" });
    const note = parseNote(noteBytes);
    await checkNote(note, keys);
    const head = parseCheckpoint(note.text);
    if (head.origin !== origin) throw createError("It serves another log.");
    if (head.size < cosigned.size) return { code: "shorter" };
    if (cosigned.size > 0 && !(await (await loadTileTree(read, head, createError)).extendsTree(cosigned)))
      return { code: "rewritten", note: noteBytes };
    return { code: head.size === cosigned.size ? "unchanged" : "grown" };
  } catch (error) {
    if (isAttestryError(error)) return { code: "silent", problem: error.message };
    throw error;
  }
}
