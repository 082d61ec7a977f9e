/** Keeps `DIR/notary.mark` (see `notary-marker.ts`) up to date while the notary runs. */

import { runEvery } from "@attestry/core/internal/every";
import { createLock } from "@attestry/core/lock";
import { createMarkerWriter, type MarkerLocation } from "@attestry/platform/internal/keys";
import type { Logger } from "pino";
import { joinHeadRanges } from "../log/head-range.ts";
import type { Issuer } from "../log/issuers/issuer-store.ts";
import type { Notary } from "../notary/notary.ts";
import type { NotaryIssuer } from "./notary-issuer.ts";
import { encodeMarker, type NotaryMarker, readNotaryMarker } from "./notary-marker.ts";

export interface MarkerWriter {
  /** The marker as it was last written, plus the heads that the notary has signed since. */
  readonly marker: NotaryMarker;
  /** Records when these issuers were enrolled. Their rows must be proved. */
  recordEnrollments(issuers: readonly Issuer[]): Promise<void>;
  /** Writes the last changes. */
  close(): Promise<void>;
}

export interface MarkerWriterDeps extends MarkerLocation {
  readonly issuer: Pick<NotaryIssuer, "seal">;
  readonly notary: Pick<Notary, "issuers" | "status" | "newestCosigned" | "signedHeads">;
  readonly logger: Logger;
}

/** Milliseconds between checks for new anchors and cosignatures. */
const pollIntervalMs = 5000;

/** Call it before any issuer is enrolled, so that a new notary's `notary.mark` lists all issuers. */
export async function startMarkerWriter({
  issuer,
  notary,
  logger,
  ...location
}: MarkerWriterDeps): Promise<MarkerWriter> {
  const isNew = notary.status.head.size === 0 && notary.issuers.list().length === 0;
  const initialMarker: NotaryMarker = {
    hasAllIssuers: isNew,
    issuers: new Map(),
    enrolledAt: new Map(),
    anchors: new Map(),
    cosignedSize: 0,
  };
  const { path } = location;
  let marker = initialMarker;
  try {
    marker = (await readNotaryMarker(location)) ?? initialMarker;
  } catch (err) {
    logger.error({ err, path }, "notary.mark was not written by this notary and is replaced: run attestry audit");
  }
  const lock = createLock();
  const write = createMarkerWriter(location, issuer.seal);
  // The range of signed heads is saved only when the notary stops; otherwise each registration would rewrite the file.
  // Each administrative action records that range too.
  const { heads: earlierHeads } = marker;
  const withHeads = (): NotaryMarker => ({ ...marker, heads: joinHeadRanges(earlierHeads, notary.signedHeads) });

  /** Applies a change and writes the file, one write at a time. A failed write is repeated at the next interval. */
  function update(change: () => NotaryMarker | Promise<NotaryMarker>): Promise<void> {
    return lock.run(async () => {
      try {
        marker = await change();
        await write(encodeMarker(marker));
      } catch (err) {
        logger.error({ err, path }, "notary.mark could not be written");
      }
    });
  }

  const refreshCounts = (): Promise<void> =>
    update(async () => ({
      ...marker,
      anchors: withAnchorCounts(marker.anchors, notary),
      cosignedSize: Math.max(marker.cosignedSize, await notary.newestCosigned()),
    }));

  const withEnrollmentTimes = (issuers: readonly Issuer[]): NotaryMarker => ({
    ...marker,
    enrolledAt: new Map([...marker.enrolledAt, ...issuers.map(({ id, addedAt }) => [id, addedAt] as const)]),
  });

  notary.issuers.onChange((changedIssuer: Issuer) =>
    update(() => {
      const { id, issuer: name, revoked } = changedIssuer;
      const markerIssuer = { issuer: name, isRevoked: revoked !== undefined };
      return { ...withEnrollmentTimes([changedIssuer]), issuers: new Map([...marker.issuers, [id, markerIssuer]]) };
    }),
  );
  await refreshCounts();
  const poller = runEvery("updating notary.mark", pollIntervalMs, refreshCounts, { logger });
  return {
    get marker(): NotaryMarker {
      return withHeads();
    },
    recordEnrollments: (issuers) => update(() => withEnrollmentTimes(issuers)),
    async close(): Promise<void> {
      await poller.stop();
      await refreshCounts();
      await update(withHeads);
    },
  };
}

/** Updates the counts of final anchors. A count is never lowered, so that the audit can detect lost anchors. */
function withAnchorCounts(
  knownCounts: NotaryMarker["anchors"],
  { status }: Pick<Notary, "status">,
): NotaryMarker["anchors"] {
  const counts = new Map(knownCounts);
  for (const { ledger, counts: currentCounts } of status.anchoring.places) {
    if (currentCounts.final > (counts.get(ledger) ?? 0)) counts.set(ledger, currentCounts.final);
  }
  return counts;
}
