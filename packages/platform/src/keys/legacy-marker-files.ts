/** Marker files had a signed form each until version 0.3.0. Their first write replaces that form with today's. */
import { basename } from "node:path";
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

/** The text of a marker file in the form that its name had. Undefined if none of the keys signed it in that form. */
export async function readLegacyMarker(
  path: string,
  file: Buffer,
  keys: readonly PublicKey[],
): Promise<string | undefined> {
  if (basename(path) === "notary.mark") return readNotaryMarker(file, keys);
  if (basename(path) === "witness.mark") return readWitnessMarker(file, keys);
  return undefined;
}

/** The CBOR array of the content and of a statement about its hash. */
async function readNotaryMarker(file: Buffer, keys: readonly PublicKey[]): Promise<string | undefined> {
  const parts = ifValid(() => decodeCbor(file));
  const [content, statementBytes] = Array.isArray(parts) ? parts : [];
  const statement = statementBytes instanceof Uint8Array ? ifValid(() => parseStatement(statementBytes)) : undefined;
  if (!(content instanceof Uint8Array) || statement?.contentType !== "application/vnd.attestry.mark+cbor") return;
  const { digest, toBeSigned, signature } = statement;
  if (!equalBytes(digest, sha256(content)) || !(await isSigned(keys, toBeSigned, signature))) return;
  return encodeBase64(content);
}

/** The text, and its signature in base64. */
async function readWitnessMarker(file: Buffer, keys: readonly PublicKey[]): Promise<string | undefined> {
  const [text = "", signature = ""] = file.toString().split("\n");
  const signedBytes = encodeUtf8(`attestry witness mark\n${text}`);
  return (await isSigned(keys, signedBytes, Buffer.from(signature, "base64"))) ? text : undefined;
}

async function isSigned(keys: readonly PublicKey[], bytes: Uint8Array, signature: Uint8Array): Promise<boolean> {
  return (await Promise.all(keys.map((key) => verifySignature(key, bytes, signature)))).includes(true);
}
