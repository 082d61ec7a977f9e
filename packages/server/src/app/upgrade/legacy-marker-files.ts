/** Marks had a signed form each until version 0.3.0. The first start writes them again in today's. */
import {
  decodeCbor,
  encodeBase64,
  encodeUtf8,
  equalBytes,
  type PublicKey,
  parseStatement,
  sha256,
  verifySignature,
} from "@attestry/core";
import { ifValid } from "@attestry/core/internal/fallback";
import type { LegacyMarkerReader } from "@attestry/platform/internal/keys";

/** The CBOR array of the content and of a statement about its hash. */
export const readLegacyNotaryMarker: LegacyMarkerReader = async (file, keys) => {
  const parts = ifValid(() => decodeCbor(file));
  const [content, statementBytes] = Array.isArray(parts) ? parts : [];
  const statement = statementBytes instanceof Uint8Array ? ifValid(() => parseStatement(statementBytes)) : undefined;
  if (!(content instanceof Uint8Array) || statement?.contentType !== "application/vnd.attestry.mark+cbor") return;
  const { digest, toBeSigned, signature } = statement;
  if (!equalBytes(digest, sha256(content)) || !(await isSigned(keys, toBeSigned, signature))) return;
  return encodeBase64(content);
};

/** The text, and its signature in base64. */
export const readLegacyWitnessMarker: LegacyMarkerReader = async (file, keys) => {
  const [text = "", signature = ""] = file.toString().split("\n");
  const signedBytes = encodeUtf8(`attestry witness mark\n${text}`);
  return (await isSigned(keys, signedBytes, Buffer.from(signature, "base64"))) ? text : undefined;
};

async function isSigned(keys: readonly PublicKey[], bytes: Uint8Array, signature: Uint8Array): Promise<boolean> {
  return (await Promise.all(keys.map((key) => verifySignature(key, bytes, signature)))).includes(true);
}
