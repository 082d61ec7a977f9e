/**
 * `@attestry/server/internal/own-notary`: where a data folder's own notary is, and so where its `admin.token` may go.
 * Only the folder decides. No server is asked, since any server can repeat what the true one says.
 */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { AttestryError } from "@attestry/core/errors";
import { isLoopback } from "../system/loopback.ts";
import { isRehearsalFolder, readAddressNote, readNotedOrigin } from "./address-note.ts";
import { chooseAddress, hostOf, listIps, matchAddress, normalizeUrl } from "./own-addresses.ts";

export { isRehearsalFolder, readNotedOrigin };

/** The address of the notary that runs in the folder now, if any. */
export function findOwnNotary(folder: string): string | undefined {
  const note = readAddressNote(folder);
  return note && chooseAddress(isRehearsalFolder(folder) ? { ...note, publicUrl: undefined } : note);
}

/** The IP addresses at which this process reaches the notary that runs in the folder now. */
export function listOwnIps(folder: string): readonly string[] {
  const note = readAddressNote(folder);
  return note?.isSameNetwork ? listIps(note) : [];
}

/**
 * The address to connect to for `server`, or undefined if that is not the folder's own notary.
 * @throws as `loadSettings`
 */
export async function matchOwnNotary(folder: string, server: string): Promise<string | undefined> {
  const url = normalizeUrl(server);
  const note = readAddressNote(folder);
  if (note !== undefined) return matchAddress(note, url);
  // Anybody may take a stopped notary's port, but not its certified name, where the others of its database still answer.
  if (!url.startsWith("https:") || isLoopback(hostOf(url))) return undefined;
  const publicUrl = (await import("../settings/settings-file.ts")).loadSettings(folder)?.readValue("publicUrl");
  return publicUrl !== undefined && normalizeUrl(String(publicUrl)) === url ? url : undefined;
}

/** Whether a server that is not the folder's own notary claims that notary's log. @throws as `matchOwnNotary` */
export async function claimsOwnLog(folder: string, server: string, claimedOrigin: string): Promise<boolean> {
  return readNotedOrigin(folder) === claimedOrigin && (await matchOwnNotary(folder, server)) === undefined;
}

/**
 * The `fetch` for a client of `server` that has the folder's `admin.token`. It decides at each request, since a recorder
 * or a guard outlives its notary. If `server` is not the folder's own notary, it sends nothing, and rejects with
 * POLICY_UNAUTHORISED, or with UNAVAILABLE_SERVER while that notary is stopped.
 * @param onWithheld With it, the request is sent without the token instead. It is called unless the server demands one.
 */
export function createAdminTokenFetch(folder: string, server: string, onWithheld?: () => void): typeof fetch {
  const base = normalizeUrl(server);
  return async (input, init) => {
    const headers = new Headers(init?.headers);
    if (!headers.has("authorization")) return fetch(input, init);
    const url = String(input);
    const ownBase = url.startsWith(`${base}/`) ? await matchOwnNotary(folder, base) : undefined;
    if (ownBase !== undefined) return fetch(ownBase + url.slice(base.length), init);
    if (onWithheld === undefined) throw createWithheldError(folder, base, "UNAVAILABLE_SERVER");
    headers.delete("authorization");
    const response = await fetch(input, { ...init, headers });
    if (response.status === 401) {
      await response.body?.cancel();
      throw createWithheldError(folder, base, "POLICY_UNAUTHORISED");
    }
    onWithheld();
    return response;
  };
}

function createWithheldError(
  folder: string,
  server: string,
  codeWhileStopped: "UNAVAILABLE_SERVER" | "POLICY_UNAUTHORISED",
): AttestryError {
  const note = readAddressNote(folder);
  const fact = `${join(folder, "admin.token")} was not sent to ${server}: it goes only to that folder's own notary`;
  const remedy = "To use this address, name a token for it with --token-file or $ATTESTRY_TOKEN.";
  if (note !== undefined) {
    const address = chooseAddress(note) ?? `${note.url} on the other side of a container's border`;
    return new AttestryError("POLICY_UNAUTHORISED", `${fact}, which is at ${address}. ${remedy}`);
  }
  if (!existsSync(join(folder, "keys", "log-es256.pem")) && !existsSync(join(folder, "lock")))
    return new AttestryError("POLICY_UNAUTHORISED", `${fact}, and the folder has none. ${remedy}`);
  const start =
    'Start it with "attestry up", or wait until it has started. If it runs already, it has not noted its address: restart it, and read its warnings.';
  return new AttestryError(codeWhileStopped, `${fact}, which cannot be reached. ${start} ${remedy}`);
}
