/** The parts of a JSON Web Token (RFC 7519). */
import { decodeBase64Url } from "../../bytes.ts";
import { AttestryError } from "../../errors.ts";
import { ifValid } from "../../fallback.ts";
import { ifValidJson, v } from "../../schema.ts";

export type Payload = Record<string, unknown>;

/** @throws MALFORMED_CREDENTIAL */
export function parseJson(part: string): Payload {
  const json = ifValid(() => decodeBase64Url(part));
  const value = ifValidJson(json, v.looseObject({}));
  if (value === undefined) throw malformed("A part of it is not JSON.");
  return value;
}

export function malformed(message: string): AttestryError {
  return new AttestryError("MALFORMED_CREDENTIAL", message);
}
