/** What packages and disclosures are made with. */
import { createHmac } from "node:crypto";
import type { AccessControl } from "@attestry/notary/internal/access-store";
import type { Notary } from "@attestry/notary/internal/notary";
import type { PublicMail } from "@attestry/notary/internal/notices";
import type { Vault } from "@attestry/vault/internal/vault";
import type { Logger } from "pino";

export interface DisclosureDeps {
  readonly notary: Notary;
  readonly access: AccessControl;
  readonly vault: Vault;
  readonly mail: PublicMail;
  /** The agency's name. */
  readonly agencyName: string;
  /** The folder of the built portal, which has the verifying page. */
  readonly portalFolder: string | undefined;
  /** Whole seconds of Unix time. */
  readonly now: () => number;
  readonly logger: Logger;
}

export type Language = "en" | "es";

/** A secret of 43 characters that follows from the notary's own key. So it is stored nowhere, and ends with that key. */
export function deriveDisclosureSecret({ access }: DisclosureDeps, ...context: readonly (string | number)[]): string {
  return createHmac("sha256", access.notaryIssuer.deriveSecret("packages"))
    .update(JSON.stringify(context))
    .digest("base64url");
}

/** A link ends when this changes: with a new key, and at a successor log, which may have lost its withdrawal. */
export function notaryKeyIdOf({ access, notary }: DisclosureDeps): string {
  return `${access.notaryIssuer.name} ${notary.origin}`;
}

/** How many items are logged at once, so that their entries share the log's batches. */
export const entriesAtOnce = 32;
