/** Records, as an administrative action of a stopped notary, that a register's lost data was written off. */

import {
  accessSchema,
  createActionLog,
  createLocalPrincipal,
  type NotaryIssuer,
  type Principal,
} from "@attestry/notary/internal/access";
import { createAccessStore, readActionHistory } from "@attestry/notary/internal/access-store";
import type { Storage } from "@attestry/platform/internal/db";
import { openTables } from "@attestry/platform/internal/sql";

/** No token can have this name. */
const repairPrincipal: Principal = createLocalPrincipal("operator (repair)", ["administrator"]);

/** @throws as `ActionLog.record` */
export async function logWriteOff(
  { storage, issuer }: { readonly storage: Storage; readonly issuer: NotaryIssuer },
  facts: { readonly register: string; readonly what: string; readonly reason: string },
): Promise<void> {
  await using resources = new AsyncDisposableStack();
  const store = createAccessStore(resources.adopt(await openTables(storage, accessSchema), (tables) => tables.close()));
  const actions = createActionLog({
    store,
    issuer,
    getHistory: () => readActionHistory(store, issuer.notaryState, storage.isShared),
    isShared: storage.isShared,
    now: () => Math.floor(Date.now() / 1000),
    // Zero counts are harmless: the audit uses the largest counts of all actions.
    currentCounts: () => ({ hasAllIssuers: false, anchors: new Map(), cosignedSize: 0 }),
  });
  await actions.record(repairPrincipal, "casework-written-off", facts);
}
