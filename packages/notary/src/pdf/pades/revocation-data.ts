/** Obtains and checks the evidence that a certificate is not revoked: an OCSP answer, or a revocation list. */
import { AttestryError, encodeHex, isAttestryError, sha256 } from "@attestry/core";
import { checkRevocationList, findExtension, parsePemBlocks, parseRevocationList } from "@attestry/core/revocation";
import { type Certificate, DerReader, tag } from "@attestry/core/timestamp";
import { download } from "./download.ts";
import { type CertificateStatus, checkStatusResponse, encodeStatusRequest } from "./ocsp.ts";

export interface RevocationData extends CertificateStatus {
  /** The array of the PDF's document security store that this data belongs in. */
  readonly kind: "/CRLs" | "/OCSPs";
  readonly der: Uint8Array;
}

/** Reads a revocation list, DER or PEM. It is called again whenever newer data is wanted. */
export type CrlSource = () => Promise<Uint8Array>;

/**
 * @param crlSources are tried before the addresses in the certificate
 * @throws VERIFY_CERTIFICATE when it is revoked; UNAVAILABLE_SERVER with each source's error
 */
export type FindRevocationData = (
  certificate: Certificate,
  issuer: Certificate,
  crlSources: readonly CrlSource[],
) => Promise<RevocationData>;

const distributionPointsOid = "2.5.29.31";
/** The time until cached data is refreshed. */
const refreshAfterSeconds = 3600;
/** The time until a failed refresh is tried again. */
const retryDelaySeconds = 300;

/** While no source answers, the last data is used until it expires. @param now seconds since the epoch */
export function createRevocationCache(now: () => number): FindRevocationData {
  const cache = new Map<string, { readonly data: RevocationData; readonly refreshAt: number }>();
  const getCurrentData: FindRevocationData = async (certificate, issuer, crlSources) => {
    const key = encodeHex(sha256(certificate.der));
    const cached = cache.get(key);
    const unexpired = cached !== undefined && now() < cached.data.validUntil ? cached : undefined;
    if (unexpired !== undefined && now() < unexpired.refreshAt) return unexpired.data;
    try {
      const data = await fetchRevocationData(certificate, issuer, crlSources, now());
      cache.set(key, { data, refreshAt: now() + refreshAfterSeconds });
      return data;
    } catch (error) {
      if (unexpired === undefined) throw error;
      cache.set(key, { data: unexpired.data, refreshAt: now() + retryDelaySeconds });
      return unexpired.data;
    }
  };
  return async (certificate, issuer, crlSources) => {
    const data = await getCurrentData(certificate, issuer, crlSources);
    if (!data.isRevoked) return data;
    const { subject } = certificate;
    const message = `The certificate of ${subject} is revoked. Get a new one from its issuer.`;
    throw new AttestryError("VERIFY_CERTIFICATE", message, { data: { reason: "revoked", subject } });
  };
}

async function fetchRevocationData(
  certificate: Certificate,
  issuer: Certificate,
  crlSources: readonly CrlSource[],
  time: number,
): Promise<RevocationData> {
  const createCrlAttempt = (read: CrlSource) => async () => checkCrl(await read(), certificate, issuer, time);
  const createOcspAttempt = (url: string) => async (): Promise<RevocationData> => {
    const body = encodeStatusRequest(certificate, issuer);
    const der = await download(url, { type: "application/ocsp-request", body });
    return { kind: "/OCSPs", der, ...(await checkStatusResponse(der, certificate, issuer, time)) };
  };
  const problems = new Set<string>();
  // OCSP is tried before downloading a list: its answer is much shorter, and every signed file carries the result.
  for (const attempt of [
    ...crlSources.map(createCrlAttempt),
    ...ocspUrlsOf(certificate).map(createOcspAttempt),
    ...crlUrlsOf(certificate).map((url) => createCrlAttempt(() => download(url))),
  ]) {
    try {
      return await attempt();
    } catch (error) {
      if (!isAttestryError(error)) throw error;
      problems.add(error.message);
    }
  }
  const reasons = problems.size === 0 ? "It names no address to ask." : [...problems].join(" ");
  throw new AttestryError(
    "UNAVAILABLE_SERVER",
    `It is unknown whether the certificate of ${certificate.subject} is revoked. ${reasons} ` +
      `Try again, or give the current revocation list of ${issuer.subject} with --pdf-crl.`,
  );
}

async function checkCrl(
  file: Uint8Array,
  certificate: Certificate,
  issuer: Certificate,
  time: number,
): Promise<RevocationData> {
  const [der = file] = file[0] === tag.sequence ? [] : parsePemBlocks(Buffer.from(file).toString(), "X509 CRL");
  const list = parseRevocationList(der, (scope) => isInScope(scope, certificate));
  await checkRevocationList(list, issuer, time);
  return { kind: "/CRLs", der, isRevoked: list.revoked.has(certificate.serialNumber), validUntil: list.nextUpdate };
}

/**
 * Whether a revocation list with a limited scope covers this certificate, for every reason of revocation (RFC 5280
 * §5.2.5, §6.3.3 b 2).
 */
function isInScope(scope: Uint8Array, certificate: Certificate): boolean {
  const reader = new DerReader(scope).inside();
  const certificatePoints = Buffer.from(findExtension(certificate.raw.signed, distributionPointsOid)?.value ?? []);
  const names = reader.peek() === 0xa0 ? elementsOf(reader.inside(0xa0).inside(0xa0)) : undefined;
  // Skips the flag onlyContainsCACerts or onlyContainsUserCerts, if it fits this certificate.
  reader.optional(certificate.isCa ? 0x82 : 0x81);
  return reader.atEnd && (names?.some(({ whole }) => certificatePoints.includes(Buffer.from(whole))) ?? true);
}

// RFC 5280 §4.2.2.1
function ocspUrlsOf(certificate: Certificate): string[] {
  return extensionEntriesOf(certificate, "1.3.6.1.5.5.7.1.1").flatMap((entry) =>
    entry.oid() === "1.3.6.1.5.5.7.48.1" ? httpUrlsOf(entry) : [],
  );
}

// RFC 5280 §4.2.1.13
function crlUrlsOf(certificate: Certificate): string[] {
  return extensionEntriesOf(certificate, distributionPointsOid).flatMap((entry) => {
    const point = entry.peek() === 0xa0 ? entry.inside(0xa0) : undefined;
    return point?.peek() === 0xa0 ? httpUrlsOf(point.inside(0xa0)) : [];
  });
}

function extensionEntriesOf({ raw }: Certificate, extension: string): DerReader[] {
  const found = findExtension(raw.signed, extension);
  return found === undefined
    ? []
    : elementsOf(new DerReader(found.value).inside()).map((element) => new DerReader(element.value));
}

function httpUrlsOf(names: DerReader): string[] {
  const addresses = elementsOf(names).flatMap((name) =>
    name.tag === 0x86 ? [Buffer.from(name.value).toString()] : [],
  );
  return addresses.filter((address) => /^https?:\/\/[!-~]+$/i.test(address));
}

function elementsOf(reader: DerReader): ReturnType<DerReader["element"]>[] {
  const elements = [];
  while (!reader.atEnd) elements.push(reader.element());
  return elements;
}
