/**
 * The first release kept no list of the notary's own keys, so in its folders the first custody event may be signed by an
 * earlier key whose file is gone. That key is then put on the list.
 */
import { custodyContentType } from "@attestry/core";
import type { NotaryIssuer } from "@attestry/notary/internal/access";
import type { Notary } from "@attestry/notary/internal/notary";
import { hasStoredKeys, readNotaryKeys, saveOwnKeys } from "@attestry/platform/internal/keys";
import { openCatalogue } from "@attestry/vault/internal/tables";

/** Call it before the vault opens, which saves the list. @throws as `openCatalogue` and `LogState.read` */
export async function recoverFirstSignerKey({ storage, issuers, status }: Notary, issuer: NotaryIssuer): Promise<void> {
  const { folder } = storage;
  if (status.head.size === 0 || (await hasStoredKeys(folder))) return;
  const catalogue = await openCatalogue(storage);
  const [firstEvent] = await catalogue.scanEvents(-1, 1).finally(catalogue.close);
  if (firstEvent === undefined) return;
  const { contentType, key } = (await issuer.notaryState.log.readEntry(firstEvent.entryIndex)).statement;
  const isLost = contentType === custodyContentType && !issuer.notaryState.isNotaryKey(key.thumbprint);
  const lostKey = isLost ? issuers.findPublicKey(key.thumbprint) : undefined;
  if (lostKey === undefined) return;
  await saveOwnKeys(folder, [lostKey, ...(await readNotaryKeys(folder))]);
  await issuer.reloadKeys();
  await issuers.reload();
}
