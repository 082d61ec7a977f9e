/**
 * Trust on first use, for verification without a trust file: a log's keys are pinned at first contact and compared with
 * the keys shown later. The interface `Pins` stores them. A pin is updated when the pinned keys have signed a key
 * change; otherwise only a user can replace it.
 */
import { keyThumbprint, thumbprintUri } from "../cose/cose-key.ts";
import { ifValid } from "../fallback.ts";
import { trustedLog } from "../log-keys/follow-keys.ts";
import { generationsOf, type KeyHistory } from "../log-keys/key-history.ts";
import type { Receipt } from "../statement/receipt.ts";
import type { TrustedLog } from "../trust/trust-file.ts";

/** The keys of a log, from its notary or from a proof. */
export interface LogKeys extends KeyHistory {}

/** Keys that were pinned at first contact. */
export interface Pin extends LogKeys {
  /** ISO 8601. */
  readonly firstSeen: string;
  /** Where the keys came from: "the notary at http://127.0.0.1:8080". */
  readonly source?: string | undefined;
  /** The other addresses that have shown these keys, such as mirrors', the newest last. */
  readonly addresses?: readonly string[] | undefined;
}

export interface Pins {
  /** All pinned keys. */
  list(): readonly Pin[];
  /**
   * Pins the keys if their origin has no pin yet. An existing pin is updated with `followPin`. A pin whose source is
   * `proofItself` counts as none.
   * @throws an AttestryError when they cannot be stored
   */
  add(keys: LogKeys, source: string): void;
  /** Adds to the `addresses` of that log's pin, if it can. */
  addAddress?(origin: string, url: string): void;
}

/** The source of keys that are known only from a proof. Such keys are never pinned. */
export const proofItself = "the proof file itself";

/** `Pin.source` of the keys that the notary at this address showed. */
export const notarySource = (url: string): string => `the notary at ${url}`;

/** Leaves out stored pins whose source is a proof, since anybody can make a proof. */
export function withoutPinsFromProofs(pins: readonly Pin[]): Pin[] {
  return pins.filter(({ source }) => source !== proofItself);
}

/** The pins whose keys this address has shown. */
export function listPinsFrom(pins: Pins, url: string): Pin[] {
  return pins.list().filter(({ source, addresses }) => source === notarySource(url) || addresses?.includes(url));
}

export { followPin, keysToPin, sameKeys, showsPin } from "../log-keys/pins.ts";
export { trustedLog };

/** Trust entries for pinned keys; empty if the keys cannot be parsed. */
export function trustEntriesForPin(pin: Pin): readonly TrustedLog[] {
  return toTrustEntries(pin, `the log's keys, pinned at first contact on ${pin.firstSeen.slice(0, 10)}`, pin.source);
}

/** Trust entries for keys that are seen for the first time; empty if the keys cannot be parsed. */
export function trustEntriesForNewKeys(keys: LogKeys, source: string): readonly TrustedLog[] {
  if (source === proofItself) return toTrustEntries(keys, `no one: the log's keys came from ${source}`, source);
  return toTrustEntries(keys, `first contact: the log's keys came from ${source} and are pinned from now on`, source);
}

function toTrustEntries(keys: LogKeys, basis: string, source: string | undefined): readonly TrustedLog[] {
  const logs = ifValid(() =>
    generationsOf(keys).map((generation) => trustedLog({ ...generation, origin: keys.origin }, basis)),
  );
  return (logs ?? []).map((log) => ({ ...log, isNamedByProof: source === proofItself }));
}

/** The log's keys that are attached to a receipt; undefined if there are none. They are not trusted. */
export function keysOfReceipt(receipt: Receipt): LogKeys | undefined {
  const { receiptKey, verifierKeys = [] } = receipt.evidence;
  if (receipt.claims.iss === undefined || receiptKey === undefined || verifierKeys.length === 0) return undefined;
  return { origin: receipt.claims.iss, verifierKeys, receiptKey: thumbprintUri(keyThumbprint(receiptKey)) };
}
