/** Repairs the declared collections of a stopped notary. */

import { withHistory } from "../../access/collections/recorded.ts";
import type { NotaryIssuer } from "../../access/notary-issuer.ts";
import { readNotaryMark } from "../../access/notary-mark.ts";
import type { Repaired, SaveEvidence } from "../../db/mending.ts";
import type { Storage } from "../../db/storage.ts";
import { repairCollections } from "../../log/state/repair.ts";
import { tablesIn } from "../../log/state/rows.ts";
import { collections } from "../collections.ts";
import { copyAccess } from "../upgrade/access.ts";

export interface SettingsRepairParts {
  readonly storage: Storage;
  /** A restored backup, from which lost rows are taken if the log vouches for them. */
  readonly older?: Storage | undefined;
  readonly issuer: NotaryIssuer;
  /** The log's origin. */
  readonly origin: string;
  readonly saveEvidence: SaveEvidence;
}

/** Safe to repeat. @throws as `openTables` and `LogState.read` */
export async function repairSettings(parts: SettingsRepairParts): Promise<Repaired> {
  const { storage, older, issuer, origin } = parts;
  const { state: own, isSealed, seal } = issuer;
  await using opened = new AsyncDisposableStack();
  const tables = tablesIn(opened, () => storage, { readOnly: false });
  await copyAccess(storage, own);
  // harmless: reported; a mark that is not valid proves nothing, and the audit after the repair names it
  const mark = await readNotaryMark(storage.folder.mark, own.keys).catch(() => undefined);
  const copy = older && tablesIn(opened, () => older, { readOnly: true });
  const sources = withHistory({ own, isSealed, seal, tables, older: copy, storage, origin, mark });
  return await repairCollections(collections, sources, parts.saveEvidence);
}
