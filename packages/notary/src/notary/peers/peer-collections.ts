/** The notaries' own tables. Their rows have the seal of the log's key, not of the notary's own. */

import type { Storage } from "@attestry/platform/internal/db";
import { createSealCheck } from "@attestry/platform/internal/keys";
import { readLogPublicKeys } from "../../log/head-signer.ts";
import { type Collection, type CollectionSources, memoizeBySources } from "../../log/state/collection.ts";
import { peersSchema, peerTables, type SealedRow } from "./peers-schema.ts";
import { isRowSealed } from "./sealed-notes.ts";

type PeerSources = CollectionSources & { readonly storage: Storage };

const readSealCheck = memoizeBySources(async ({ storage }: PeerSources) => {
  const { es256, keyChanges = [] } = await readLogPublicKeys(storage.folder.keys);
  return createSealCheck([...keyChanges.map(({ from }) => from.es256), es256]);
});

export const peerCollections: readonly Collection<SealedRow, PeerSources>[] = peerTables.map((table) => ({
  trust: "sealed",
  schema: peersSchema,
  table,
  key: ["name"],
  findingKind: "storage",
  describeRow: ({ name }) => `the row ${JSON.stringify(name)} of the table ${table}`,
  locationOf: ({ name = "" }) => ({ table, name }),
  async getExpectation(_target, { stored }, sources) {
    if (stored !== undefined && (await isRowSealed(await readSealCheck(sources), table, stored)))
      return { status: "any" };
    return { status: "absent", finding: { problem: "changed", description: "was inserted or edited" } };
  },
}));
