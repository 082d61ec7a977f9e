/** Evidence of a machine's own TPM, and of an Azure confidential machine, whose hardware report binds its virtual TPM. */
import { parseHclReport } from "@attestry/core/evidence";
import { type AttestationDriver, requirePart, toUnavailableError } from "./attestation-driver.ts";
import { fetchAmdCollateral } from "./collateral/amd-collateral.ts";
import { fetchHostCertificates, fetchHostQuote } from "./collateral/azure-metadata.ts";
import { fetchIntelCollateral } from "./collateral/intel-collateral.ts";
import { quoteTpm, readTpmIndex, readTpmKey } from "./tpm-tools.ts";

const hclReportIndex = "0x01400001";

/** @param key the attestation key's handle; the default is that of the instructions in docs/files/hardware-attestation.md */
export function createTpmDriver(key = "0x81010002"): AttestationDriver {
  return {
    kind: "tpm",
    read: async (data) => [...(await quoteTpm(key, data.subarray(0, 32))), ["key", await readTpmKey(key)]],
    fetchCollateral: async () => [],
  };
}

/** @param key the attestation key's handle; the default is the one that Azure provisions */
export function createAzureVmDriver(key = "0x81000003"): AttestationDriver {
  return {
    kind: "azure-vm",
    async read(data) {
      const report = await readTpmIndex(hclReportIndex);
      parseHclReport(report);
      return [["hcl-report", report], ...(await quoteTpm(key, data.subarray(0, 32)))];
    },
    async fetchCollateral(parts, context) {
      const { platform, hardwareReport } = parseHclReport(requirePart(parts, "hcl-report"));
      if (platform === "sev-snp") {
        const hostChain = parts.get("certificates") ?? (await fetchHostCertificates(hardwareReport, context.sources));
        return fetchAmdCollateral(hardwareReport, hostChain, context);
      }
      const quote = parts.get("quote") ?? (await fetchHostQuote(hardwareReport, context.sources));
      const collateral = await fetchIntelCollateral(quote, context).catch((error) => {
        context.onError(toUnavailableError(error));
        return [];
      });
      return [["quote", quote], ...collateral];
    },
  };
}
