/**
 * Fetches the quote and certificates for an Azure confidential machine's hardware report from its instance metadata
 * service (the requests are those of kinvolk/azure-cvm-tooling).
 */

import { encodeBase64Url, encodePemCertificates, encodeUtf8, parsePemCertificates } from "@attestry/core";
import { appraiseEither } from "@attestry/core/evidence";
import { openObject, v } from "@attestry/core/internal/schema";
import { askJson } from "../ask-json.ts";
import { type Sources, unavailable } from "../reading.ts";

/** TDREPORT_STRUCT, at the start of the hardware report. */
const tdReportLength = 1024;

const asking = { headers: { Metadata: "true" }, timeout: 10_000 };
const quoted = openObject({ quote: v.string() });
const certification = openObject({ vcekCert: v.string(), certificateChain: v.string() });

/** Only Azure's host can turn a TDX report into a quote. @throws UNAVAILABLE_EVIDENCE */
export async function hostQuote(report: Uint8Array, { metadata }: Sources): Promise<Uint8Array> {
  try {
    const body = { report: encodeBase64Url(report.subarray(0, tdReportLength)) };
    const { quote } = await askJson(`${metadata}/acc/tdquote`, quoted, { ...asking, body });
    return new Uint8Array(Buffer.from(quote, "base64"));
  } catch (cause) {
    throw unavailable(`Azure's metadata service gives no TDX quote: ${(cause as Error).message}.`, cause);
  }
}

/**
 * The chip's certificate chain from Azure's cache (THIM), which has no rate limit. Undefined if the cache has no chain
 * that verifies the report, as can happen after a firmware update of the host.
 */
export async function hostCertificates(report: Uint8Array, sources: Sources): Promise<Uint8Array | undefined> {
  if (!sources.asksMetadataFirst) return undefined;
  try {
    const url = `${sources.metadata}/metadata/THIM/amd/certification`;
    const { vcekCert, certificateChain } = await askJson(url, certification, asking);
    const certificates = encodeUtf8(
      encodePemCertificates([vcekCert, certificateChain].flatMap((pem) => parsePemCertificates(pem))),
    );
    const parts = new Map(Object.entries({ report, certificates }));
    await appraiseEither({ kind: "sev-snp", parts }, undefined, "any", Date.now() / 1000);
    return certificates;
  } catch {
    return undefined; // harmless: tried again; AMD's own service is asked instead
  }
}
