/** Audits a data folder's vault, over the log that was already audited. It may run beside the notary. */

import { existsSync } from "node:fs";
import { custodyContentType } from "@attestry/core";
import { fallbackIf, hasCode } from "@attestry/core/internal/fallback";
import type { AuditBookmarks, AuditFinding } from "@attestry/notary/internal/audit";
import type { NotaryState } from "@attestry/notary/internal/map";
import type { Storage } from "@attestry/platform/internal/db";
import type { Catalogue } from "../catalogue/catalogue.ts";
import type { KeyWrapper } from "../keys/key-wrapper.ts";
import { loadKeysToRead } from "../load-vault-keys.ts";
import { openVaultStorage, type VaultLocation } from "../open-vault.ts";
import { auditVault, type VaultAuditSummary } from "./audit-vault.ts";

export interface AuditVaultOptions extends VaultLocation {
  readonly storage: Storage;
  /** The notary's own events, from a log that was already audited. */
  readonly notaryState: NotaryState;
  readonly bookmarks?: AuditBookmarks | undefined;
  /** Called now and then with the number of objects done. */
  readonly onProgress?: ((objectCount: number) => void) | undefined;
}

/**
 * Yields each inconsistency, and returns the summary; undefined when there is no vault. Without the keyring's
 * passphrase, given or stored beside it, no content is decrypted.
 * @throws USAGE_PASSPHRASE (wrong), as `openVaultStorage`
 */
export async function* auditVaultData({
  storage,
  notaryState,
  onProgress,
  bookmarks,
  ...location
}: AuditVaultOptions): AsyncGenerator<AuditFinding, VaultAuditSummary | undefined> {
  await using resources = new AsyncDisposableStack();
  const vault = await openVaultStorage(storage, location.folder, true).catch(
    fallbackIf(hasCode("NOT_FOUND"), undefined),
  );
  resources.defer(() => vault?.catalogue.close());
  resources.defer(() => vault?.objects.close());
  if (vault === undefined) return yield* auditMissingCatalogue(notaryState);
  const keys = yield* loadKeys(vault.catalogue, location);
  return yield* auditVault({ ...vault, keys, notaryState, onProgress, bookmarks });
}

/** Audits a vault without a catalogue. If the log has custody events, the missing catalogue is a finding. */
async function* auditMissingCatalogue(
  notaryState: NotaryState,
): AsyncGenerator<AuditFinding, VaultAuditSummary | undefined> {
  let eventCount = 0;
  let firstIndex = -1;
  for await (const index of notaryState.scanEvents(custodyContentType)) {
    if (eventCount === 0) firstIndex = index;
    eventCount += 1;
  }
  if (eventCount === 0) return undefined;
  const message = `The vault's catalogue is missing, and the log has ${eventCount} of its events. Run attestry repair --from BACKUP.`;
  yield {
    code: "catalog-missing",
    params: { count: eventCount },
    record: "storage",
    problem: "missing",
    at: { entry: firstIndex },
    expected: `${eventCount} events`,
    message,
  };
  return { objects: 0, events: 0, bytes: 0, findings: 1, limits: [], notChecked: [] };
}

/** Opens the keys, if available, and reports each needed key that is missing. Creates no key. */
async function* loadKeys(
  catalogue: Catalogue,
  location: VaultLocation,
): AsyncGenerator<AuditFinding, Pick<KeyWrapper, "unwrap"> | undefined> {
  const { folder, passphrase } = location;
  // harmless: reported; problems of the catalogue are reported later
  const wrapperIds = await catalogue.listWrapperIds().catch(() => []);
  const needsKeyring = wrapperIds.some((id) => id.startsWith("local:"));
  if (needsKeyring && !existsSync(folder.vaultKeyring)) {
    const message = `The vault's keyring is missing, so its objects cannot be decrypted. Restore ${folder.vaultKeyring} from a backup.`;
    yield { code: "keys-missing", record: "storage", problem: "missing", at: {}, message };
    return undefined;
  }
  const isLocked = needsKeyring && passphrase === undefined && !existsSync(folder.vaultPassphrase);
  return isLocked ? undefined : loadKeysToRead(location, wrapperIds);
}
