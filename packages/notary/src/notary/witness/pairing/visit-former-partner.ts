/**
 * Compares a former partner's log with the last head that this office cosigned (docs/format/pairing.md). That office no
 * longer announces new keys or a new name. So the trees are compared first, and the keys only say who answers for a
 * difference.
 */
import {
  AttestryError,
  checkNote,
  createVerifierKey,
  decodeBase64,
  decodeUtf8,
  equalBytes,
  isAttestryError,
  parseCheckpoint,
  parseNote,
  parseVerifierKey,
  readKeyHistory,
  type VerifierKey,
} from "@attestry/core";
import { fallbackIf } from "@attestry/core/internal/fallback";
import { tryParseJson, v } from "@attestry/core/internal/schema";
import { loadTileTree } from "@attestry/core/internal/tile-tree";
import { isSignedByOneOf } from "../log-keys.ts";
import type { WitnessFetch } from "../witness-requests.ts";
import { createPartnerReader, hasSuccessionEntry, parseInheritedSize } from "./visit-partner.ts";

/** From the least to the most serious. */
export const differenceConditions = ["shorter", "other-log", "successor", "rewritten"] as const;

export interface LogDifference {
  readonly condition: (typeof differenceConditions)[number];
  /** At least this many of the cosigned entries are missing. */
  readonly missingEntries: number;
  /** The signed checkpoint that shows the difference. */
  readonly served: Uint8Array;
}

export interface FormerLog {
  readonly url: string;
  readonly keys: readonly VerifierKey[];
  /** The last checkpoint that this office cosigned. */
  readonly cosigned: string;
  /** A differing checkpoint of which the administrator has taken note. */
  readonly noted: Uint8Array | undefined;
}

/**
 * @returns `noted` if the log extends only that checkpoint
 * @throws an `AttestryError` if the address serves no log that can be compared
 */
export async function visitFormerPartner(
  log: FormerLog,
  fetch: WitnessFetch,
  signal: AbortSignal,
): Promise<"agrees" | "noted" | LogDifference> {
  const read = createPartnerReader(log.url, fetch, signal);
  const served = await read({ path: "/log/checkpoint" });
  const head = parseCheckpoint(parseNote(served).text);
  async function extendsCheckpoint(note: string): Promise<boolean> {
    const earlier = parseCheckpoint(parseNote(note).text);
    if (earlier.size === 0) return true;
    if (head.size <= earlier.size) return head.size === earlier.size && equalBytes(head.rootHash, earlier.rootHash);
    const tree = await loadTileTree(read, head, (message) => new AttestryError("UNAVAILABLE_SERVER", message));
    return tree.extendsTree(earlier);
  }
  if (await extendsCheckpoint(log.cosigned)) return "agrees";
  if (log.noted !== undefined && (await extendsCheckpoint(decodeUtf8(log.noted)))) return "noted";

  // The difference stands even if the office withholds its status.
  const status = await read({ path: "/v1/status" }).catch(fallbackIf(isAttestryError, new Uint8Array()));
  const { origin, size } = parseCheckpoint(parseNote(log.cosigned).text);
  const claimedSize = head.origin === origin ? head.size : Math.min(head.size, parseInheritedSize(status, origin));
  const difference = { served, missingEntries: Math.max(1, size - claimedSize) };
  const knownKeys = log.keys.map(({ publicKey, type }) => createVerifierKey(head.origin, publicKey, type));
  const keys = await followKeyChanges(knownKeys, status).catch(fallbackIf(isAttestryError, knownKeys));
  const isSigned = await checkNote(parseNote(served), keys).then(() => true, fallbackIf(isAttestryError, false));
  if (!isSigned) return { ...difference, condition: "other-log" };
  if (head.origin === origin) return { ...difference, condition: claimedSize >= size ? "rewritten" : "shorter" };
  const isRewritten = claimedSize >= size && (await hasSuccessionEntry(read, head, { index: claimedSize, origin }));
  return { ...difference, condition: isRewritten ? "rewritten" : "successor" };
}

const statusSchema = v.object({ keyChanges: v.array(v.string()) });

/** The keys to which the status's signed changes lead, if they begin at known keys. @throws as `readKeyHistory` */
async function followKeyChanges(known: readonly VerifierKey[], status: Uint8Array): Promise<readonly VerifierKey[]> {
  const changes = tryParseJson(status, statusSchema)?.keyChanges ?? [];
  const history = await readKeyHistory(changes.map((change) => decodeBase64(change)));
  return history !== undefined && isSignedByOneOf(history, known) ? history.verifierKeys.map(parseVerifierKey) : known;
}
