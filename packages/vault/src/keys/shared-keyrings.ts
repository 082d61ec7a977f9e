/** The port to the keyrings that the notaries of a database share (`app/keys/shared/`). */
import type { KeyWrapper } from "./key-wrapper.ts";
import type { KeyName } from "./keyring-file.ts";

export type KeyringName = "vault" | "registers";

/** What a feature uses of a `Keyring`, shared or not. */
export interface FeatureKeyring extends KeyWrapper {
  readonly keys: readonly KeyName[];
  addKey(): Promise<unknown>;
  retire(inUse: ReadonlySet<string>): Promise<unknown>;
}

/** All methods but `listIds` throw UNAVAILABLE_STORAGE and UNAVAILABLE_KEYS. */
export interface SharedKeyrings {
  /**
   * Creates the keyring if no notary has. Its changes are durable in the database before they take effect, and it finds
   * the keys that other notaries have added.
   */
  open(name: KeyringName): Promise<FeatureKeyring>;
  /** Takes the other notaries' changes. If there are none, it costs one small query. */
  refresh(): Promise<void>;
  listIds(name: KeyringName): readonly string[];
  /** Deletes the keyring at all notaries. */
  retireAll(name: KeyringName): Promise<void>;
}
