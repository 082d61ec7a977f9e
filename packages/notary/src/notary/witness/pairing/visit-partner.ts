/**
 * Reads a partner's log, as any visitor could, and compares it with what this office has cosigned. An office that has
 * rewritten its log will not ask for a cosignature, so its witness must go and look.
 */
import {
  AttestryError,
  checkNote,
  createVerifierKey,
  isAttestryError,
  parseCheckpoint,
  parseNote,
  type VerifierKey,
} from "@attestry/core";
import { fallbackIf } from "@attestry/core/internal/fallback";
import { tryParseJson, v, wholeNumber } from "@attestry/core/internal/schema";
import { loadTileTree } from "@attestry/core/internal/tile-tree";
import { parseIfStatement } from "@attestry/core/map";
import { successionKind } from "../../../log/log-succession.ts";
import type { WitnessFetch } from "../witness-requests.ts";
import type { WitnessedHead } from "../witness-state.ts";

export type VisitResult =
  | { readonly code: "unchanged" | "grown" }
  | { readonly code: "shorter"; readonly missingEntries: number }
  /** It serves a log of another name. At least `missingEntries` of the cosigned entries are not in `head`'s tree. */
  | {
      readonly code: "successor";
      readonly origin: string;
      readonly missingEntries: number;
      /** Its own log claims to have taken over all the cosigned entries, and has others in their place. */
      readonly isRewritten: boolean;
      readonly head: WitnessedHead;
    }
  /** `note` is the partner's signed checkpoint, which contradicts the cosigned one. */
  | { readonly code: "rewritten"; readonly note: Uint8Array }
  | { readonly code: "silent"; readonly problem: string };

export interface VisitedLog {
  readonly url: string;
  readonly origin: string;
  /** A log of another name counts as the successor if these keys have signed it. */
  readonly keys: readonly VerifierKey[];
  /** The head that this office has cosigned. It must have been read before the visit began. */
  readonly cosigned: Pick<WitnessedHead, "size" | "rootHash">;
}

const createError = (message: string): AttestryError => new AttestryError("UNAVAILABLE_SERVER", message);

type PartnerReader = (resource: { readonly path: string }) => Promise<Uint8Array>;

/** The reader throws UNAVAILABLE_SERVER, and as `fetch`. */
export function createPartnerReader(url: string, fetch: WitnessFetch, signal: AbortSignal): PartnerReader {
  return async ({ path }) => {
    const response = await fetch(url + path, { signal });
    if (response.status !== 200) throw createError(`It answered with status ${response.status}.`);
    return response.bytes();
  };
}

export async function visitPartner(log: VisitedLog, fetch: WitnessFetch, signal: AbortSignal): Promise<VisitResult> {
  const { url, origin, keys, cosigned } = log;
  const read = createPartnerReader(url, fetch, signal);
  try {
    const noteBytes = await read({ path: "/log/checkpoint" });
    const note = parseNote(noteBytes);
    const head = parseCheckpoint(note.text);
    const renamedKeys = keys.map(({ publicKey, type }) => createVerifierKey(head.origin, publicKey, type));
    await checkNote(note, renamedKeys).catch((error: unknown) => {
      throw head.origin === origin ? error : createError("It serves another log.");
    });
    const hasCosigned =
      cosigned.size === 0 ||
      (head.size >= cosigned.size && (await (await loadTileTree(read, head, createError)).extendsTree(cosigned)));
    if (head.origin !== origin) {
      // Only this office's own checkpoint can show that nothing is missing. The partner's word can lower the count of
      // missing entries, but not below 1.
      const inheritedSize = hasCosigned
        ? cosigned.size
        : parseInheritedSize(await read({ path: "/v1/status" }), origin);
      const missingEntries = hasCosigned ? 0 : Math.max(1, cosigned.size - Math.min(inheritedSize, head.size));
      const claimsAll = !hasCosigned && Math.min(inheritedSize, head.size) >= cosigned.size;
      return {
        code: "successor",
        origin: head.origin,
        missingEntries,
        isRewritten: claimsAll && (await hasSuccessionEntry(read, head, { index: inheritedSize, origin })),
        head: { ...head, note: new TextDecoder().decode(noteBytes) },
      };
    }
    if (head.size < cosigned.size) return { code: "shorter", missingEntries: cosigned.size - head.size };
    if (!hasCosigned) return { code: "rewritten", note: noteBytes };
    return { code: head.size === cosigned.size ? "unchanged" : "grown" };
  } catch (error) {
    if (isAttestryError(error)) return { code: "silent", problem: error.message };
    throw error;
  }
}

const statusSchema = v.object({
  gaps: v.array(v.object({ index: wholeNumber(0), predecessor: v.optional(v.string()) })),
});

/** How many entries the partner says that it has taken over from that log; 0 if it does not name it. */
export function parseInheritedSize(status: Uint8Array, origin: string): number {
  return tryParseJson(status, statusSchema)?.gaps.find(({ predecessor }) => predecessor === origin)?.index ?? 0;
}

/**
 * Whether the signed tree names that predecessor at that index. The status is not signed, so whoever controls the
 * address could otherwise make an honest restore look like a rewrite.
 */
export async function hasSuccessionEntry(
  read: PartnerReader,
  head: Pick<WitnessedHead, "size" | "rootHash">,
  { index, origin }: { readonly index: number; readonly origin: string },
): Promise<boolean> {
  if (index >= head.size) return false;
  const [entry] = await loadTileTree(read, head, createError)
    .then((tree) => tree.entriesFrom(index))
    .catch(fallbackIf(isAttestryError, []));
  const statement = entry && parseIfStatement(entry);
  return statement?.contentType === successionKind.contentType && statement.after?.origin === origin;
}
