/**
 * A successor log begins with its predecessor's keys (docs/format/backup.md). A verifier recognizes a successor by the
 * shared keys.
 */
import { equalBytes } from "../bytes.ts";
import type { Trust } from "../trust/trust-file.ts";

/**
 * Whether two trusted logs share a receipt key that is not known to be stolen, directly or through the logs between them.
 * Any notary can claim a key, so rely on the result only for entries that are proven to be in that log.
 */
export function logsShareKeys({ logs }: Trust, originA: string | undefined, originB: string | undefined): boolean {
  const safeLogs = logs.filter(({ stolenSince }) => stolenSince === undefined);
  const related = new Set(safeLogs.filter(({ origin }) => origin === originA));
  // The loop also visits the generations that it adds.
  for (const { origin, receiptKeys } of related)
    for (const log of safeLogs)
      if (log.origin === origin || log.receiptKeys.some((key) => receiptKeys.some((own) => equalBytes(key, own))))
        related.add(log);
  return [...related].some(({ origin }) => origin === originB);
}
