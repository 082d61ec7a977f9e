/** The settings that result from all administrative actions: issuers, credentials, retention periods. */
import type { CborValue } from "@attestry/core";
import type { RecordedAction } from "../action-event.ts";

/** The log's entry that records it; undefined when only the notary's mark does. */
type Entry = number | undefined;

export interface ExpectedIssuer {
  /** As `Issuer.issuer`; also undefined when nothing records the enrollment. */
  readonly issuer: string | undefined;
  readonly addedBy: Entry;
  readonly revoked:
    | {
        readonly by: Entry;
        readonly reason: string | undefined;
        /** From then on it counts; undefined when only the mark records it. */
        readonly at?: number;
      }
    | undefined;
}

export interface ExpectedToken {
  readonly name: string;
  readonly roles: readonly string[];
  readonly expiresAt: number | undefined;
  /** As `Credential.key`; undefined when an earlier version recorded the action. */
  readonly key: string | undefined;
  readonly addedBy: number;
  readonly revokedBy: number | undefined;
}

export interface ExpectedClass {
  readonly retention: number | "forever";
  readonly setBy: number;
}

export interface Expected {
  readonly issuers: ReadonlyMap<string, ExpectedIssuer>;
  readonly tokens: ReadonlyMap<string, ExpectedToken>;
  readonly classes: ReadonlyMap<string, ExpectedClass>;
}

/** @param acts oldest first */
export function expectedAfter(acts: readonly RecordedAction[]): Expected {
  const issuers = new Map<string, ExpectedIssuer>();
  const tokens = new Map<string, ExpectedToken>();
  const classes = new Map<string, ExpectedClass>();
  for (const { action, facts, details, time, entryIndex: entry } of acts) {
    const id = textOf(facts["id"]) ?? "";
    if (action === "issuer-added") {
      const issuer = textOf(facts["issuer"]) ?? (facts["kind"] === "key" ? nameOfKey(id) : undefined);
      issuers.set(id, { issuer, addedBy: entry, revoked: issuers.get(id)?.revoked });
    } else if (action === "issuer-revoked") {
      const known = issuers.get(id) ?? { issuer: undefined, addedBy: undefined };
      const at = typeof facts["since"] === "number" ? facts["since"] : time;
      issuers.set(id, { ...known, revoked: { by: entry, reason: textOf(facts["reason"]), at } });
    } else if (action === "token-added") {
      const { name, roles, expiresAt, certificate } = facts;
      tokens.set(id, {
        name: textOf(name) ?? "",
        roles: Array.isArray(roles) ? roles.map(String) : [],
        expiresAt: typeof expiresAt === "number" ? expiresAt : undefined,
        key: textOf(certificate) ?? textOf(details["key"]),
        addedBy: entry,
        revokedBy: undefined,
      });
    } else if (action === "token-revoked") {
      const known = tokens.get(id);
      if (known !== undefined) tokens.set(id, { ...known, revokedBy: entry });
    } else if (action === "class-added" || action === "class-changed") {
      const { name, retention } = facts;
      const isSet = typeof name === "string" && (typeof retention === "number" || retention === "forever");
      if (isSet) classes.set(name, { retention, setBy: entry });
    }
  }
  return { issuers, tokens, classes };
}

/** The default name of a raw key: its thumbprint URI (RFC 9679 §4), which ends with the id. */
export function nameOfKey(id: string): string {
  return `urn:ietf:params:oauth:ckt:sha-256:${id}`;
}

function textOf(value: CborValue | undefined): string | undefined {
  return typeof value === "string" ? value : undefined;
}
