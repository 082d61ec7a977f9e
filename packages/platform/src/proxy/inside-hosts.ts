/** Tells the hosts of this machine and its private networks, which never get a proxy, from all others. */
import dns, { type LookupAddress } from "node:dns";
import { isIP } from "node:net";
import { isPublicAddress } from "../http/public-address.ts";
import { withTimeout } from "../system/with-timeout.ts";

/** Behind a proxy, the look-up of an outside name may get no answer at all. */
const lookupTimeoutMs = 2000;
const maxAgeMs = 60_000;

export function createInsideCheck(): (host: string) => Promise<boolean> {
  const insideNames = new Set<string>();
  const lookupByName = new Map<string, { readonly startedAt: number; readonly done: Promise<void> }>();

  async function lookUp(name: string): Promise<void> {
    const addresses = await new Promise<LookupAddress[] | undefined>((resolve) =>
      dns.lookup(name, { all: true }, (error, found) => resolve(error ? undefined : found)),
    );
    // After a failure the last answer holds, so that an outage of DNS sends nothing private to the proxy.
    if (addresses === undefined) return;
    if (addresses.every(({ address }) => isPublicAddress(address))) insideNames.delete(name);
    else insideNames.add(name);
  }

  return async (host) => {
    if (isIP(host) !== 0) return !isPublicAddress(host);
    if (/(^|\.)localhost$/.test(host)) return true;
    const last = lookupByName.get(host);
    if (last === undefined || performance.now() - last.startedAt > maxAgeMs)
      lookupByName.set(host, { startedAt: performance.now(), done: withTimeout(lookupTimeoutMs, lookUp(host)) });
    await lookupByName.get(host)?.done;
    return insideNames.has(host);
  };
}
