/** Evidence of a machine's own TPM, and of an Azure confidential machine, whose hardware report binds its virtual TPM. */
import { decodeUtf8, encodeBase64Url } from "@attestry/core";
import { parseHclReport } from "@attestry/core/evidence";
import { amdCollateral } from "./collateral/amd.ts";
import { intelCollateral } from "./collateral/intel.ts";
import { type AttestContext, type Parts, type Read, unavailable } from "./reading.ts";
import { quoteTpm, readTpmIndex, readTpmKey } from "./tpm-tools.ts";

/** The attestation key's handle in the instructions of docs/evidence.md. */
export const tpmKey = "0x81010002";
/** The attestation key that Azure provisions on its machines. */
export const azureTpmKey = "0x81000003";
const hclReportIndex = "0x01400001";
/** TDREPORT_STRUCT, at the start of the hardware report. */
const tdReportLength = 1024;

export function readTpm(key: string): Read {
  return async (data) => {
    const quoted = await quoteTpm(key, data.subarray(0, 32));
    return { kind: "tpm", parts: [...quoted, ["key", await readTpmKey(key)]], collateral: async () => [] };
  };
}

export function readAzureMachine(key: string): Read {
  return async (data) => {
    const report = await readTpmIndex(hclReportIndex);
    const { platform, hardwareReport } = parseHclReport(report);
    const quoted = await quoteTpm(key, data.subarray(0, 32));
    return {
      kind: "azure-vm",
      parts: [["hcl-report", report], ...quoted],
      collateral: (context) =>
        platform === "tdx"
          ? tdxParts(hardwareReport, context)
          : amdCollateral(hardwareReport, new Uint8Array(), context),
    };
  };
}

/** Only Azure's host can turn the report into a quote. */
async function tdxParts(report: Uint8Array, context: AttestContext): Promise<Parts> {
  const address = `${context.sources.metadata}/acc/tdquote`;
  const body = JSON.stringify({ report: encodeBase64Url(report.subarray(0, tdReportLength)) });
  const headers = { "content-type": "application/json" };
  try {
    const response = await fetch(address, { method: "POST", headers, body, signal: AbortSignal.timeout(10_000) });
    const answer = decodeUtf8(new Uint8Array(await response.arrayBuffer()));
    if (!response.ok) throw new Error(`status ${response.status}`);
    const { quote } = JSON.parse(answer) as { quote: string };
    const bytes = new Uint8Array(Buffer.from(quote, "base64"));
    return [["quote", bytes], ...(await intelCollateral(bytes, context))];
  } catch (cause) {
    throw unavailable(`Azure's metadata service gives no TDX quote: ${(cause as Error).message}.`, cause);
  }
}
