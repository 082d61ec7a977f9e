/**
 * Replacement of the notary's own key: the log gets the statement that ends the earlier key's validity
 * (docs/format/custody.md).
 */
import { encodeCoseKey, equalBytes, handOverKind, keyThumbprint, thumbprintUri } from "@attestry/core";
import type { DataFolder } from "@attestry/platform/internal/data-folder";
import { readNotaryKeys } from "@attestry/platform/internal/keys";
import type { Logger } from "pino";
import type { Notary } from "../notary/notary.ts";
import type { NotaryIssuer } from "./notary-issuer.ts";

/** An earlier key, and the entry in which a later one replaced it. */
export interface EarlierIssuer {
  readonly issuer: string;
  readonly until: number;
}

export interface KeyReplacementDeps {
  readonly folder: DataFolder;
  readonly notary: Pick<Notary, "issuers">;
  readonly issuer: NotaryIssuer;
}

/**
 * Returns the earlier keys, after registering missing replacement statements. Call it when every statement by an
 * earlier key is in the log. A failed registration is tried again at the next start.
 */
export async function registerKeyReplacements({
  folder,
  notary,
  issuer,
  logger,
}: KeyReplacementDeps & { logger: Logger }): Promise<EarlierIssuer[]> {
  const earlierIssuers: EarlierIssuer[] = [];
  for (const key of await readNotaryKeys(folder)) {
    const thumbprint = keyThumbprint(key);
    const name = thumbprintUri(thumbprint);
    if (name === issuer.name) continue;
    try {
      const loggedEvent = (await issuer.notaryState.listEvents(handOverKind.contentType, handOverKind.subject)).find(
        ({ statement }) =>
          equalBytes(statement.digest, thumbprint) && !equalBytes(statement.key.thumbprint, thumbprint),
      );
      // Skips a key that never signed anything.
      if (loggedEvent === undefined && notary.issuers.findPublicKey(thumbprint) === undefined) continue;
      earlierIssuers.push({
        issuer: name,
        until: (loggedEvent ?? (await issuer.register(encodeCoseKey(key), handOverKind))).index,
      });
    } catch (error) {
      logger.error({ err: error, issuer: name }, "the replacement of the notary's own key is not in the log yet");
    }
  }
  return earlierIssuers;
}
