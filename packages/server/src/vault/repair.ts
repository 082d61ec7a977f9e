/** Rebuilds the catalogue of a stopped notary from its log, as far as its rows can be derived. It removes no ciphertext. */
import type { NotaryIssuer } from "../access/notary-issuer.ts";
import type { Repaired, SaveEvidence } from "../db/mending.ts";
import type { Storage } from "../db/storage.ts";
import { repairCollections } from "../log/state/repair.ts";
import { tablesIn } from "../log/state/rows.ts";
import { catalogueSchema } from "./catalogue/schema.ts";
import { createLabelTable } from "./catalogue/sql-labels.ts";
import type { VaultSources } from "./collections/derived.ts";
import { vaultCollections } from "./collections/index.ts";

export interface VaultRepairParts extends Pick<VaultSources, "keys"> {
  readonly storage: Storage;
  /** A restored backup, from which lost events and data keys are taken if the log vouches for them. */
  readonly older?: Storage | undefined;
  readonly issuer: NotaryIssuer;
  readonly saveEvidence: SaveEvidence;
}

/** Safe to repeat. @throws the errors of `openTables` and `LogState.read` */
export async function repairVault({ storage, older, issuer, keys, saveEvidence }: VaultRepairParts): Promise<Repaired> {
  await using opened = new AsyncDisposableStack();
  const tables = tablesIn(opened, () => storage, { readOnly: false });
  const catalogue = await tables(catalogueSchema);
  if (catalogue !== undefined) await createLabelTable(catalogue);
  const copy = older && tablesIn(opened, () => older, { readOnly: true });
  const sources = { own: issuer.state, isSealed: issuer.isSealed, tables, older: copy, keys };
  return await repairCollections(vaultCollections, sources, saveEvidence);
}
