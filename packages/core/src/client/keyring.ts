/** A cache of a notary's log keys; they are fetched again when a response shows that they have changed. */
import { AttestryError, type ErrorCode, isAttestryError } from "../errors.ts";
import type { NotaryStatus } from "./notary-status.ts";
import type { PublishedLogKeys } from "./registration-response.ts";

/** Keys, with the status that names them. */
export interface StatusWithKeys {
  readonly status: NotaryStatus;
  readonly keys: PublishedLogKeys;
}

export interface Keyring {
  keys(): Promise<PublishedLogKeys>;
  /**
   * Calls `read` with the cached keys. If another key signed the response, fetches the notary's current keys and tries
   * again.
   * @throws what `read` and `checkKeys` throw; VERIFY_UNTRUSTED if the notary now serves another log
   */
  withKeys<Value>(read: (keys: PublishedLogKeys) => Promise<Value>): Promise<Value>;
}

/**
 * Keys are fetched again at most once in this many milliseconds, so that wrong answers cannot cause a flood of
 * requests.
 */
const minRefetchIntervalMs = 60_000;

/** The errors that can mean that an answer was signed with keys of which some or all are unknown. */
const unknownKeyCodes: readonly ErrorCode[] = ["VERIFY_UNTRUSTED", "VERIFY_CHECKPOINT", "VERIFY_KEY_MISMATCH"];

/** @param checkKeys throws if the keys must be refused */
export function createKeyring(
  fetchKeys: () => Promise<StatusWithKeys>,
  checkKeys?: (status: NotaryStatus) => void,
): Keyring {
  let cached: Promise<StatusWithKeys> | undefined;
  let lastRefetch: { readonly promise: Promise<StatusWithKeys>; readonly startedAt: number } | undefined;

  async function fetchChecked(origin?: string): Promise<StatusWithKeys> {
    const fetched = await fetchKeys();
    if (origin !== undefined && fetched.status.origin !== origin) throw anotherLogError(origin, fetched.status.origin);
    checkKeys?.(fetched.status);
    return fetched;
  }

  function getCached(): Promise<StatusWithKeys> {
    if (cached !== undefined) return cached;
    const promise = fetchChecked();
    cached = promise;
    promise.catch(() => {
      cached = undefined; // harmless: awaited elsewhere; a failure is not cached
    });
    return promise;
  }

  /** Fetches the keys again. Calls within `minRefetchIntervalMs` of the last fetch share its result. */
  function refetch(origin: string): Promise<StatusWithKeys> {
    if (lastRefetch !== undefined && performance.now() - lastRefetch.startedAt < minRefetchIntervalMs)
      return lastRefetch.promise;
    const promise = fetchChecked(origin);
    lastRefetch = { promise, startedAt: performance.now() };
    promise.then(
      () => {
        cached = promise;
      },
      (error) => {
        if (isAttestryError(error) && error.facts.retry) lastRefetch = undefined; // the notary was unreachable
      },
    );
    return promise;
  }

  return {
    keys: async () => (await getCached()).keys,
    async withKeys(read) {
      const previous = await getCached();
      try {
        return await read(previous.keys);
      } catch (error) {
        if (!isAttestryError(error) || !unknownKeyCodes.includes(error.code)) throw error;
        const current = await refetch(previous.status.origin);
        if (current === previous) throw error;
        return read(current.keys);
      }
    },
  };
}

function anotherLogError(origin: string, currentOrigin: string): AttestryError {
  const message =
    `The server now serves another log: ${currentOrigin} instead of ${origin}. Someone may be impersonating it. ` +
    "If its operator confirms the change, start again.";
  return new AttestryError("VERIFY_UNTRUSTED", message, { data: { origin, now: currentOrigin } });
}
