/**
 * The vault's keys at a notary that shares its database. The database could hide a new key from this notary, which would
 * then go on wrapping with the old one. So each rotation names its key in the log, and a notary that lacks the key that
 * the log names last stores nothing.
 */
import { AttestryError, encodeUtf8, equalBytes, sha256 } from "@attestry/core";
import type { NotaryIssuer } from "@attestry/notary/internal/access";
import type { Notary } from "@attestry/notary/internal/notary";
import type { Catalogue } from "./catalogue/catalogue.ts";
import { isMissingKeyError, type RotatingKeys, wrapperIdOf } from "./keys/key-wrapper.ts";
import type { SharedKeyrings } from "./keys/shared-keyrings.ts";

/** The event's bytes are the key's id (docs/format/vault.md). */
const keyEventKind = { contentType: "application/vnd.attestry.vault-key", subject: "vault key" } as const;

/** How long the catalogue's list of the keys in use is reused, in milliseconds. Reading it scans the catalogue. */
const keysInUseTtlMs = 10_000;

export interface SharedVaultKeysDeps {
  readonly keys: RotatingKeys;
  readonly keyrings: SharedKeyrings;
  /** The ids of the keys that were in use when `keys` was opened. */
  readonly neededIds: readonly string[];
  readonly catalogue: Pick<Catalogue, "listKeys" | "listWrapperIds">;
  readonly notary: Pick<Notary, "state">;
  readonly issuer: NotaryIssuer;
}

export interface SharedVaultKeys {
  readonly keys: RotatingKeys;
  /** Takes the other notaries' new keys. @throws UNAVAILABLE_KEYS when this notary lacks the newest */
  checkKeyCurrent(): Promise<void>;
  /** @throws UNAVAILABLE_KEYS when this notary lacks a key that stored files need, or the newest */
  checkReady(): Promise<void>;
}

export function createSharedVaultKeys(deps: SharedVaultKeysDeps): SharedVaultKeys {
  const { keys, keyrings, neededIds, catalogue, notary, issuer } = deps;
  const isLocal = (id: string): boolean => id.startsWith("local:");
  /** The keys that this notary was seen to lack. */
  const lackedIds = new Set(neededIds.filter((id) => isLocal(id) && !keyrings.listIds("vault").includes(id)));
  let keysInUse = { ids: neededIds, readAt: performance.now() };

  const unwrap: RotatingKeys["unwrap"] = async (wrapped, context) => {
    const id = wrapperIdOf(wrapped);
    try {
      const dataKey = await keys.unwrap(wrapped, context);
      lackedIds.delete(id);
      return dataKey;
    } catch (error) {
      if (isMissingKeyError(error, id) && !lackedIds.has(id)) {
        lackedIds.add(id);
        keysInUse = { ids: [...keysInUse.ids, id], readAt: keysInUse.readAt };
      }
      throw error;
    }
  };

  /**
   * Detects a rotation that logged no key. Such a rotation re-wrapped the data keys in the order
   * of their ids, so the first data key shows the rotation.
   */
  async function checkFirstDataKey(): Promise<void> {
    const [firstKey] = await catalogue.listKeys("", undefined, 1);
    if (firstKey === undefined || firstKey.wrapperId === keys.id) return;
    try {
      (await unwrap(firstKey.wrappedKey, firstKey.id)).fill(0);
    } catch (error) {
      // A damaged row says nothing about the keys; the audit names it.
      if (isMissingKeyError(error, firstKey.wrapperId)) throw lackedKeyError(firstKey.wrapperId);
    }
  }

  async function checkNewestKey(): Promise<void> {
    // The log is read first, since a key is shared before it is logged.
    const loggedDigest = await readLoggedKeyDigest(issuer);
    await keyrings.refresh();
    await keys.refresh?.();
    if (!isLocal(keys.id)) return; // a key service has its own access control, and the database cannot hide its keys
    const knownIds = [...keyrings.listIds("vault"), ...neededIds.filter((id) => !isLocal(id))];
    if (loggedDigest !== undefined && !knownIds.some((id) => equalBytes(digestOf(id), loggedDigest)))
      throw lackedKeyError("that the last rotation made");
    await checkFirstDataKey();
  }

  return {
    keys: {
      ...keys,
      get id() {
        return keys.id;
      },
      unwrap,
    },
    async checkKeyCurrent() {
      await notary.state.refresh();
      await checkNewestKey();
    },
    async checkReady() {
      await checkNewestKey();
      for (const id of keyrings.listIds("vault")) lackedIds.delete(id);
      if (lackedIds.size === 0) return;
      if (performance.now() > keysInUse.readAt + keysInUseTtlMs)
        keysInUse = { ids: await catalogue.listWrapperIds(), readAt: performance.now() };
      for (const id of lackedIds) {
        if (keysInUse.ids.includes(id)) throw lackedKeyError(id);
        lackedIds.delete(id);
      }
    },
  };
}

/**
 * Names the vault's current key in the log. A notary without a database does so only if its log has named one before,
 * since it may move back to a database.
 */
export async function logVaultKey(issuer: NotaryIssuer, id: string, isShared: boolean): Promise<void> {
  const loggedDigest = await readLoggedKeyDigest(issuer);
  if (loggedDigest === undefined ? isShared : !equalBytes(loggedDigest, digestOf(id)))
    await issuer.register(encodeUtf8(id), keyEventKind);
}

async function readLoggedKeyDigest({ notaryState }: NotaryIssuer): Promise<Uint8Array | undefined> {
  const index = (await notaryState.listEventIndexes(keyEventKind.contentType, keyEventKind.subject)).at(-1);
  return index === undefined ? undefined : (await notaryState.log.readEntry(index)).statement.digest;
}

const digestOf = (id: string): Uint8Array => sha256(encodeUtf8(id));

function lackedKeyError(keyName: string): AttestryError {
  const reason = `This notary lacks the vault's key ${keyName}, so it cannot serve stored files. Start a notary that has the key: it shares the key with the others. For a key in a hardware module or in Key Vault, check vault.json.`;
  return new AttestryError("UNAVAILABLE_KEYS", reason, { data: { reason } });
}
