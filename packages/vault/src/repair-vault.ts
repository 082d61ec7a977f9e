/** Rebuilds the catalogue of a stopped notary from its log, as far as its rows can be derived. It removes no ciphertext. */
import type { NotaryIssuer } from "@attestry/notary/internal/access";
import { openRepairTables, type RepairDeps, repairCollections } from "@attestry/notary/internal/collections";
import type { RepairOutcome } from "@attestry/platform/internal/db";
import { catalogueSchema } from "./catalogue/catalogue-schema.ts";
import { createLabelTable } from "./catalogue/sql-labels.ts";
import { vaultCollections } from "./collections/index.ts";
import type { VaultSources } from "./state/derived-state.ts";

export type VaultRepairDeps = RepairDeps & Pick<VaultSources, "keys"> & { readonly issuer: NotaryIssuer };

/** Safe to repeat. @throws the errors of `openTables` and `LogState.read` */
export async function repairVault({ issuer, keys, ...deps }: VaultRepairDeps): Promise<RepairOutcome> {
  await using resources = new AsyncDisposableStack();
  const sources = {
    notaryState: issuer.notaryState,
    hasValidSeal: issuer.isSealed,
    keys,
    ...openRepairTables(resources, deps),
  };
  const catalogue = await sources.tablesOf(catalogueSchema);
  if (catalogue !== undefined) await createLabelTable(catalogue);
  return await repairCollections(vaultCollections, sources, deps.saveEvidence);
}
