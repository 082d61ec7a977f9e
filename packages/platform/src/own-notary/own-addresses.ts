/** Which addresses lead to a running notary, according to its note. */
import { hostname, networkInterfaces } from "node:os";
import type { AddressNote } from "./address-note.ts";

const isWildcard = (ip: string): boolean => ip === "0.0.0.0" || ip === "::";

export const hostOf = (url: string): string => new URL(url).hostname.replace(/[[\]]/g, "");

export const normalizeUrl = (url: string): string => new URL(url).href.replace(/\/+$/, "");

/** The notary's address from this process. A certificate is valid only for names, and mostly for the public one. */
export function chooseAddress({ url, host, publicUrl, isSameNetwork }: AddressNote): string | undefined {
  const hasTls = url.startsWith("https:");
  if (!isSameNetwork || (hasTls && publicUrl !== undefined)) return publicUrl && normalizeUrl(publicUrl);
  if (isWildcard(hostOf(url))) return withHost(url, hasTls ? "localhost" : "127.0.0.1");
  return hasTls ? withHost(url, host) : normalizeUrl(url);
}

/** The address to connect to for `server`, or undefined if `server` is not this notary. */
export function matchAddress(note: AddressNote, server: string): string | undefined {
  const host = hostOf(server);
  const isOwnPort = note.isSameNetwork && withHost(note.url, host) === server;
  if (isOwnPort && listIps(note).includes(host)) return server;
  // A name may have other addresses too: another program can listen on the same port of [::1].
  if (isOwnPort && listNames(note).includes(host)) return server.startsWith("https:") ? server : chooseAddress(note);
  const publicUrl = note.publicUrl && normalizeUrl(note.publicUrl);
  const isPublic = server === publicUrl || (host === "127.0.0.1" && server.replace(host, "localhost") === publicUrl);
  return isPublic ? server : undefined;
}

export function listIps({ ips }: AddressNote): readonly string[] {
  if (!ips.some(isWildcard)) return ips;
  const machineIps = Object.values(networkInterfaces())
    .flatMap((addresses = []) => addresses)
    .filter(({ family }) => family === "IPv4" || ips.includes("::"));
  return [...ips, ...machineIps.map(({ address }) => address)];
}

function listNames({ url, host, ips, publicUrl }: AddressNote): string[] {
  const names = [host.toLowerCase()];
  if (ips.some((ip) => isWildcard(ip) || ip === "127.0.0.1" || ip === "::1")) names.push("localhost");
  if (ips.some(isWildcard)) names.push(hostname().toLowerCase());
  // In a container, commands use the certificate's name with the inner port.
  if (ips.some(isWildcard) && url.startsWith("https:") && publicUrl !== undefined) names.push(hostOf(publicUrl));
  return names;
}

function withHost(url: string, host: string): string {
  const changed = new URL(url);
  changed.hostname = host.includes(":") ? `[${host}]` : host;
  return changed.origin;
}
