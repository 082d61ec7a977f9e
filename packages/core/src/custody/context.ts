/** What custody is checked with. */
import type { NotaryClient } from "../client/notary-client.ts";
import type { Trust } from "../trust.ts";

export interface CustodyContext {
  readonly notary: Pick<NotaryClient, "proofFile">;
  readonly trust: Trust;
  /** The log that the events must be in. */
  readonly origin: string;
}
