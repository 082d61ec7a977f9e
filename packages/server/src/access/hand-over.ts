/**
 * Replacement of the notary's own key: the log gets the statement that ends the earlier key's validity
 * (docs/format/custody.md).
 */
import {
  custodyContentType,
  encodeCoseKey,
  equalBytes,
  handOverKind,
  keyThumbprint,
  thumbprintUri,
} from "@attestry/core";
import type { Logger } from "pino";
import type { DataFolder } from "../folder/data-folder.ts";
import { hasStoredKeys, readOwnKeys, saveOwnKeys } from "../keys/own-keys.ts";
import type { Notary } from "../notary/notary.ts";
import type { NotaryIssuer } from "./notary-issuer.ts";

/** An earlier key, and the entry in which a later one replaced it. */
export interface EarlierIssuer {
  readonly issuer: string;
  readonly until: number;
}

export interface HandOverParts {
  readonly folder: DataFolder;
  readonly notary: Pick<Notary, "issuers">;
  readonly issuer: NotaryIssuer;
}

/**
 * Saves the list of the notary's keys. The first release had no such list, so in its folders the first custody event
 * may be signed by an earlier key whose file is gone. That key is then added to the list.
 * @param findFirst Returns the entry of that event.
 */
export async function adoptFirstSigner(
  { folder, notary, issuer }: HandOverParts,
  findFirst: () => Promise<number | undefined>,
): Promise<void> {
  const own = await readOwnKeys(folder);
  const index = (await hasStoredKeys(folder)) ? undefined : await findFirst();
  const first = index === undefined ? undefined : (await issuer.state.log.entry(index)).statement;
  const signer = first?.contentType === custodyContentType ? first.key.thumbprint : undefined;
  const lost = signer === undefined || issuer.state.isOwnKey(signer) ? undefined : notary.issuers.publicKey(signer);
  await saveOwnKeys(folder, lost === undefined ? own : [lost, ...own]);
  if (lost === undefined) return;
  await issuer.reloadKeys();
  await notary.issuers.reload();
}

/**
 * Returns the earlier keys, after registering missing replacement statements. Call it when every statement by an
 * earlier key is in the log. A failed registration is tried again at the next start.
 */
export async function handOver({
  folder,
  notary,
  issuer,
  logger,
}: HandOverParts & { logger: Logger }): Promise<EarlierIssuer[]> {
  const earlier: EarlierIssuer[] = [];
  for (const key of await readOwnKeys(folder)) {
    const thumbprint = keyThumbprint(key);
    const name = thumbprintUri(thumbprint);
    if (name === issuer.name) continue;
    try {
      const logged = (await issuer.state.eventsOf(handOverKind.contentType, handOverKind.subject)).find(
        ({ statement }) =>
          equalBytes(statement.digest, thumbprint) && !equalBytes(statement.key.thumbprint, thumbprint),
      );
      // Skips a key that never signed anything.
      if (logged === undefined && notary.issuers.publicKey(thumbprint) === undefined) continue;
      earlier.push({
        issuer: name,
        until: (logged ?? (await issuer.register(encodeCoseKey(key), handOverKind))).index,
      });
    } catch (error) {
      logger.error({ err: error, issuer: name }, "the replacement of the notary's own key is not in the log yet");
    }
  }
  return earlier;
}
