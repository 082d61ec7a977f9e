/** What the audit and the repair must know of the access data of earlier versions, which proves less than today's. */

import type { AuditLimit } from "@attestry/core/client";
import { createAuditLimit } from "@attestry/core/internal/audit";
import { sealedContentOfIssuer } from "@attestry/notary/internal/access";
import { type AccessSources, listIssuers, readRecordedActions } from "@attestry/notary/internal/access-store";
import { formatNameList } from "@attestry/notary/internal/audit";
import { memoizeBySources } from "@attestry/notary/internal/collections";

/** Whether an enrollment that nothing records may be an earlier version's. Once one row has a seal, all must have one. */
export const mayBeUnrecorded: (sources: AccessSources) => Promise<boolean> = memoizeBySources(async (sources) => {
  for (const row of await listIssuers(sources.tablesOf))
    if (await sources.hasValidSeal(sealedContentOfIssuer(row), row.seal)) return false;
  return sources.storage.isShared || !(await sources.isHistoryComplete()) || sources.marker?.hasAllIssuers !== true;
});

/**
 * What an earlier version left without a proof.
 * @param unrecordedIssuers the names of the issuers that `mayBeUnrecorded` has let pass
 * @param isMoved whether the access tables are in a shared database
 */
export async function describeUnproved(
  sources: AccessSources,
  unrecordedIssuers: readonly string[],
  isMoved: boolean,
): Promise<(AuditLimit | false)[]> {
  const { history, onOtherNotariesCount } = await readRecordedActions(sources);
  const legacyTokens = [...history.expectedSettings.tokens.values()].filter(
    ({ key, isKeyBackfilled, revokedAtEntry }) => (!key || isKeyBackfilled) && revokedAtEntry === undefined,
  );
  return [
    onOtherNotariesCount > 0 &&
      createAuditLimit(isMoved ? "actions-not-in-database" : "actions-not-in-folder", {
        count: onOtherNotariesCount,
      }),
    unrecordedIssuers.length > 0 &&
      createAuditLimit(sources.storage.isShared ? "issuers-shared" : "issuers-unrecorded", {
        names: formatNameList(unrecordedIssuers),
      }),
    legacyTokens.length > 0 &&
      createAuditLimit("legacy-tokens", { names: formatNameList(legacyTokens.map(({ name }) => name)) }),
  ];
}
