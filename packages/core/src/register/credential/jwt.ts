/** The parts of a JSON Web Token (RFC 7519). */
import { decodeBase64Url } from "../../bytes.ts";
import { AttestryError } from "../../errors.ts";

export type Payload = Record<string, unknown>;

/** @throws MALFORMED_CREDENTIAL */
export function parseJson(part: string): Payload {
  try {
    const value: unknown = JSON.parse(new TextDecoder("utf-8", { fatal: true }).decode(decodeBase64Url(part)));
    if (typeof value === "object" && value !== null) return value as Payload;
  } catch {
    // harmless: reported
  }
  throw malformed("A part of it is not JSON.");
}

export function malformed(message: string): AttestryError {
  return new AttestryError("MALFORMED_CREDENTIAL", message);
}
