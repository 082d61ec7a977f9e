/**
 * The `AccessStore` port: the administrative actions whose hashes are in the log, and the searches and clean-ups that the
 * collections (`collections/`) do not supply. No table contains a secret: tokens and session ids are stored as SHA-256.
 */

import type { AccessRow } from "./access-schema.ts";
import type { SignInMethod } from "./principal.ts";
import type { Role } from "./roles.ts";

/** The minimum number of seconds between two updates of a session's or token's last use. */
export const lastUseIntervalSeconds = 60;

/** A credential: an API token, or a certificate issued by the server's client authority. */
export interface Credential {
  /** Its id in lists and revocations; not a secret. */
  readonly id: string;
  readonly kind: "token" | "certificate";
  /** The lookup key: a token's SHA-256 in hexadecimal, or the certificate's subject (RFC 4514) or alternative name. */
  readonly key: string;
  /** The principal's name; unique among those that are not revoked. */
  readonly name: string;
  readonly roles: readonly Role[];
  /** Whole seconds of Unix time, as all times here. */
  readonly addedAt: number;
  readonly expiresAt: number | undefined;
  readonly lastUsedAt: number | undefined;
  readonly revokedAt: number | undefined;
}

export interface StoredSession {
  /** SHA-256 of the session's id, in hexadecimal. */
  readonly key: string;
  /** The principal's name. */
  readonly name: string;
  readonly roles: readonly Role[];
  /** Id of the OpenID provider that authenticated the user, or `passkey ID PARTY`; undefined for the one-time link. */
  readonly provider: string | undefined;
  /** The provider's ID token, encrypted under the session's id. */
  readonly idToken?: string;
  readonly startedAt: number;
  readonly seenAt: number;
}

/** An administrator's invitation for a device to enroll. */
export interface Invitation {
  /** SHA-256 of its code, in hexadecimal. */
  readonly key: string;
  /** The device's name. */
  readonly name: string;
  /** The administrator who invited the device: their name, and how they had signed in. */
  readonly inviterName: string;
  readonly inviterKind: SignInMethod;
  readonly expiresAt: number;
}

/** An administrative action. The log has the hash of its `event`. */
export interface StoredAction {
  /** Counts from 1. */
  readonly sequence: number;
  readonly event: Uint8Array;
  /** The log's entry; undefined while it is being registered. */
  readonly entryIndex: number | undefined;
}

/**
 * Errors of every method: UNAVAILABLE_STORAGE when the storage refuses temporarily, FATAL_CORRUPT when its content is
 * invalid.
 */
export interface AccessStore {
  /** Suggests the newest credential with that lookup key, even if it is revoked or expired. */
  findCredential(kind: Credential["kind"], key: string): Promise<AccessRow<"credentials"> | undefined>;
  /** All, unchecked, in the order they were added. */
  listCredentials(): Promise<Credential[]>;
  /** Records the credential's use. Need not be durable. */
  touchCredential(id: string, usedAt: number): Promise<void>;

  /** All, unchecked, including ended ones that are not removed yet. */
  listSessions(): Promise<StoredSession[]>;
  /** Idempotent; durable when it resolves. */
  removeSession(key: string): Promise<void>;
  /** Removes the sessions that were last used before `seenBefore`, or that started before `startedBefore`. */
  removeOldSessions(seenBefore: number, startedBefore: number): Promise<void>;
  removeOldInvitations(now: number): Promise<void>;

  /** Stores an event, and returns its sequence number. Durable when it resolves. */
  addAction(event: Uint8Array): Promise<number>;
  setActionEntry(sequence: number, entryIndex: number): Promise<void>;
  /** Deletes an action that never reached the log. */
  removeAction(sequence: number): Promise<void>;
  /** The actions that are in the log, newest first, before the given sequence number. */
  listActions(before: number | undefined, limit: number): Promise<StoredAction[]>;
  /** The actions whose log entry is not known, oldest first. */
  listPendingActions(): Promise<StoredAction[]>;
  /** The highest entry of any action; -1 if there is none. */
  newestActionEntryIndex(): Promise<number>;

  /** Closes the storage. Later calls reject. */
  close(): Promise<void>;
}
