/** The claims of Azure Attestation tokens, by attestation type (learn.microsoft.com/azure/attestation/claim-sets). */
import { decodeBase64Url, decodeHex, encodeHex } from "../../bytes.ts";
import { type Appraisal, type Level, levels } from "../appraisal.ts";
import { malformed } from "../reader.ts";
import { readVbsKey, requestKeyClaim } from "./vbs-key.ts";

export type Claims = Readonly<Record<string, unknown>>;
type Said = Omit<Appraisal, "missing" | "saidBy">;

/** ENCLAVE_FLAG_FULL_DEBUG_ENABLED, _DYNAMIC_DEBUG_ENABLED and _DYNAMIC_DEBUG_ACTIVE */
export const vbsDebugFlags = 7;

/** @throws MALFORMED_EVIDENCE when a claim is missing: the service's policy may leave out any claim */
export function readClaims(claims: Claims): Said {
  switch (claims["x-ms-attestation-type"]) {
    case "sgx":
      return readSgx(claims);
    case "sevsnpvm":
      return readSnp(claims);
    case "tdxvm":
      return readTdx(claims);
    default:
      if (claims["enclaveImageId"] !== undefined) return readVbs(claims);
      if (claims[requestKeyClaim] !== undefined) return readVbsKey(claims);
      throw malformed("The Azure Attestation token is of an unsupported attestation type.");
  }
}

function readSgx(claims: Claims): Said {
  const held = claims["x-ms-sgx-ehd"];
  return {
    platform: "sgx",
    code: hex(claims, "x-ms-sgx-mrenclave"),
    signer: hex(claims, "x-ms-sgx-mrsigner"),
    isDebug: flag(claims, "x-ms-sgx-is-debuggable"),
    // If the enclave supplied "enclave held data", the quote has only its hash. The service has checked that the two
    // match.
    reportData: held === undefined ? bytes(claims, "x-ms-sgx-report-data") : base64(claims, "x-ms-sgx-ehd"),
  };
}

function readSnp(claims: Claims): Said {
  const name = (end: string): string => `x-ms-sevsnpvm-${end}`;
  return {
    platform: "sev-snp",
    code: hex(claims, name("launchmeasurement")),
    registers: { "host-data": hex(claims, name("hostdata")) },
    isDebug: flag(claims, name("is-debuggable")) || flag(claims, name("migration-allowed")),
    reportData: bytes(claims, name("reportdata")),
    firmware: ["bootloader-svn", "tee-svn", "snpfw-svn", "microcode-svn"].map((part) => number(claims, name(part))),
  };
}

function readTdx(claims: Claims): Said {
  const registers = ["rtmr0", "rtmr1", "rtmr2", "rtmr3"].map((name) => [name, hex(claims, `tdx_${name}`)] as const);
  return {
    platform: "tdx",
    code: hex(claims, "tdx_mrtd"),
    registers: Object.fromEntries(registers),
    isDebug: flag(claims, "tdx_td_attributes_debug"),
    isOpenToHost: claims["tdx_td_attributes_septve_disable"] === false,
    reportData: bytes(claims, "tdx_report_data"),
    level: levelOf(claims["attester_tcb_status"]),
  };
}

/** These claims are in the token only if the service's attestation policy is set up to issue them. */
function readVbs(claims: Claims): Said {
  return {
    platform: "vbs",
    code: encodeHex(base64(claims, "enclaveImageId")),
    signer: encodeHex(base64(claims, "enclaveAuthorId")),
    isDebug: (number(claims, "enclaveFlags") & vbsDebugFlags) !== 0,
    reportData: base64(claims, "rp_data"),
  };
}

function levelOf(status: unknown): Level {
  return levels.find((level) => level === status) ?? lacking("attester_tcb_status");
}

function text(claims: Claims, name: string): string {
  const value = claims[name];
  return typeof value === "string" ? value : lacking(name);
}

function bytes(claims: Claims, name: string): Uint8Array {
  const value = text(claims, name);
  return /^(?:[0-9a-fA-F]{2})+$/.test(value) ? decodeHex(value.toLowerCase()) : lacking(name);
}

function hex(claims: Claims, name: string): string {
  return encodeHex(bytes(claims, name));
}

function base64(claims: Claims, name: string): Uint8Array {
  try {
    return decodeBase64Url(text(claims, name));
  } catch {
    return lacking(name); // harmless: reported
  }
}

function flag(claims: Claims, name: string): boolean {
  const value = claims[name];
  return typeof value === "boolean" ? value : lacking(name);
}

function number(claims: Claims, name: string): number {
  const value = claims[name];
  return typeof value === "number" && Number.isSafeInteger(value) && value >= 0 ? value : lacking(name);
}

function lacking(name: string): never {
  throw malformed(`The Azure Attestation token lacks the claim ${name}, or it has another type.`);
}
