/** Wraps a platform's driver as an attester. The hardware's report is stored even if its collateral is missing. */

import { type AttestryError, encodeEvidenceBundle, evidenceData, parseEvidenceBundle } from "@attestry/core";
import { createLock } from "@attestry/core/lock";
import { type Attester, noAttester, type Stage } from "../attester.ts";
import { parseSources } from "./collateral/sources.ts";
import { type AttesterKind, type DriverOptions, openDriver } from "./drivers.ts";
import { asUnavailable, type Parts, type StoredParts, unavailable } from "./reading.ts";

export interface AttesterOptions extends DriverOptions {
  /** Caches to use instead of the manufacturers' services: one address, or `intel=URL,amd=URL,azure=URL`. */
  readonly collateral?: string | undefined;
  /** The folder in which collateral is cached for offline use. */
  readonly folder: string;
  /** Called when a recording begins, or is registered, with missing or incomplete evidence. */
  readonly onTrouble: (error: AttestryError) => void;
}

/**
 * Collateral that expires within this many seconds is renewed before a registration, since registering may take several
 * attempts.
 */
const margin = 600;

/**
 * Reads evidence once, so that missing hardware is reported before anything is recorded.
 * @throws UNAVAILABLE_EVIDENCE, USAGE
 */
export async function openAttester(kind: AttesterKind, options: AttesterOptions): Promise<Attester> {
  if (kind === "none") return noAttester;
  const sources = parseSources(options.collateral);
  const { openCollateralCache } = await import("./collateral/fetch.ts");
  const { needsCollateral, withCollateral } = await import("@attestry/core/evidence");
  const driver = await openDriver(kind, options);
  await driver.read(new Uint8Array(64));
  const cache = openCollateralCache(options.folder);
  const lock = createLock();

  const collateralOf = (parts: StoredParts, stage: Stage, onTrouble: (error: AttestryError) => void): Promise<Parts> =>
    driver.collateral(parts, { fetch: cache(stage), sources, onTrouble }).catch((error) => {
      onTrouble(asUnavailable(error));
      return [];
    });

  return {
    async attest(key, fresh) {
      try {
        // The platforms' interfaces are shared, so reports are requested one at a time.
        return await lock.run(async () => {
          const parts = await driver.read(evidenceData(key, fresh));
          const collateral = await collateralOf(new Map(parts), "start", options.onTrouble);
          return encodeEvidenceBundle({ kind: driver.kind, parts: new Map([...parts, ...collateral]) });
        });
      } catch (error) {
        options.onTrouble(asUnavailable(error));
        return undefined;
      }
    },
    async renew(evidence, later, stage) {
      const own = parseEvidenceBundle(evidence);
      const at = Date.now() / 1000 + (stage === "registering" ? margin : 0);
      const known: StoredParts = later === undefined ? new Map() : parseEvidenceBundle(later).parts;
      if (own.kind !== driver.kind || !(await needsCollateral(withCollateral(own, known), at))) return undefined;
      let why = "What its maker gives is not valid now.";
      const fetched = await collateralOf(own.parts, stage, ({ message }) => {
        why = message;
      });
      const parts = new Map([...known, ...fetched]);
      if (stage === "registered" && (await needsCollateral(withCollateral(own, parts), at)))
        options.onTrouble(unavailable(`A recording was registered without valid collateral. ${why}`));
      return fetched.length === 0 ? undefined : encodeEvidenceBundle({ kind: own.kind, parts });
    },
  };
}
