/**
 * The event of an administrative action (docs/format/administration.md): deterministic CBOR (RFC 8949 §4.2.1), whose hash is in
 * the log.
 */

import { randomBytes } from "node:crypto";
import { AttestryError, type CborMap, type CborValue, decodeCbor, encodeCbor } from "@attestry/core";
import { v } from "@attestry/core/internal/schema";
import type { StoredAction } from "./access-store.ts";
import { encodeCounts, type MarkerCounts, parseCounts } from "./notary-marker.ts";
import { type SignInMethod, signInMethodOf } from "./principal.ts";
import { createLocalPrincipal, type Principal } from "./roles.ts";

export type ActionName =
  | "token-added"
  | "token-revoked"
  | "token-adopted"
  | "token-taken-over"
  | "admin-token-replaced"
  | "session-ended"
  | "link-used"
  | "staff-invited"
  | "staff-joined"
  | "staff-roles-changed"
  | "staff-passkey-reset"
  | "staff-left"
  | "staff-readmitted"
  | "actions-shared"
  | "issuer-added"
  | "issuer-revoked"
  | "program-key-set"
  | "webhook-set"
  | "webhook-ended"
  | "keys-rotated"
  | "keys-not-rotated"
  | "vault-swept"
  | "class-added"
  | "class-changed"
  | "device-invited"
  | "device-class-set"
  | "device-silence-set"
  | "audit-started"
  | "audit-ended"
  | "guard-added"
  | "guard-alarm-raised"
  | "guard-alarm-acknowledged"
  | "guard-retired"
  | "feed-proposed"
  | "feed-approved"
  | "feed-stopped"
  | "feed-night-started"
  | "feed-night-ended"
  | "feed-alarm-raised"
  | "feed-alarm-decided"
  | "feed-refusals-dismissed"
  | "feed-restore-noted"
  | "records-imported"
  | "records-exported"
  | "folder-exported"
  | "values-erased"
  | "paper-erased"
  | "application-refused"
  | "casework-written-off"
  | "objection-set-aside"
  | "trust-published"
  | "time-stamps-chosen"
  | "restore-confirmed"
  | "takeover-chosen"
  | "disclosure-changed"
  | "pairing-changed"
  | "partner-log-rewritten"
  | "partner-log-differs"
  | "partner-difference-noted"
  | "witness-keys-replaced"
  | "officials-appointed"
  | "office-recovered"
  | "recovery-address-given"
  | "recovery-key-signed"
  | "recovery-approved"
  | "recovery-announced"
  | "recovery-objected"
  | "recovery-acknowledged"
  | "numbers-skipped"
  | "profile-changed"
  | "rules-proposed";

export const actionContentType = "application/vnd.attestry.action+cbor";
/** The `sub` of every action's statement. */
export const actionSubject = "administration";
/**
 * The actor that is recorded when the notary completes an interrupted action at start-up. No token can have this name.
 */
export const startPrincipal: Principal = createLocalPrincipal("notary (start)", ["administrator"]);

/** An action as it was recorded. */
export interface RecordedAction {
  readonly sequence: number;
  /** The log's entry with the hash of `event`. */
  readonly entryIndex: number;
  readonly event: Uint8Array;
  /** Parsed from the event. */
  readonly action: string;
  readonly who: string;
  readonly signInMethod: SignInMethod;
  /** An event may lack it: see `actorOf`. */
  readonly actorId?: string | undefined;
  /** Whole seconds of Unix time. */
  readonly time: number;
  readonly facts: Readonly<Record<string, CborValue>>;
  /** Further details for the audit. Empty if the event has none; it then also lacks `markerCounts`. */
  readonly details: Readonly<Record<string, CborValue>>;
  /** Counts of what the notary stored beside its log at that time: anchors, cosignatures and heads. */
  readonly markerCounts: MarkerCounts | undefined;
  /** 2, or absent. After the first action that has it, the audit no longer applies the weaker rules. */
  readonly format?: number | undefined;
}

export type ActionFacts = Readonly<Record<string, CborValue>>;

/** The fields of an event. */
export interface NewAction {
  readonly action: ActionName;
  readonly principal: Principal;
  readonly time: number;
  readonly facts: ActionFacts;
  readonly details: ActionFacts;
  readonly markerCounts: MarkerCounts;
}

export function encodeAction({ action, principal, time, facts, details, markerCounts }: NewAction): Uint8Array {
  return encodeCbor(
    new Map<string, CborValue>([
      ["action", action],
      ["format", 2],
      ["who", principal.name],
      ["as", signInMethodOf(principal.kind)],
      ...(principal.id === "" ? [] : [["who-id", principal.id] as const]),
      ["time", time],
      ["facts", new Map(Object.entries(facts))],
      ["details", new Map(Object.entries(details))],
      ["kept", encodeCounts(markerCounts)],
      ["salt", randomBytes(16)], // so that nobody can guess the event from its public hash
    ]),
  );
}

const factsSchema = v.pipe(
  v.instance(Map),
  v.transform((map): ActionFacts => Object.fromEntries(map)),
);
const actionSchema = v.object({
  action: v.string(),
  format: v.optional(v.number()),
  who: v.string(),
  as: v.optional(v.picklist(["token", "certificate", "session", "local"]), "local"),
  "who-id": v.optional(v.string()),
  time: v.number(),
  facts: factsSchema,
  details: v.nullish(factsSchema, () => new Map()),
});

/** @throws FATAL_CORRUPT */
export function parseAction({ sequence, event, entryIndex }: StoredAction): RecordedAction {
  const map = decodeCbor(event, { code: "FATAL_CORRUPT" }) as CborMap;
  const { success, output } = v.safeParse(actionSchema, Object.fromEntries(map));
  if (!success || entryIndex === undefined) throw new AttestryError("FATAL_CORRUPT", "A recorded action is damaged.");
  const counts = map.has("kept") ? parseCounts(map.get("kept")) : undefined;
  const { as: signInMethod, "who-id": actorId, ...fields } = output;
  return { sequence, entryIndex, event, ...fields, signInMethod, actorId, markerCounts: counts };
}
