/** The vault's search parameters in the page's address. */

import { decodeHex } from "@attestry/core";
import type { ObjectQuery } from "@attestry/core/client";
import { inputTimeZone } from "../../office.ts";
import { isHash, normalizeHash } from "../../parts/hash-input.ts";

/** The search form's fields as the user typed them; a field that was not filled in is empty. */
export interface VaultSearchFields {
  readonly subject: string;
  /** Hexadecimal. */
  readonly hash: string;
  /** Empty to match objects in any state. */
  readonly state: string;
  readonly device: string;
  /** Like 2026-12-18, in the user's time zone. */
  readonly day: string;
  /** The last day of a range, which begins with `day`. */
  readonly to: string;
  readonly case: string;
  readonly text: string;
  readonly officer: string;
}

const fieldNames = ["subject", "hash", "state", "device", "day", "to", "case", "text", "officer"] as const;
const pageSize = 20;

export function readFields(query: URLSearchParams): VaultSearchFields {
  return Object.fromEntries(fieldNames.map((name) => [name, query.get(name) ?? ""])) as Record<
    keyof VaultSearchFields,
    string
  >;
}

/** Whether the text is valid as the name of a recorder's source, such as a camera. */
export function isDeviceName(text: string): boolean {
  return /^[\w.-]{1,64}$/.test(text);
}

/** The URL of the vault's page with this search. `cursor` selects a page of older results. */
export function vaultHref(fields: Partial<VaultSearchFields>, cursor?: string): string {
  const query = new URLSearchParams();
  for (const name of fieldNames) {
    const value = fields[name]?.trim();
    if (value) query.set(name, value);
  }
  if (cursor !== undefined) query.set("cursor", cursor);
  return query.size === 0 ? "/vault" : `/vault?${query}`;
}

export function caseHref(number: string, cursor?: string): string {
  return `/vault/cases?${new URLSearchParams({ number, ...(cursor && { cursor }) })}`;
}

export function readCursor(cursor: string | null): Pick<ObjectQuery, "cursor"> {
  return cursor !== null && /^\d{1,16}$/.test(cursor) ? { cursor } : {};
}

/** The query for the notary. An invalid hash, state or cursor is left out. */
export function toQuery(fields: VaultSearchFields, cursor: string | null): ObjectQuery {
  const { subject, hash, state, device, day, to, case: number, text, officer } = fields;
  return {
    limit: pageSize,
    ...(subject !== "" && { subject }),
    ...(subject === "" && !isHash(hash) && { withoutProofs: true, withoutParts: true }),
    ...(device !== "" && { device }),
    ...(day !== "" && { from: day }),
    ...((to || day) !== "" && { to: to || day, timeZone: inputTimeZone }),
    ...(text !== "" && { text }),
    ...(officer !== "" && { officer }),
    ...(number !== "" && { case: number }),
    ...(isHash(hash) && { hash: decodeHex(normalizeHash(hash)) }),
    ...((state === "whole" || state === "erased") && { state }),
    ...readCursor(cursor),
  };
}

export const partlyHeldHref = "/vault/cases?partly-held";
