/**
 * The claims of a token for a key in Windows' virtualization-based security. The service has checked the measured boot
 * against its policy, and the secure kernel's claim on the key. The claims' names are those of Microsoft's sample
 * (microsoft/Attestation-Client-Samples, sample_vbs_protected_key_att.cpp).
 */
import { decodeBase64Url, encodeHex } from "../../bytes.ts";
import { AttestryError } from "../../errors.ts";
import type { Appraisal } from "../appraisal.ts";
import { malformed } from "../reader.ts";

export const requestKeyClaim = "x-ms-tpm-request-key";

/** @throws MALFORMED_EVIDENCE, VERIFY_EVIDENCE_PLATFORM when the key is not in virtualization-based security */
export function readVbsKey(claims: unknown): Omit<Appraisal, "missing"> {
  const report = memberOf(claims, requestKeyClaim, "info", "vbs_ncrypt", "vbs_trustlet_report");
  if (report === undefined)
    throw new AttestryError("VERIFY_EVIDENCE_PLATFORM", "The token's key is not in virtualization-based security.");
  const isDebug = memberOf(report, "flags", "trustlet_debugged");
  if (typeof isDebug !== "boolean") throw malformed("The token does not say whether the key's trustlet was debugged.");
  return {
    platform: "vbs-key",
    code: encodeHex(bytesOf(claims, "x-ms-policy-hash")),
    isDebug,
    reportData: bytesOf(claims, "nonce"),
    modulus: bytesOf(claims, requestKeyClaim, "jwk", "n"),
  };
}

function memberOf(value: unknown, ...path: readonly string[]): unknown {
  return path.reduce<unknown>(
    (outer, name) => (typeof outer === "object" && outer !== null ? Reflect.get(outer, name) : undefined),
    value,
  );
}

function bytesOf(claims: unknown, ...path: readonly string[]): Uint8Array {
  const text = memberOf(claims, ...path);
  try {
    if (typeof text === "string") return decodeBase64Url(text);
  } catch {
    // harmless: reported; an unreadable claim is reported below, like a missing claim.
  }
  throw malformed(`The Azure Attestation token lacks the claim ${path.join(".")}, or it has another type.`);
}
