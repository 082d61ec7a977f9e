/** Replaces the key that encrypts the names and values in a stopped notary's registers. */

import { AttestryError, isAttestryError } from "@attestry/core";
import { hasLog } from "@attestry/notary/internal/log-store";
import { dataFolder } from "@attestry/platform/internal/data-folder";
import { openStorage } from "@attestry/platform/internal/db";
import { readRetirementReason } from "@attestry/platform/internal/folder";
import { openRegisterStore, readWrappedKey, replaceSecretsKey } from "@attestry/registers/internal/store";
import { lockKeys } from "./retire-keys.ts";
import { createKeyExchange } from "./shared/key-exchange.ts";
import { createSharedKeyrings } from "./shared/shared-keys.ts";

export interface ReplaceRegistersKeyOptions {
  readonly data: string;
  readonly database?: string | undefined;
  readonly passphrase?: string | undefined;
}

/**
 * Re-encrypts all names and values, or none.
 * @returns How many were re-encrypted.
 * @throws as `lockKeys` and `replaceSecretsKey`; NOT_FOUND, UNAVAILABLE_LOG for a retired folder
 */
export async function replaceRegistersKey({ data, database, passphrase }: ReplaceRegistersKeyOptions): Promise<number> {
  const folder = dataFolder(data);
  using _ = lockKeys(folder);
  const retirementReason = readRetirementReason(data);
  if (retirementReason !== undefined)
    throw new AttestryError("UNAVAILABLE_LOG", `${retirementReason} Replace the key where the log goes on.`);
  await using resources = new AsyncDisposableStack();
  const storage = resources.adopt(await openStorage(folder, database), (resource) => resource.close());
  if (!(await hasLog(storage))) {
    const message = `There is no log in ${data}. Name the notary's folder with --data, and its database with --database.`;
    throw new AttestryError("USAGE", message);
  }
  const store = resources.adopt(await openRegisterStore(storage), (resource) => resource.close());
  if ((await readWrappedKey(store)) === undefined)
    throw new AttestryError("NOT_FOUND", "The registers have no key yet: no name was stored.");
  const sharedKeyrings =
    storage.database && createSharedKeyrings(createKeyExchange({ folder, passphrase }), storage.database);
  return await replaceSecretsKey({ folder, passphrase, sharedKeyrings }, store).catch((error: unknown) => {
    throw lacksPrivilege(error) ? new AttestryError("USAGE", runAsOwnerMessage, { cause: error }) : error;
  });
}

const runAsOwnerMessage =
  "This database user may not replace the key, so the names have the old one. Run it as the owner.";

/**
 * Detects a missing privilege by the error codes of PostgreSQL and SQL Server. The notary's own database role is not
 * meant to have the privilege to replace the key.
 */
function lacksPrivilege(error: unknown): boolean {
  return isAttestryError(error) && (error.data["sqlState"] === "42501" || error.data["sqlError"] === 229);
}
