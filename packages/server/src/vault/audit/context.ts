/** Shared by the parts of the vault's audit. */

import type { Finding } from "../../log/audit/finding.ts";
import type { OwnState } from "../../log/map/own-state.ts";
import type { Catalogue, ObjectFacts } from "../catalogue/catalogue.ts";
import type { KeyWrapper } from "../keys/key-wrapper.ts";
import type { ObjectStore } from "../objects/object-store.ts";

export interface VaultAuditOptions {
  readonly catalogue: Catalogue;
  readonly objects: ObjectStore;
  /** Unwraps the data keys; without it no content is checked. */
  readonly keys?: Pick<KeyWrapper, "unwrap"> | undefined;
  /** The notary's own events, from a log that was already audited. */
  readonly own: OwnState;
  /** Called now and then with the number of objects done. */
  readonly onProgress?: (done: number) => void;
}

/** Shared by the parts of the audit. They add findings to `found`, which is passed on to the caller as they go. */
export interface VaultAudit extends VaultAuditOptions {
  readonly found: Finding[];
  readonly done: { objects: number; events: number; bytes: number };
  /** The number of erased objects whose ciphertext is in a storage with a retention policy. */
  retained: number;
  /** The objects whose header was found edited, so that it is not named twice. */
  readonly headers: Set<string>;
}

/** The name of an object in findings. */
export function nameOf({ id, subject }: Pick<ObjectFacts, "id" | "subject">): { object: string; subject: string } {
  return { object: id, subject };
}
