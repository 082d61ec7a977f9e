/**
 * Custody events (docs/format/custody.md): who did what to an object, when and for what purpose. An event is
 * deterministic CBOR (RFC 8949 §4.2.1) whose SHA-256 is in the log; its bytes are in the vault's database. A random
 * salt prevents guessing its content from the hash.
 */
import { asMap, type CborMap, type CborValue, decodeCbor, encodeCbor } from "../cose/cbor.ts";
import { AttestryError, type ErrorCode } from "../errors.ts";

/** The action, with its details. */
export type CustodyAct =
  | {
      readonly action: "stored";
      readonly size: number;
      readonly segments: number;
      readonly recordClass: string;
      readonly contentType: string | undefined;
      readonly retainUntil: number;
      /** Index of the statement about the content. */
      readonly entryIndex: number;
    }
  | { readonly action: "read" }
  | { readonly action: "exported" }
  | { readonly action: "held"; readonly order: string }
  | { readonly action: "released"; readonly order: string }
  | { readonly action: "reclassified"; readonly recordClass: string; readonly retainUntil: number }
  | { readonly action: "erased"; readonly order: string }
  | DisclosureAct;

/** A step of a disclosure, which `order` names. It holds the object from `disclosed` until `closed`. */
interface DisclosureAct {
  readonly action: "disclosed" | "delivered" | "received" | "closed";
  readonly order: string;
  readonly recipient: string;
}

/** The fields of every event. */
export interface CustodyFacts {
  readonly objectId: string;
  /** Number of the event within its object: 0, 1, 2, … */
  readonly sequence: number;
  /** SHA-256 of the content, 32 bytes. */
  readonly contentHash: Uint8Array;
  /** The record number. */
  readonly subject: string;
  readonly who: string;
  readonly purpose: string;
  /** Whole seconds of Unix time. */
  readonly time: number;
  /** 16 random bytes. */
  readonly salt: Uint8Array;
}

export type CustodyEvent = CustodyFacts & CustodyAct;

const positionNames = ["objectId", "sequence", "contentHash", "subject", "time"] as const;

/** The fields that place an event in its chain and in the log. Every later version keeps them. */
export type CustodyPosition = Pick<CustodyFacts, (typeof positionNames)[number]>;

/** Content type (RFC 9052 §11.4) and `sub` of the statements by which a key replaces an earlier one. */
export const handOverKind = { contentType: "application/cose-key", subject: "custody key" } as const;

/** The content type of the log's statements about events. */
export const custodyContentType = "application/vnd.attestry.custody+cbor";

/** The subject that the vault's entries share when the log must not show which file they are about. */
export const closedVaultSubject = "vault:*";

const maxTextLength = 512;
const maxEventLength = 8192;

/** @throws MALFORMED_REQUEST, or the given code, when a text is empty, longer than 512 characters or has control characters */
export function checkCustodyText(text: string, label: string, code: ErrorCode = "MALFORMED_REQUEST"): void {
  // As in statements: no invisible or control characters in text that is shown to people.
  if (text.length > 0 && text.length <= maxTextLength && !/[\p{C}\u2028\u2029]/u.test(text)) return;
  throw new AttestryError(
    code,
    `The ${label} must have 1 to ${maxTextLength} characters, none of them a control character.`,
  );
}

type Field = readonly [key: string, kind: "text" | "count" | "hash" | "salt" | "optional text"];

const commonFields: Readonly<Record<keyof CustodyFacts | "action", Field>> = {
  action: ["action", "text"],
  objectId: ["object", "text"],
  sequence: ["sequence", "count"],
  contentHash: ["content-hash", "hash"],
  subject: ["subject", "text"],
  who: ["who", "text"],
  purpose: ["purpose", "text"],
  time: ["time", "count"],
  salt: ["salt", "salt"],
};

const orderFields: Record<string, Field> = { order: ["order", "text"] };
const disclosureFields: Record<string, Field> = { ...orderFields, recipient: ["recipient", "text"] };
const recordClassFields: Record<string, Field> = {
  recordClass: ["record-class", "text"],
  retainUntil: ["retain-until", "count"],
};

const fieldsByAction: Readonly<Record<CustodyAct["action"], Readonly<Record<string, Field>>>> = {
  stored: {
    size: ["size", "count"],
    segments: ["segments", "count"],
    contentType: ["content-type", "optional text"],
    entryIndex: ["entry", "count"],
    ...recordClassFields,
  },
  read: {},
  exported: {},
  held: orderFields,
  released: orderFields,
  reclassified: recordClassFields,
  erased: orderFields,
  disclosed: disclosureFields,
  delivered: disclosureFields,
  received: disclosureFields,
  closed: disclosureFields,
};

/** @throws MALFORMED_REQUEST when a value is out of bounds */
export function encodeCustodyEvent(event: CustodyEvent): Uint8Array {
  const values = event as unknown as Record<string, CborValue | undefined>;
  const map: CborMap = new Map();
  for (const [name, [key, kind]] of Object.entries({ ...commonFields, ...fieldsByAction[event.action] })) {
    const value = values[name];
    if (value === undefined && kind === "optional text") continue;
    map.set(key, checkField(value, key, kind, "MALFORMED_REQUEST"));
  }
  return encodeCbor(map);
}

/** Reads an event strictly: every field that its action has, and no other. @throws FATAL_CORRUPT */
export function parseCustodyEvent(bytes: Uint8Array): CustodyEvent {
  const code = "FATAL_CORRUPT";
  if (bytes.length > maxEventLength) throw new AttestryError(code, "The custody event is too long.");
  const map = decodeCbor(bytes, { code });
  const action = map instanceof Map ? map.get("action") : undefined;
  if (!(map instanceof Map) || typeof action !== "string" || !Object.hasOwn(fieldsByAction, action)) {
    throw new AttestryError(code, "The custody event has an unknown action.");
  }
  const fields = Object.entries({ ...commonFields, ...fieldsByAction[action as CustodyAct["action"]] });
  const event: Record<string, unknown> = {};
  for (const [name, [key, kind]] of fields) {
    const value = map.get(key);
    const isOmitted = value === undefined && kind === "optional text";
    event[name] = isOmitted ? undefined : checkField(value, key, kind, code);
    map.delete(key);
  }
  if (map.size > 0) throw new AttestryError(code, "The custody event has fields that its action does not have.");
  if (!isObjectId(event["objectId"])) throw new AttestryError(code, "The custody event has no valid object id.");
  return event as unknown as CustodyEvent;
}

/** Reads the position of an event, even of one that is too new for `parseCustodyEvent`. @throws FATAL_CORRUPT */
export function parseCustodyPosition(bytes: Uint8Array): CustodyPosition {
  const code = "FATAL_CORRUPT";
  const map = asMap(decodeCbor(bytes, { code }), "The custody event", code);
  const entries = positionNames.map((name) => {
    const [key, kind] = commonFields[name];
    return [name, checkField(map.get(key), key, kind, code)];
  });
  return Object.fromEntries(entries) as CustodyPosition;
}

/** 16 bytes in lower-case base32 (RFC 4648 §6) without padding: the last character has two bits to spare, which are zero. */
function isObjectId(value: unknown): boolean {
  return typeof value === "string" && /^[a-z2-7]{25}[aeimquy4]$/.test(value);
}

function checkField(value: CborValue | undefined, key: string, kind: Field[1], code: ErrorCode): CborValue {
  if (kind === "count" && typeof value === "number" && value >= 0) return value;
  if (kind === "hash" && value instanceof Uint8Array && value.length === 32) return value;
  if (kind === "salt" && value instanceof Uint8Array && value.length === 16) return value;
  if ((kind === "text" || kind === "optional text") && typeof value === "string") {
    checkCustodyText(value, key, code);
    return value;
  }
  throw new AttestryError(code, `The custody event's "${key}" is not valid.`);
}
