/** For tests: the real quotes, reports and tokens among the samples. */
import type { AzureMachineAttestation } from "../src/attestation/azure/appraise-azure-machine.ts";
import type { TokenAttestation } from "../src/attestation/azure/appraise-token.ts";
import type { IntelCollateral } from "../src/attestation/intel/collateral.ts";
import {
  concatBytes,
  decodeBase64,
  decodeBase64Url,
  decodeUtf8,
  encodePemCertificates,
  encodeUtf8,
  parsePemCertificates,
} from "../src/index.ts";
import { findSamples } from "./samples.ts";

const evidence = findSamples("evidence");

/** The `skip` option of a test that needs these samples. */
export const lacksEvidence: string | false = evidence.skip;

export function sample(path: string): Uint8Array {
  return evidence.read(path);
}

/** Intel's collateral from the samples, and a time at which all of it was valid, in whole seconds since 1970. */
export function intelSample(path: string): { readonly collateral: IntelCollateral; readonly at: number } {
  const parts = json(path) as Record<string, string>;
  const text = (name: string): Uint8Array => encodeUtf8(parts[name] ?? "");
  const hex = (name: string): Uint8Array => Uint8Array.fromHex(parts[name] ?? "");
  const issued = ["tcb_info", "qe_identity"].map((name) => Date.parse(JSON.parse(parts[name] ?? "").issueDate));
  const collateral = {
    tcbInfo: text("tcb_info"),
    tcbInfoSignature: hex("tcb_info_signature"),
    tcbInfoSigners: text("tcb_info_issuer_chain"),
    qeIdentity: text("qe_identity"),
    qeIdentitySignature: hex("qe_identity_signature"),
    qeIdentitySigners: text("qe_identity_issuer_chain"),
    rootRevocations: hex("root_ca_crl"),
    pckRevocations: hex("pck_crl"),
  };
  return { collateral, at: Math.max(...issued) / 1000 + 3600 };
}

function json(path: string): Record<string, unknown> {
  return JSON.parse(decodeUtf8(sample(path))) as Record<string, unknown>;
}

/** PEM: the certificate, and those of the sample file with AMD's authorities. */
export function amdChain(certificate: Uint8Array, authorities: string): Uint8Array {
  const others = parsePemCertificates(decodeUtf8(sample(`snp/${authorities}`)));
  return encodeUtf8(encodePemCertificates([certificate, ...others]));
}

interface TpmSample {
  readonly message: string | readonly number[];
  readonly signature: string | readonly number[];
  readonly pcrs: readonly (string | readonly number[])[];
}

/** Decodes base64 or base64url, with or without padding. */
function fromBase64(text: unknown): Uint8Array {
  return new Uint8Array(Buffer.from(String(text ?? ""), "base64"));
}

/** The evidence of a real Azure confidential machine. */
export function azureSample(
  name: "snp-evidence-v2" | "snp-evidence-genoa" | "tdx-evidence-v1",
): AzureMachineAttestation {
  const { tpm_quote, quote, hcl_report, report, vcek, td_quote } = json(`azure-vtpm/${name}.json`);
  const bytes = (value: unknown): Uint8Array =>
    typeof value === "string" ? Uint8Array.fromHex(value) : Uint8Array.from(value as readonly number[]);
  const tpm = (tpm_quote ?? quote) as TpmSample;
  const authorities = name === "snp-evidence-genoa" ? "ask-ark-genoa.pem" : "ask-ark-milan.pem";
  const own = String(vcek).includes("BEGIN") ? parsePemCertificates(String(vcek))[0] : fromBase64(vcek);
  return {
    hclReport: typeof hcl_report === "string" ? fromBase64(hcl_report) : bytes(report),
    tpm: {
      quote: bytes(tpm.message),
      signature: bytes(tpm.signature),
      pcrs: concatBytes(...tpm.pcrs.map(bytes)),
    },
    certificates: vcek === undefined ? undefined : amdChain(own as Uint8Array, authorities),
    revocationList: undefined,
    quote: typeof td_quote === "string" ? fromBase64(td_quote) : undefined,
    collateral: undefined,
  };
}

/** A token of Azure Attestation, and the certificate of the key that signed it. */
export function tokenSample(): TokenAttestation {
  const token = sample("maa/sgx-token.jwt");
  const { kid } = JSON.parse(decodeUtf8(decodeBase64Url(decodeUtf8(token).split(".")[0] ?? ""))) as { kid: string };
  const { keys } = json("maa/sgx-jwks.json") as { keys: { kid: string; x5c: string[] }[] };
  const chain = keys.find((key) => key.kid === kid)?.x5c.map((der) => decodeBase64(der)) ?? [];
  return { token, certificates: encodeUtf8(encodePemCertificates(chain)), vbsReport: undefined };
}
