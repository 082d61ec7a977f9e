/** Requests to a notary that are answered with JSON. */
import { encodeUtf8 } from "../bytes.ts";
import { AttestryError } from "../errors.ts";
import { tryParseJson, v } from "../json/json-schema.ts";
import type { Send } from "./http.ts";

/** The members that an answer must have: their names, or a schema for each. */
type RequiredMembers = readonly string[] | v.ObjectEntries;

/**
 * Requests a JSON object with these members.
 * @throws as `Send`; UNAVAILABLE_SERVER when the answer is something else
 */
export async function getJson<T>(send: Send, path: string, members: RequiredMembers): Promise<T> {
  return readJson<T>(await send({ path }), members);
}

/**
 * Requests the list that is this member of a JSON object.
 * @param itemMembers those of each item
 * @throws as `getJson`
 */
export async function getList<Item>(
  send: Send,
  path: string,
  member: string,
  itemMembers?: v.ObjectEntries,
): Promise<Item[]> {
  const list = v.array(itemMembers === undefined ? v.unknown() : v.object(itemMembers));
  return (await getJson<Record<string, Item[]>>(send, path, { [member]: list }))[member] as Item[];
}

/** Leaves out what is undefined. */
export function toSearchParams(query: object): URLSearchParams {
  const entries = Object.entries(query).filter(([, value]) => value !== undefined);
  return new URLSearchParams(entries.map(([name, value]) => [name, String(value)]));
}

/** @throws as `getJson` */
export async function postJson<T>(send: Send, path: string, body: unknown, members: RequiredMembers = []): Promise<T> {
  const bytes = encodeUtf8(JSON.stringify(body));
  return readJson<T>(await send({ path, method: "POST", body: bytes, contentType: "application/json" }), members);
}

/** The server's own answers are not evidence, so only their shape is checked. */
export function readJson<T>(bytes: Uint8Array, members: RequiredMembers): T {
  const value = tryParseJson(bytes, v.unknown());
  if (value === undefined)
    throw new AttestryError("UNAVAILABLE_SERVER", "The server's answer is not JSON. Check the server's URL.");
  const entries = Array.isArray(members) ? Object.fromEntries(members.map((name) => [name, v.unknown()])) : members;
  if (v.is(v.object(entries as v.ObjectEntries), value)) return value as T;
  throw new AttestryError("UNAVAILABLE_SERVER", "The answer is not from an Attestry server. Check the URL.");
}

/**
 * @param agreements for each part of an answer, whether it is what the request or the signed bytes say
 * @throws VERIFY_DIGEST
 */
export function checkAgreement(subject: string, agreements: Readonly<Record<string, boolean>>): void {
  const member = Object.keys(agreements).find((name) => !agreements[name]);
  if (member === undefined) return;
  const message = `The server's answer about ${subject} has the wrong ${member}, so it is refused. Check the server's URL, and tell its operator.`;
  throw new AttestryError("VERIFY_DIGEST", message, { data: { member } });
}
