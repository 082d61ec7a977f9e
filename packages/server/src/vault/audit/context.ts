/** Shared by the parts of the vault's audit. */

import type { IsSealed } from "../../keys/seal.ts";
import type { Finding } from "../../log/audit/finding.ts";
import type { AuditedLog } from "../../log/audit/read-log.ts";
import type { Catalogue, ObjectFacts } from "../catalogue/catalogue.ts";
import type { KeyWrapper } from "../keys/key-wrapper.ts";
import type { ObjectStore } from "../objects/object-store.ts";

export interface VaultAuditOptions {
  readonly catalogue: Catalogue;
  readonly objects: ObjectStore;
  /** Unwraps the data keys; without it no content is checked. */
  readonly keys?: Pick<KeyWrapper, "unwrap"> | undefined;
  /** Checks the seals of uploads; without it they are not checked. */
  readonly isSealed?: IsSealed | undefined;
  /** The log, which was already audited. */
  readonly log: AuditedLog;
  /** Names of the notary's own keys, including earlier ones: custody statements by other keys do not count. */
  readonly issuers: readonly string[];
  /** Each replaced key, with the index of the entry that replaced it. Its signatures after that entry do not count. */
  readonly replaced?: ReadonlyMap<string, number> | undefined;
  /** Called now and then with the number of objects done. */
  readonly onProgress?: (done: number) => void;
}

/** Shared by the parts of the audit. They add findings to `found`, which is passed on to the caller as they go. */
export interface VaultAudit extends VaultAuditOptions {
  readonly found: Finding[];
  readonly done: { objects: number; events: number; bytes: number };
  /** The number of erased objects whose ciphertext is in a storage with a retention policy. */
  retained: number;
  /** The number of missing events of each subject. */
  readonly missing: Map<string, number>;
}

/** The name of an object in findings. */
export function nameOf({ id, subject }: Pick<ObjectFacts, "id" | "subject">): { object: string; subject: string } {
  return { object: id, subject };
}

export function reasonOf(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}
