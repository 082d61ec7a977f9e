/**
 * Reads and writes a backup's files, each encrypted and bound to its name (docs/format/backup.md; HKDF: RFC 5869,
 * AES-GCM: NIST SP 800-38D). The files below `keys/` may be in another location than the rest.
 */
import { createCipheriv, createDecipheriv, createHmac, hkdfSync, randomBytes, randomUUID } from "node:crypto";
import { AttestryError, encodeUtf8, equalBytes } from "@attestry/core";
import { type BackupKey, createBackupKey, readBackupKey, repairBackupKey } from "./backup-key.ts";
import type { BackupStore, StoreCredentials } from "./backup-store.ts";
import { isRemoteLocation, openBackupStore } from "./open-backup-store.ts";

export interface BackupLocation extends StoreCredentials {
  /** A folder, or an address on S3 or in Blob Storage. */
  readonly location: string;
  /** The location of the keys, in the same form. Default: `location`. */
  readonly keysLocation?: string | undefined;
  readonly passphrase?: string | undefined;
}

export interface BackupRepository extends Pick<BackupStore, "list" | "remove">, Pick<BackupKey, "isProtected"> {
  /** Writes a file, and reads it back unless it has a checksum. @throws UNAVAILABLE_STORAGE */
  write(name: string, content: Uint8Array): Promise<void>;
  /** Undefined when it is missing, or damaged. @throws UNAVAILABLE_STORAGE */
  read(name: string): Promise<Uint8Array | undefined>;
  /** As `repairBackupKey`. */
  repairKey(): Promise<number>;
  /** A content-derived name that reveals nothing about the content: 64 hexadecimal digits. */
  contentIdOf(content: Uint8Array): string;
  /** Whether the store of this name has checksums. */
  hasChecksum(name: string): boolean;
  /** The locks of the store of this name. */
  readLocks(name: string): ReturnType<NonNullable<BackupStore["readLocks"]>>;
}

export const isInKeyStore = (name: string): boolean => name.startsWith("keys");

/** @throws USAGE_FILE when there is no backup to read, or its keys are elsewhere; as `readBackupKey` */
export async function openRepository(options: BackupLocation, mode: "read" | "write"): Promise<BackupRepository> {
  const { location, keysLocation = location, passphrase } = options;
  const dataStore = await openBackupStore(location, options);
  const keyStore = await openBackupStore(keysLocation, options);
  if (mode === "write" && passphrase === undefined && isRemoteLocation(keysLocation))
    throw new AttestryError(
      "USAGE_PASSPHRASE",
      "Keys on S3 or in Blob Storage need a passphrase: --passphrase-file FILE.",
    );
  let key = await readBackupKey(keyStore, passphrase);
  if (key === undefined && (await dataStore.list("snapshots")).length > 0) {
    const message = `${keysLocation} lacks keys/backup.keyring. Name the location of the backup's keys: --keys LOCATION.`;
    throw new AttestryError("USAGE_FILE", message);
  }
  if (mode === "write") {
    if (key?.isProtected === false && passphrase !== undefined) {
      const message = `The backup in ${location} has no passphrase, so others may know its key. Back up to a new location. If this backup had a passphrase before, somebody has replaced it.`;
      throw new AttestryError("USAGE_PASSPHRASE", message);
    }
    await checkStoresMatch(dataStore, keyStore, keysLocation);
    key ??= await createBackupKey(keyStore, passphrase);
  }
  if (key === undefined) throw noBackupError(location);
  return createEncryptedRepository(key, (name) => (isInKeyStore(name) ? keyStore : dataStore));
}

/**
 * Checks that the keys' location belongs to this backup: both locations store the same random id. Two backups that
 * shared a location for their keys would remove each other's keys.
 */
async function checkStoresMatch(dataStore: BackupStore, keyStore: BackupStore, keysLocation: string): Promise<void> {
  const dataId = await dataStore.get("backup.id");
  const keysId = await keyStore.get("keys/backup.id");
  const id = dataId ?? encodeUtf8(`${randomUUID()}\n`);
  if (keysId !== undefined && !equalBytes(keysId, id))
    throw new AttestryError(
      "CONFLICT_EXISTS",
      `${keysLocation} has the keys of another backup. Give each its own location.`,
    );
  if (dataId === undefined) await dataStore.put("backup.id", id);
  if (keysId === undefined) await keyStore.put("keys/backup.id", id);
}

/** The random text that tells one backup from another; undefined where there is none. */
export async function readBackupId(store: BackupStore): Promise<string | undefined> {
  const bytes = await store.get("backup.id");
  return bytes && new TextDecoder().decode(bytes).trim();
}

export function noBackupError(location: string): AttestryError {
  return new AttestryError(
    "USAGE_FILE",
    `${location} has no finished backup. Name the location that attestry backup wrote to.`,
  );
}

const saltLength = 32;
const tagLength = 16;
/** Each file has a key of its own, so the nonce need not change. */
const nonce = new Uint8Array(12);

/** @param storeOf the store that has a file or folder */
export function createEncryptedRepository(key: BackupKey, storeOf: (name: string) => BackupStore): BackupRepository {
  const { secret, isProtected } = key;
  const deriveKey = (salt: Uint8Array, purpose: string): Uint8Array =>
    new Uint8Array(hkdfSync("sha256", secret, salt, encodeUtf8(`attestry backup ${purpose}`), 32));
  const namingKey = deriveKey(new Uint8Array(), "names");

  async function read(name: string): Promise<Uint8Array | undefined> {
    const ciphertext = await storeOf(name).get(name);
    return ciphertext && decrypt(name, ciphertext);
  }

  function decrypt(name: string, ciphertext: Uint8Array): Uint8Array | undefined {
    if (ciphertext.length < saltLength + tagLength) return undefined;
    const decipher = createDecipheriv("aes-256-gcm", deriveKey(ciphertext.subarray(0, saltLength), name), nonce);
    const content = decipher
      .setAuthTag(ciphertext.subarray(-tagLength))
      .update(ciphertext.subarray(saltLength, -tagLength));
    try {
      decipher.final();
      return content;
    } catch {
      return undefined; // harmless: probe
    }
  }

  return {
    read,
    isProtected,
    repairKey: () => repairBackupKey(storeOf("keys"), key),
    list: (folder) => storeOf(folder).list(folder),
    remove: (name) => storeOf(name).remove(name),
    hasChecksum: (name) => storeOf(name).hasChecksums === true,
    readLocks: async (name) => storeOf(name).readLocks?.(),
    contentIdOf: (content) => createHmac("sha256", namingKey).update(content).digest("hex"),

    async write(name, content) {
      const store = storeOf(name);
      const salt = randomBytes(saltLength);
      const cipher = createCipheriv("aes-256-gcm", deriveKey(salt, name), nonce);
      const ciphertext = Buffer.concat([salt, cipher.update(content), cipher.final(), cipher.getAuthTag()]);
      // A file under Object Lock cannot be replaced, so the write also succeeds if an earlier attempt or another writer
      // has stored this content. Decrypted content is compared, since the ciphertext differs each time.
      const isSame = (plaintext: Uint8Array | undefined): boolean =>
        plaintext !== undefined && equalBytes(plaintext, content);
      try {
        await store.put(name, ciphertext);
      } catch (error) {
        if (store.isDurableWhenRead && isSame(await read(name).catch(() => undefined))) return; // harmless: reported
        throw error;
      }
      if (store.hasChecksums) return;
      const storedBytes = await store.get(name);
      if (storedBytes !== undefined && (ciphertext.equals(storedBytes) || isSame(decrypt(name, storedBytes)))) return;
      await store.remove(name); // otherwise the next backup would rely on the damaged file
      throw new AttestryError(
        "UNAVAILABLE_STORAGE",
        `The backup's storage returned different content for ${name} than was written.`,
      );
    },
  };
}
