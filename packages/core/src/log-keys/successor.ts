/**
 * A successor log begins with its predecessor's keys (docs/format/backup.md). A verifier recognizes a successor by the
 * shared keys.
 */
import { equalBytes } from "../bytes.ts";
import type { Trust } from "../trust.ts";

/**
 * Whether two trusted logs share a receipt key that is not known to be stolen. Any notary can claim a key, so rely on
 * the result only for entries that are proven to be in that log.
 */
export function shareKeys({ logs }: Trust, one: string | undefined, other: string | undefined): boolean {
  const keysOf = (origin: string | undefined): Uint8Array[] =>
    logs.flatMap((log) => (log.origin === origin && log.stolenSince === undefined ? log.receiptKeys : []));
  const others = keysOf(other);
  return keysOf(one).some((key) => others.some((same) => equalBytes(key, same)));
}
