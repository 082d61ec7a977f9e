/** Lets a request see what the other notaries have published just before it, instead of a second ago. */
import { withTimeout } from "@attestry/platform/internal/system";

/** A blocked table must not hold up a request, which can go on with what the last heartbeat has brought. */
const timeoutMs = 3000;

/** Waits a moment for an exchange that each heartbeat repeats anyway. Never rejects. */
export async function exchangeNow(exchange: Promise<void> | undefined): Promise<void> {
  // harmless: tried again; the next heartbeat repeats the exchange, and logs its failure
  if (exchange !== undefined) await withTimeout(timeoutMs, exchange).catch(() => {});
}
