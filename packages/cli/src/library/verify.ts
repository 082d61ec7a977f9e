/** The library's `verifyFile`. */
import { basename } from "node:path";
import { AttestryError, decodeSavedProof, encodeUtf8, sha256, type Trust } from "@attestry/core";
import { reachNotary } from "@attestry/core/client/judge";
import { contentOf } from "@attestry/core/internal/judge";
import { hashFile } from "../files/hash-file.ts";
import { withExportedFallback } from "../files/read-proof.ts";
import { proofPathFor } from "../notarize/sign-file.ts";
import { chooseServer } from "../settings/choose-server.ts";
import { dataFolder, parseWholeNumber } from "../settings/cli-settings.ts";
import { loadPinStore } from "../settings/pin-store.ts";
import { readTrust } from "../trust/read-trust.ts";
import { type ChosenNotary, chooseNotaries, withConnections } from "../verify/choose-notary.ts";
import type { VerifyContext } from "../verify/judge-exhibit.ts";
import { checkOptions, checkPathOrBytes, notaryOptionKinds } from "./arguments.ts";
import type { FileVerification, VerifyFileOptions } from "./types.ts";
import { type ProofLocation, verifyHashedFile } from "./verify-hashed-file.ts";

/** The options that `verifyFile` and `verifyFolder` share. */
export const verifyOptionKinds: Parameters<
  typeof checkOptions<Omit<VerifyFileOptions, "proof" | "name" | "token" | "nonce" | "audience">>
>[1] = {
  ...notaryOptionKinds,
  trust: "string or object",
  offline: "boolean",
  timeout: "number",
};

export async function verifyFile(file: string | Uint8Array, options: VerifyFileOptions): Promise<FileVerification> {
  checkPathOrBytes(file, "The file");
  checkOptions(options, {
    ...verifyOptionKinds,
    proof: "string or Uint8Array",
    name: "string",
    token: "string",
    nonce: "string",
    audience: "string",
  });
  const context = toVerifyContext(options);
  const { proof, name, nonce, audience } = options;
  const exhibit =
    typeof file === "string"
      ? { path: file, digest: (await hashFile(file)).digest }
      : { path: undefined, name, digest: sha256(file), content: contentOf(new Uint8Array(file)) };
  return verifyHashedFile({ ...exhibit, nonce, audience }, locateProof(exhibit.path, proof), context);
}

/** A proof as the HTTP API returns it. It begins with CBOR tag 18, and is longer than any file name. */
const base64ProofPattern = /^0o[\sA-Za-z0-9+/=]{256,}$/;

function locateProof(path: string | undefined, proof: VerifyFileOptions["proof"]): ProofLocation | undefined {
  if (typeof proof === "string" && !base64ProofPattern.test(proof)) return { path: proof, isRequired: true };
  if (proof !== undefined) {
    const bytes = decodeSavedProof(typeof proof === "string" ? encodeUtf8(proof) : proof);
    return { path: "the given proof", isRequired: true, bytes };
  }
  if (path === undefined) return undefined;
  return { path: withExportedFallback(proofPathFor({ path, relativePath: basename(path) })), isRequired: false };
}

/** @throws USAGE, USAGE_FILE */
export function toVerifyContext(options: VerifyFileOptions): VerifyContext {
  const trust = typeof options.trust === "string" ? readTrust(options.trust, options.trust) : options.trust;
  if (trust !== undefined && !(Array.isArray(trust.logs) && Array.isArray(trust.issuers)))
    throw new AttestryError("USAGE", "The option trust must be a trust file's path, or the result of parseTrustFile.");
  return {
    trust,
    pins: loadPinStore(dataFolder(options.data)),
    isOffline: options.offline,
    notaries: options.offline ? undefined : connectNotaries(options, trust),
  };
}

function connectNotaries(
  { server, data, timeout = 30_000 }: VerifyFileOptions,
  trust: Trust | undefined,
): ChosenNotary[] {
  const timeoutMs = parseWholeNumber(String(timeout), "The option timeout", 1, 3_600_000);
  const own = server ? undefined : { url: chooseServer({ data }), publicUrl: undefined };
  return withConnections(chooseNotaries({ server, trust, own }), (url) => reachNotary({ url, timeout: timeoutMs }));
}
