/** The settings that result from all administrative actions: issuers, credentials, retention periods. */
import type { CborValue } from "@attestry/core";
import { skeletonOf } from "@attestry/core/internal/proofs";
import { type RecordedAction, startPrincipal } from "../action-event.ts";

/** The index of the log entry that records an action; undefined when only `notary.mark` records it. */
type EntryIndex = number | undefined;

export interface ExpectedIssuer {
  /**
   * The `iss` of its statements. Undefined for a root whose certificates may use any of their own names, and when
   * nothing records the enrollment.
   */
  readonly issuer: string | undefined;
  readonly addedAtEntry: EntryIndex;
  readonly kind?: "key" | "root";
  /** Its key or certificate, if the action carries it. */
  readonly material?: Uint8Array;
  /** The time of the action that enrolled the issuer. */
  readonly addedAt?: number;
  /** Whether the enrolling action says that the issuer's row is sealed. If so, a row without a seal was edited. */
  readonly isSealed?: boolean;
  readonly revoked:
    | {
        readonly entryIndex: EntryIndex;
        readonly reason: string | undefined;
        /** When the revocation takes effect; undefined if only `notary.mark` records it. */
        readonly at?: number;
      }
    | undefined;
}

export interface ExpectedToken {
  readonly kind: "token" | "certificate";
  readonly name: string;
  /** The name in a form that is equal for names that look alike. */
  readonly nameSkeleton: string;
  readonly roles: readonly string[];
  readonly expiresAt: number | undefined;
  /** The lookup key (a token's hash or a certificate's name); undefined if the action lacks it. */
  readonly key: string | undefined;
  /** Whether `key` was taken from the row at an upgrade. */
  readonly isKeyBackfilled?: boolean;
  /**
   * Whether the notary revoked the credential at start-up, because a crash had prevented its row from being written.
   */
  readonly hasNoRow?: boolean;
  readonly addedAtEntry: number;
  readonly revokedAtEntry: number | undefined;
  /** The times of the actions in `addedAtEntry` and `revokedAtEntry`. */
  readonly addedAt: number;
  readonly revokedAt: number | undefined;
}

export interface ExpectedClass {
  readonly retention: number | "forever";
  readonly setAtEntry: number;
}

export interface ExpectedSettings {
  readonly issuers: Map<string, ExpectedIssuer>;
  readonly tokens: Map<string, ExpectedToken>;
  readonly classes: Map<string, ExpectedClass>;
}

export function createExpectedSettings(): ExpectedSettings {
  return { issuers: new Map(), tokens: new Map(), classes: new Map() };
}

/** Applies an action to the expected settings. If something is revoked twice, the first revocation counts. */
export function applyAction({ issuers, tokens, classes }: ExpectedSettings, recordedAction: RecordedAction): void {
  const { action, facts, details, time, entryIndex: entry } = recordedAction;
  const id = textOf(facts["id"]) ?? "";
  if (action === "issuer-added") {
    const kind = facts["kind"] === "key" ? "key" : "root";
    const issuer = textOf(facts["issuer"]) ?? (kind === "key" ? defaultKeyName(id) : undefined);
    const isSealed = details["sealed"] === true;
    const materialField = details["material"] instanceof Uint8Array && { material: details["material"] };
    const { revoked } = issuers.get(id) ?? {};
    issuers.set(id, { issuer, kind, ...materialField, addedAtEntry: entry, addedAt: time, isSealed, revoked });
  } else if (action === "issuer-revoked") {
    const existing = issuers.get(id) ?? {
      issuer: textOf(facts["issuer"]),
      addedAtEntry: undefined,
      revoked: undefined,
    };
    const revokedAt = typeof facts["since"] === "number" ? facts["since"] : time;
    issuers.set(id, {
      ...existing,
      revoked: existing.revoked ?? { entryIndex: entry, reason: textOf(facts["reason"]), at: revokedAt },
    });
  } else if (action === "token-added") {
    const { name, roles, expiresAt, certificate } = facts;
    tokens.set(id, {
      kind: facts["kind"] === "certificate" ? "certificate" : "token",
      name: textOf(name) ?? "",
      nameSkeleton: skeletonOf(textOf(name) ?? ""),
      roles: Array.isArray(roles) ? roles.map(String) : [],
      expiresAt: typeof expiresAt === "number" ? expiresAt : undefined,
      key: textOf(certificate) ?? textOf(details["key"]),
      addedAtEntry: entry,
      addedAt: time,
      revokedAtEntry: undefined,
      revokedAt: undefined,
    });
  } else if (action === "token-adopted") {
    const existing = tokens.get(id);
    if (existing !== undefined)
      tokens.set(id, { ...existing, key: existing.key ?? textOf(details["key"]), isKeyBackfilled: true });
  } else if (action === "token-revoked") {
    const existing = tokens.get(id);
    if (existing !== undefined && existing.revokedAtEntry === undefined)
      tokens.set(id, {
        ...existing,
        revokedAtEntry: entry,
        revokedAt: time,
        hasNoRow: recordedAction.who === startPrincipal.name,
      });
  } else if (action === "class-added" || action === "class-changed") {
    const { name, retention } = facts;
    const isValid = typeof name === "string" && (typeof retention === "number" || retention === "forever");
    if (isValid) classes.set(name, { retention, setAtEntry: entry });
  }
}

/** The default name of a raw key: its thumbprint URI (RFC 9679 §4), which ends with the id. */
export function defaultKeyName(id: string): string {
  return `urn:ietf:params:oauth:ckt:sha-256:${id}`;
}

function textOf(value: CborValue | undefined): string | undefined {
  return typeof value === "string" ? value : undefined;
}
