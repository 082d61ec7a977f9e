/** Checks a new webhook against the limits on subscriptions. */
import { isIP } from "node:net";
import { AttestryError } from "@attestry/core";
import type { StrangerLimits } from "../store/state/stranger-quota.ts";

export interface SubscriptionRequest {
  readonly url: string;
  /** Whether the request is from staff, or from somebody whose pass proves a right in the record. */
  readonly isEntitled: boolean;
}

interface ExistingSubscriptions {
  /** The URLs that follow the same record, or else the whole register. */
  readonly urls: readonly string[];
  countAll(): Promise<number>;
}

/**
 * Limits subscriptions by site, because an attacker gets keys and URL paths for free but must pay for domains. When the
 * overall limit or a record's limit is reached, each site can still follow each record once, so a flood from one site
 * shuts out no other.
 * @throws CONFLICT_EXISTS when the address is subscribed already, POLICY_TOO_LARGE
 */
export async function checkWebhookLimits(
  existing: ExistingSubscriptions,
  limits: StrangerLimits,
  { url, isEntitled }: SubscriptionRequest,
): Promise<void> {
  const followers = existing.urls.flatMap((followerUrl) => URL.parse(followerUrl) ?? []);
  const requestedUrl = new URL(url);
  if (followers.some((followerUrl) => addressOf(followerUrl) === addressOf(requestedUrl)))
    throw new AttestryError(
      "CONFLICT_EXISTS",
      "That address is subscribed already. To get a new secret, end the subscription, or answer a message with 410.",
    );
  if (isEntitled || !followers.some((followerUrl) => siteOf(followerUrl) === siteOf(requestedUrl))) return;
  if (followers.length < limits.maxWebhooksPerRecord && (await existing.countAll()) < limits.maxWebhooks) return;
  const message = `There are too many subscriptions, and ${siteOf(requestedUrl)} has one for this already. Use another site, or the feed.`;
  throw new AttestryError("POLICY_TOO_LARGE", message);
}

const addressOf = ({ origin, pathname, search }: URL): string => origin + pathname + search;

/** Approximately the registered domain: `example.org`, `example.co.uk`; for an IPv6 address, its first 48 bits. */
function siteOf({ hostname }: URL): string {
  if (hostname.startsWith("[")) return hostname.split(":", 3).join(":");
  if (isIP(hostname) !== 0) return hostname;
  const name = hostname.replace(/\.$/, "");
  const labelCount = /\.(ac|co|com|edu|gob|gov|net|org)\.[a-z]{2}$/.test(name) ? 3 : 2;
  return name.split(".").slice(-labelCount).join(".");
}
