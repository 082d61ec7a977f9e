/** Says at the start what anchoring will cost, on each chain with fees. */
import { pause } from "@attestry/core/retry";
import type { RunningServer } from "@attestry/server";
import { describeMonthlyCost } from "../settings/ledger-fees.ts";
import { type Output, sanitize } from "../terminal/output.ts";

const pollMs = 250;

/**
 * A price is known only once its node has answered, and the start does not wait for a node. So call this in the background.
 * @param chainCount how many chains `--ledger` names
 */
export async function announceCosts(
  { notary }: RunningServer,
  chainCount: number,
  output: Output,
  signal: AbortSignal,
): Promise<void> {
  const announcedNames = new Set<string>();
  while (announcedNames.size < chainCount && !signal.aborted) {
    await pause(pollMs, { ref: false, signal });
    for (const place of notary.status.anchoring.places) {
      if (place.monthlyCost === undefined || announcedNames.has(place.ledger)) continue;
      announcedNames.add(place.ledger);
      const cost = describeMonthlyCost(place);
      if (cost !== undefined) output.note(sanitize(`The ledger ${place.ledger} costs ${cost}.`));
    }
  }
}
