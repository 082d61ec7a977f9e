/**
 * Credentials are verified by the part that their issuer signed; the rest consists of the claims that their holder
 * chose to disclose.
 */
import { readFileSync } from "node:fs";
import { decodeHex, decodeSavedText, equalBytes, isAttestryError, sha256 } from "@attestry/core";
import type { ShownCredential } from "@attestry/core/credential";
import type { FileReport } from "./verification.ts";

export interface CredentialFile {
  readonly shown: ShownCredential;
  /** The hash that is in the log. */
  readonly digest: Uint8Array;
}

/**
 * Reads a credential (`.sd-jwt`). Returns undefined for every other file, and for an altered credential: that is then
 * verified as a plain file, whose hash matches no entry.
 */
export async function readCredentialFile(path: string | undefined): Promise<CredentialFile | undefined> {
  if (path === undefined || !/\.sd-jwt$/i.test(path)) return undefined;
  // Imported on demand, since few files need it.
  const { readCredential, signedPart } = await import("@attestry/core/credential");
  const text = decodeSavedText(readFileSync(path), "replace");
  try {
    return { shown: await readCredential(text), digest: sha256(signedPart(text)) };
  } catch (error) {
    if (isAttestryError(error)) return undefined;
    throw error;
  }
}

/**
 * Adds the disclosed claims to the report. The verdict is `invalid` if the credential was signed with one key and
 * registered with another.
 */
export function withCredential(report: FileReport, file: CredentialFile | undefined): FileReport {
  if (file === undefined || report.statement === undefined) return report;
  const { register, record, version, claims, hidden, signer } = file.shown;
  if (!equalBytes(decodeHex(signer), report.statement.keyThumbprint)) {
    const summary = "The credential is signed by somebody else than who registered it. Do not rely on it.";
    return { ...report, verdict: "invalid", summary };
  }
  if (report.verdict === "altered") return report;
  const said = claims.map(({ name, value }) => `${name}: ${describeValue(value)}`).join("; ");
  const rest = hidden === 0 ? "" : hidden === 1 ? " 1 part is hidden." : ` ${hidden} parts are hidden.`;
  const summary = `${report.summary} It says of ${register} ${record}, version ${version}: ${said || "nothing"}.${rest}`;
  return { ...report, summary, credential: { register, record, version, shown: claims, hidden } };
}

export function describeValue(value: string | number | boolean): string {
  return typeof value === "boolean" ? (value ? "yes" : "no") : String(value);
}
