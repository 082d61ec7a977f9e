/**
 * Keeps two notaries of one database from taking a feed's exports at once. Each announces its work before it looks at
 * the others', so at least one of two sees the other. A notary that is killed or silent drops its claim with
 * its heartbeat, so the work gets the lease that the claim rests on.
 */
import { AttestryError, isAttestryError } from "@attestry/core";
import type { Lease, Peers } from "@attestry/notary/internal/peers";

export interface NightClaims {
  /** @throws PUSHBACK while another notary works on the feed */
  run<T>(feed: string, work: (lease: Lease | undefined) => Promise<T>): Promise<T>;
  /** Whether this notary or another works on the feed. */
  isClaimed(feed: string): boolean;
}

const topic = "feeds";
const claimedFault = "feed_claimed";

export const isClaimedElsewhere = (error: unknown): boolean =>
  isAttestryError(error) && error.data["fault"] === claimedFault;

export function createNightClaims(
  peers: Pick<Peers, "publish" | "readPublished" | "sendHeartbeat" | "currentLease"> | undefined,
): NightClaims {
  const claimed = new Set<string>();
  peers?.publish(topic, () => [...claimed]);
  const isClaimedByPeer = (feed: string): boolean =>
    peers?.readPublished<string[]>(topic).flat().includes(feed) ?? false;
  return {
    isClaimed: (feed) => claimed.has(feed) || isClaimedByPeer(feed),
    async run(feed, work) {
      claimed.add(feed);
      try {
        await peers?.sendHeartbeat();
        const lease = peers?.currentLease();
        // A heartbeat reads the others' rows before it writes, so only the next one reads after the claim.
        await peers?.sendHeartbeat();
        if (isClaimedByPeer(feed))
          throw new AttestryError(
            "PUSHBACK",
            `Another notary is taking an export of the feed ${feed}. Try again later.`,
            { data: { fault: claimedFault } },
          );
        return await work(lease);
      } finally {
        claimed.delete(feed);
        // harmless: tried again; the next heartbeat ends the claim too.
        await peers?.sendHeartbeat().catch(() => {});
      }
    },
  };
}
