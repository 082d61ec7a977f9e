/** The claim of a statement by which a log names the root of its map of current state (docs/format/map.md). */
import type { CborValue } from "../cose/cbor.ts";

export interface MapRootClaim {
  /** Thumbprints of the keys that the notary signs or has signed its events with: 32 bytes each. */
  readonly ownKeys: readonly Uint8Array[];
  /** The public registers: those whose log entries always name the record that a step is for. */
  readonly registers: readonly string[];
  readonly loss?: Loss | undefined;
  /** The result of `hashRevokedIssuers`. It is in a separate header, which a statement may lack. */
  readonly revokedIssuers?: Uint8Array | undefined;
}

/** The newest entry at which this log succeeded another log whose last entries were lost. */
export interface Loss {
  readonly index: number;
  /** Whole seconds since 1970. */
  readonly time: number;
}

export const mapRootItemCount = 3;

export function encodeMapRootClaim({ ownKeys, registers, loss }: MapRootClaim): CborValue {
  return [[...ownKeys], [...registers], loss === undefined ? null : [loss.index, loss.time]];
}

/**
 * Undefined for a malformed claim. It does not throw, because a log may have entries with any value under this header,
 * and those entries must stay readable.
 */
export function parseMapRootClaim(
  value: CborValue | undefined,
  revokedIssuersHash?: CborValue,
): MapRootClaim | undefined {
  if (!Array.isArray(value) || value.length !== mapRootItemCount) return undefined;
  const [ownKeys, registers, loss] = value;
  const isHash = (key: unknown): key is Uint8Array => key instanceof Uint8Array && key.length === 32;
  if (!Array.isArray(ownKeys) || !ownKeys.every(isHash)) return undefined;
  if (!Array.isArray(registers) || !registers.every((name) => typeof name === "string")) return undefined;
  const claim = { ownKeys, registers, ...(isHash(revokedIssuersHash) && { revokedIssuers: revokedIssuersHash }) };
  if (loss === null) return claim;
  if (!Array.isArray(loss) || loss.length !== 2 || !loss.every(Number.isSafeInteger)) return undefined;
  return { ...claim, loss: { index: loss[0] as number, time: loss[1] as number } };
}
