/**
 * Certificates as agencies' tools export them: PEM (RFC 7468 §5), DER, and PKCS #7, which is CMS signed data without signatures
 * (RFC 5652 §5.1), in PEM or DER.
 */
import { decodeBase64, encodeBase64 } from "../bytes.ts";
import { decodeLossyText } from "../text/saved-text.ts";
import { DerReader, malformedCertificate, tag } from "./der.ts";
import { normalizePem } from "./normalize-pem.ts";
import { parsePemCertificates } from "./pem.ts";

const signedDataOid = "1.2.840.113549.1.7.2";

/**
 * The certificates in the file, as DER. PEM order is preserved; in PKCS #7 they are a set, so they have no order.
 * @throws MALFORMED_CERTIFICATE
 */
export function parseCertificateFile(bytes: Uint8Array): Uint8Array[] {
  const [first, second = 0] = bytes;
  // These two bytes mean DER: a text file is unlikely to begin with "0" and a non-ASCII byte.
  if (first === tag.sequence && second >= 0x80) return parseDer(bytes);
  const text = normalizePem(decodeLossyText(bytes).replace(/\r\n?/g, "\n"));
  const block = /-----BEGIN (PKCS7|CMS)-----([^-]*)-----END \1-----/.exec(text)?.[2];
  if (block !== undefined) return parseDer(decodeBase64(block.replace(/\s/g, ""), "MALFORMED_CERTIFICATE"));
  return parsePemCertificates(text);
}

/** Encodes DER certificates as PEM. */
export function encodePemCertificates(certificates: readonly Uint8Array[]): string {
  return certificates
    .map((der) => {
      const lines = encodeBase64(der).match(/.{1,64}/g) ?? [];
      return `-----BEGIN CERTIFICATE-----\n${lines.join("\n")}\n-----END CERTIFICATE-----\n`;
    })
    .join("");
}

function parseDer(bytes: Uint8Array): Uint8Array[] {
  const outer = new DerReader(bytes);
  const reader = outer.inside();
  outer.end();
  if (reader.peek() !== tag.oid) return [bytes]; // a certificate begins with a sequence
  if (reader.oid() !== signedDataOid) throw malformedCertificate("The file holds something else than certificates.");
  const content = reader.inside(0xa0).inside();
  for (const expected of [tag.integer, tag.set, tag.sequence]) content.element(expected); // version, digests, content
  const certificates: Uint8Array[] = [];
  const set = content.peek() === 0xa0 ? content.inside(0xa0) : undefined;
  while (set !== undefined && !set.atEnd) certificates.push(set.element(tag.sequence).whole);
  if (certificates.length === 0) throw malformedCertificate("There is no certificate in the file.");
  return certificates;
}
