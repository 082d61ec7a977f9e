/** Rows in earlier forms. Only one that passes the earlier version's check is changed; the audit reports any other. */
import { concatBytes, encodeUtf8, equalBytes, type PublicKey, verifySignature } from "@attestry/core";
import { fallbackIf, hasCode } from "@attestry/core/internal/fallback";
import { recordSubject } from "@attestry/core/register";
import type { NotaryState } from "@attestry/notary/internal/map";
import type { SealCheck } from "@attestry/platform/internal/keys";
import { type AnyRow, deleteRows, selectRows } from "@attestry/platform/internal/sql";
import { unsignedSealContentOf } from "../store/state/application-state.ts";
import type { RegistersStartDeps } from "../store/state/start-registers.ts";
import { fromApplicationRow } from "../store/tables/application-rows.ts";
import { putUnsignedApplication } from "../store/tables/pending-entries.ts";
import type { RegisterTables } from "../store/tables/register-schema.ts";

/** Version 0.2.0 sealed unsigned applications in a format of their own. It is in base64 with padding. */
export function createLegacySealCheck(keys: readonly PublicKey[]): SealCheck {
  return async ([kind, digest], seal = "") => {
    if (kind !== "received application" || !(digest instanceof Uint8Array)) return false;
    const signedBytes = concatBytes(encodeUtf8("attestry received application 1\n"), digest);
    for (const key of keys) if (await verifySignature(key, signedBytes, Buffer.from(seal, "base64"))) return true;
    return false;
  };
}

/** Replaces each valid seal of that format. Call it under the write lock. */
export async function renewSeals({ store, issuer }: RegistersStartDeps): Promise<void> {
  const isSealed = createLegacySealCheck(issuer.notaryState.keys);
  const receivedQuery = store.db.selectFrom("applications").selectAll().where("state", "=", "received");
  for (const row of await receivedQuery.where("seal", "like", "%=").execute()) {
    const application = fromApplicationRow(row);
    const content = unsignedSealContentOf(application);
    if (await isSealed(content, String(row.seal)))
      await putUnsignedApplication(store, application, await issuer.seal(content), []);
  }
}

/** Version 0.1.0 kept the rows of outdated extracts. */
export async function isOutdatedExtract(state: NotaryState, row: AnyRow): Promise<boolean> {
  const { entry, leaf_hash, register, record, version, is_outdated } = row as RegisterTables["extracts"];
  if (is_outdated !== 1 || !(leaf_hash instanceof Uint8Array)) return false;
  const loggedEntry = await state.log.readEntry(entry).catch(fallbackIf(hasCode("MALFORMED_REQUEST"), undefined));
  if (loggedEntry === undefined || !equalBytes(loggedEntry.leafHash, leaf_hash)) return false;
  const { key, subject, extract } = loggedEntry.statement;
  const isOwn = state.isNotaryKey(key.thumbprint) && subject === recordSubject(register, record);
  return isOwn && (extract?.version ?? version) === version;
}

/** Call it under the write lock. */
export async function removeOutdatedExtracts({ store, issuer }: RegistersStartDeps): Promise<void> {
  for (const row of await selectRows(store, "extracts", { is_outdated: 1 }))
    if (await isOutdatedExtract(issuer.notaryState, row))
      await store.transaction((tx) => deleteRows(tx, "extracts", { entry: row.entry }));
}
