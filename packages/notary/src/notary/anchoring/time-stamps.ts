/** A time stamp authority, which stamps the log's checkpoints on a schedule as a ledger anchors them. */
import { createRequestPace, createTimeStampLedger } from "@attestry/platform/internal/tsa";
import type { LedgerConfig, OpenLedger, Schedule } from "./ledger-config.ts";
import { hostOf, scheduleOf } from "./ledger-settings.ts";

export interface TimeStampAuthoritySettings extends Partial<Schedule> {
  readonly url: string;
  /** Root certificates in DER. The authority's certificate must chain to one of them. */
  readonly roots: readonly Uint8Array[];
  /** The least time between two requests, whether they succeed or not. Default 0. */
  readonly minPauseMs?: number;
}

/** @throws USAGE for an invalid address */
export function timeStampAuthority(options: TimeStampAuthoritySettings): LedgerConfig {
  const { url, roots } = options;
  const displayUrl = `${hostOf(url)}${new URL(url).pathname}`; // a query may hold a secret
  const name = `tsa ${displayUrl}`; // stored with the anchors: never change it
  const pace = createRequestPace(options.minPauseMs ?? 0); // it outlasts turning the authority off and on
  const open = async (): Promise<OpenLedger> => ({
    ledger: createTimeStampLedger({ name, url, roots, pace }),
    about: { url: displayUrl },
  });
  return { name, kind: "authority", roots, ...scheduleOf(options), open };
}
