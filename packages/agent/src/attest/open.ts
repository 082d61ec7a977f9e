/** Opens the driver of a platform, by the names that `attestry record --attest` takes. */

import { AttestryError, encodeEvidenceBundle, evidenceData, isAttestryError } from "@attestry/core";
import { createLock } from "@attestry/core/lock";
import type { Attester } from "../attester.ts";
import { noAttester } from "../attester.ts";
import type { AttestContext, Read, Sources } from "./reading.ts";

export const attesterKinds = ["none", "sgx", "tdx", "sev-snp", "azure-vm", "azure-token", "tpm"] as const;
export type AttesterKind = (typeof attesterKinds)[number];

export interface AttesterOptions {
  /**
   * Overrides the location of the platform's interface: a folder, a TPM key's handle, or for azure-token the service's
   * address.
   */
  readonly from?: string | undefined;
  /** A collateral cache (PCCS) to use instead of the manufacturers' services. */
  readonly collateral?: string | undefined;
  /** Caches collateral for offline use. */
  readonly folder: string;
  /** Called when a recording begins with missing or incomplete evidence. */
  readonly onTrouble: (error: AttestryError) => void;
  /** For azure-token: the evidence for the service to check. Default: this machine's SGX, TDX or SEV-SNP. */
  readonly hardware?: Read | undefined;
}

/**
 * Reads evidence once, so that missing hardware is reported before anything is recorded.
 * @throws UNAVAILABLE_EVIDENCE, USAGE
 */
export async function openAttester(kind: AttesterKind, options: AttesterOptions): Promise<Attester> {
  if (kind === "none") return noAttester;
  const { openCollateralCache } = await import("./collateral/fetch.ts");
  const read = await openDriver(kind, options);
  await read(new Uint8Array(64));
  const { onTrouble } = options;
  const context: AttestContext = {
    fetch: openCollateralCache(options.folder),
    sources: sourcesOf(options.collateral),
    onTrouble,
  };
  const lock = createLock();
  return {
    attest(key, fresh) {
      // The platforms' interfaces are shared, so reports are requested one at a time.
      return lock.run(async () => {
        try {
          const { kind: name, parts, collateral } = await read(evidenceData(key, fresh));
          return encodeEvidenceBundle({ kind: name, parts: new Map([...parts, ...(await collateral(context))]) });
        } catch (error) {
          onTrouble(
            isAttestryError(error) ? error : new AttestryError("UNAVAILABLE_EVIDENCE", undefined, { cause: error }),
          );
          return undefined;
        }
      });
    },
  };
}

async function openDriver(kind: Exclude<AttesterKind, "none">, { from, hardware }: AttesterOptions): Promise<Read> {
  switch (kind) {
    case "sgx": {
      const { gramineFolder, readGramine } = await import("./gramine.ts");
      return readGramine(from ?? gramineFolder);
    }
    case "tdx":
    case "sev-snp": {
      const { readTsm, tsmFolder } = await import("./tsm.ts");
      return readTsm(kind, from ?? tsmFolder);
    }
    case "azure-vm": {
      const { azureTpmKey, readAzureMachine } = await import("./tpm.ts");
      return readAzureMachine(from ?? azureTpmKey);
    }
    case "tpm": {
      const { readTpm, tpmKey } = await import("./tpm.ts");
      return readTpm(from ?? tpmKey);
    }
    case "azure-token": {
      if (from === undefined || !URL.canParse(from))
        throw new AttestryError(
          "USAGE",
          "azure-token needs the address of an Azure Attestation service: --attest-from https://…",
        );
      const { readToken } = await import("./azure-token.ts");
      return readToken(from, hardware ?? (await findHardware()));
    }
  }
}

/** The first platform that gives evidence. */
async function findHardware(): Promise<Read> {
  const { gramineFolder, readGramine } = await import("./gramine.ts");
  const { readTsm, tsmFolder } = await import("./tsm.ts");
  const drivers = [readGramine(gramineFolder), readTsm("tdx", tsmFolder), readTsm("sev-snp", tsmFolder)];
  for (const read of drivers)
    try {
      await read(new Uint8Array(64));
      return read;
    } catch (error) {
      if (!isAttestryError(error)) throw error;
    }
  throw new AttestryError(
    "UNAVAILABLE_EVIDENCE",
    "This is neither an SGX enclave in Gramine nor a TDX or SEV-SNP machine: there is nothing for Azure Attestation to check.",
  );
}

function sourcesOf(cache: string | undefined): Sources {
  const metadata = "http://169.254.169.254"; // Azure's service, reachable only from its machines
  if (cache !== undefined) {
    const base = cache.replace(/\/$/, "");
    return { metadata, intel: base, intelRootCrl: `${base}/sgx/certification/v4/rootcacrl`, amd: base };
  }
  return {
    metadata,
    intel: "https://api.trustedservices.intel.com",
    intelRootCrl: "https://certificates.trustedservices.intel.com/IntelSGXRootCA.der",
    amd: "https://kdsintf.amd.com",
  };
}
