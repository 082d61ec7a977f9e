/**
 * The layout of an ASiC-E container with CAdES (ETSI EN 319 162-1 §4.4, annex A.4): a ZIP archive of any files, a
 * manifest of their hashes, and a signature over that manifest.
 */
import { concatBytes, encodeBase64, encodeUtf8, equalBytes } from "../bytes.ts";
import { sha256 } from "../crypto/index.ts";
import { AttestryError, isAttestryError } from "../errors.ts";
import { maxContainerLength } from "./container-name.ts";
import { manifestName } from "./manifest-name.ts";
import { layOutZip } from "./zip-layout.ts";
import { checkDistinctNames, parseMemberName } from "./zip-names.ts";

const mediaType = "application/vnd.etsi.asic-e+zip";
export const asicManifestName = "META-INF/ASiCManifest001.xml";
export const asicSignatureName = "META-INF/signature001.p7s";
/** Leaves room for the container's own parts and manifest, within what a verifier unpacks. */
const maxFiles = 990;
const maxBytes = maxContainerLength - 16 * 1024 * 1024;

export interface PackedFile {
  /** A relative path, with "/" between its parts. */
  readonly name: string;
  readonly bytes: Uint8Array;
}

/** @throws POLICY_TOO_LARGE for more than a verifier unpacks */
export function checkFitsContainer(fileCount: number, totalBytes: number): void {
  if (fileCount <= maxFiles && totalBytes <= maxBytes) return;
  const message = `A container holds at most ${maxFiles} files and 240 MiB, proofs included. Make several.`;
  throw new AttestryError("POLICY_TOO_LARGE", message);
}

/**
 * @param sign gives a detached CAdES signature over the bytes
 * @param crc32 ZIP's checksum
 * @throws USAGE for a name that is taken; as `checkFitsContainer` and `sign`
 */
export async function encodeAsic(
  files: readonly PackedFile[],
  sign: (manifest: Uint8Array) => Promise<Uint8Array>,
  crc32: (bytes: Uint8Array) => number,
): Promise<Uint8Array> {
  checkFitsContainer(
    files.filter(({ name }) => name !== manifestName && name !== `${manifestName}.proof`).length,
    files.reduce((sum, { bytes }) => sum + bytes.length, 0),
  );
  checkNames(files.map(({ name }) => name));
  const manifest = encodeManifest(files.map(({ name, bytes }) => [encodeAsicUri(name), encodeBase64(sha256(bytes))]));
  const metaFiles = [
    { name: asicManifestName, bytes: manifest },
    { name: asicSignatureName, bytes: await sign(manifest) },
  ];
  // Annex A.1: the media type comes first, so that it is at a fixed place. Nothing is compressed.
  const allFiles = [{ name: "mimetype", bytes: encodeUtf8(mediaType) }, ...files, ...metaFiles];
  const { headers, trailerParts } = layOutZip(
    allFiles.map(({ name, bytes }) => ({ name, size: bytes.length, checksum: crc32(bytes) })),
  );
  return concatBytes(...allFiles.flatMap(({ bytes }, index) => [headers[index] as Uint8Array, bytes]), ...trailerParts);
}

/** @throws USAGE for a name that is the container's own, or for which a verifier would refuse the container */
function checkNames(names: readonly string[]): void {
  const reserved = names.find((name) => /^(mimetype$|meta-inf\/)/i.test(name));
  const remedy = "Rename that file and its proof.";
  if (reserved !== undefined)
    throw new AttestryError("USAGE", `The name ${reserved} cannot be used in a container. ${remedy}`);
  try {
    const allNames = ["mimetype", asicManifestName, ...names];
    checkDistinctNames(allNames.map((name) => parseMemberName(encodeUtf8(name), true, undefined)));
  } catch (cause) {
    if (!isAttestryError(cause)) throw cause;
    throw new AttestryError("USAGE", `No container was made. ${cause.message} ${remedy}`, { cause });
  }
}

export function encodeAsicUri(name: string): string {
  return name.split("/").map(encodeURIComponent).join("/");
}

function encodeManifest(digests: readonly (readonly [uri: string, base64: string])[]): Uint8Array {
  const references = digests.flatMap(([uri, digest]) => [
    `  <asic:DataObjectReference URI="${uri}">`,
    '    <ds:DigestMethod Algorithm="http://www.w3.org/2001/04/xmlenc#sha256"/>',
    `    <ds:DigestValue>${digest}</ds:DigestValue>`,
    "  </asic:DataObjectReference>",
  ]);
  const lines = [
    '<?xml version="1.0" encoding="UTF-8"?>',
    '<asic:ASiCManifest xmlns:asic="http://uri.etsi.org/02918/v1.2.1#" xmlns:ds="http://www.w3.org/2000/09/xmldsig#">',
    `  <asic:SigReference URI="${asicSignatureName}" MimeType="application/pkcs7-signature"/>`,
    ...references,
    "</asic:ASiCManifest>\n",
  ];
  return encodeUtf8(lines.join("\n"));
}

/**
 * Reads a manifest that is exactly as `encodeAsic` writes it, so no XML parser can see other references in it.
 * @returns the digests in base64 by their URIs; undefined for any other form
 */
export function parseAsicManifest(bytes: Uint8Array): Map<string, string> | undefined {
  const text = new TextDecoder().decode(bytes);
  const matches = text.matchAll(/Reference URI="([\w%/.!~*'()-]+)">\n.{0,99}\n {4}<ds:DigestValue>([\w+/]{43}=)</g);
  const digests = new Map(Array.from(matches, ([, uri = "", digest = ""]) => [uri, digest]));
  return equalBytes(encodeManifest([...digests]), bytes) ? digests : undefined;
}
