/** Addresses of the registers' pages. */
import type { Route } from "../../page-props.ts";

const registerPath = (register: string, rest: string): string => `/registers/${encodeURIComponent(register)}/${rest}`;

/** Which register a page is about, and which record or application in it. */
export function readRoute({ params }: Route): { readonly register: string; readonly number: string } {
  const decodePart = (name: string): string => {
    try {
      return decodeURIComponent(params[name] ?? "");
    } catch {
      return ""; // harmless: probe; an invalid percent escape
    }
  };
  return { register: decodePart("register"), number: decodePart("number") };
}

export function searchHref(register: string, text = "", filter: Readonly<Record<string, string>> = {}): string {
  return `/registers?${new URLSearchParams({ in: register, ...(text !== "" && { q: text }), ...filter })}`;
}

export function dayBookHref(register: string, params?: Readonly<Record<string, string>>): string {
  return registerPath(register, `day-book${params === undefined ? "" : `?${new URLSearchParams(params)}`}`);
}

export function recordHref(register: string, number: string): string {
  return registerPath(register, `records/${encodeURIComponent(number)}`);
}

/** @param number the record's number; undefined for a record that does not exist yet */
export function applyHref(
  register: string,
  number: string | undefined,
  params: Readonly<Record<string, string>> = {},
): string {
  const query = new URLSearchParams({ ...(number !== undefined && { record: number }), ...params });
  return registerPath(register, `apply${query.size === 0 ? "" : `?${query}`}`);
}

/** @param entry the application of the entry that was wrong; without it, the page asks which one */
export function correctionHref(register: string, number: string, entry?: number): string {
  return `${recordHref(register, number)}/correct${entry === undefined ? "" : `?entry=${entry}`}`;
}

export function applicationHref(register: string, application: number): string {
  return registerPath(register, `applications/${application}`);
}

/** The notary's Atom feed of application events on a record. */
export function feedHref(register: string, number: string): string {
  return `/v1${recordHref(register, number)}/feed.atom`;
}

export function workHref(register: string): string {
  return registerPath(register, "work");
}

/**
 * @param name the name of the person whose records are listed
 * @param isPasskeyLost whether that person has lost the passkey that is entered in those records
 */
export function identificationHref(register: string, name = "", isPasskeyLost = false): string {
  return registerPath(
    register,
    `identify${name === "" ? "" : `?${new URLSearchParams({ name, ...(isPasskeyLost && { lost: "" }) })}`}`,
  );
}

export function importHref(register: string): string {
  return registerPath(register, "import");
}

/** Without a register, the page that asks which paper is needed. */
export function getCopyHref(register?: string): string {
  return register === undefined ? "/registers/get-copy" : registerPath(register, "get-copy");
}

export const passkeyHref = "/registers/passkey";
export const myRecordsHref = "/registers/mine";
