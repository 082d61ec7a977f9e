/** A Corda network as a ledger that a log can be anchored on. */
import type { LedgerConfig, Schedule } from "./ledger-config.ts";
import { hostOf, scheduleOf } from "./ledger-settings.ts";

export interface CordaLedgerSettings extends Partial<Schedule> {
  /** The address of the bridge beside the member's node. */
  readonly url: string;
  /** The bridge's access token. */
  readonly token: string;
  /** PEM: who issued the bridge's TLS certificate. Default: the system's authorities. */
  readonly tlsRoots?: string | undefined;
}

/** @throws USAGE for an invalid address */
export function cordaLedger({ url, token, tlsRoots, ...schedule }: CordaLedgerSettings): LedgerConfig {
  const open: LedgerConfig["open"] = async ({ receiptKey }) =>
    (await import("@attestry/ledger/corda")).connectCorda({ url, token, tlsRoots, logKey: receiptKey });
  return { name: `Corda through ${hostOf(url)}`, kind: "ledger", ...scheduleOf(schedule), open };
}
