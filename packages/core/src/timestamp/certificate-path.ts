/**
 * Whether an authority's certificate leads to a trusted root at the time of the stamp (RFC 5280 §6, without revocation
 * and policies). The certificates of a token are unordered and may allow several paths, so the path is searched
 * for.
 */
import { equalBytes } from "../bytes.ts";
import type { Certificate } from "../x509/certificate.ts";
import { chooseFault, findFault, type RefusedIssuer } from "../x509/issuer-faults.ts";
import { checkNameConstraints } from "../x509/name-constraints.ts";
import {
  certificateError,
  checkCanIssue,
  checkSigned,
  checkUsable,
  matchesIssuerName,
  maxPathLength,
} from "../x509/path-checks.ts";
import { timeStampError, withCertificateErrors } from "./time-stamp-errors.ts";

/** How many signatures on certificates may still be checked for a token. */
export interface SignatureBudget {
  remaining: number;
}

/**
 * The limit on signature checks per token. A normal token needs two or three, and the longest path seven. Without a
 * limit, an attacker could add many certificates that all seem to have issued each other.
 */
export const maxSignatureChecks = 8;

export interface CertificatePathOptions {
  readonly certificate: Certificate;
  /** Possible intermediate certificates. */
  readonly intermediates: readonly Certificate[];
  readonly roots: readonly Certificate[];
  /** Seconds since the epoch. */
  readonly validAt: number;
  readonly budget: SignatureBudget;
}

/** The certificates from the given one to a root, both included. @throws VERIFY_TIME_STAMP with a `ChainFault`, too_many_certificates */
export async function findCertificatePath(options: CertificatePathOptions): Promise<readonly Certificate[]> {
  return withCertificateErrors(async () => {
    checkUsable(options.certificate, options.validAt);
    // Each certificate is followed once, so a crafted set cannot take exponential time.
    const result = await extendPath([options.certificate], options, new Set());
    if ("path" in result) return result.path;
    throw (
      (await chooseFault(result.last, result.refusedIssuers)) ??
      certificateError("untrusted_root", result.last, "It does not lead to a trusted root.")
    );
  });
}

/** A path to a root, or the certificate at which the search ended. */
type SearchResult =
  | { readonly path: readonly Certificate[] }
  | { readonly last: Certificate; readonly refusedIssuers: readonly RefusedIssuer[] };

async function extendPath(
  path: readonly Certificate[],
  options: CertificatePathOptions,
  usedIssuers: Set<Certificate>,
): Promise<SearchResult> {
  const last = path.at(-1) ?? options.certificate;
  if (isAmong(last, options.roots)) return { path };
  const refusedIssuers: RefusedIssuer[] = [];
  let failureAbove: SearchResult | undefined;
  for (const issuer of [...options.roots, ...options.intermediates]) {
    if (usedIssuers.has(issuer) || !matchesIssuerName(issuer, last)) continue;
    const fault = await findFault(() => checkIssuer(issuer, path, options));
    if (fault !== undefined) {
      if (options.budget.remaining < 0) throw fault;
      // After any other fault it is tried again further up: a root's old key signs its new one, under the same name.
      if (fault.data["reason"] === "path_length") usedIssuers.add(issuer);
      refusedIssuers.push({ issuer, fault });
      continue;
    }
    usedIssuers.add(issuer);
    const result = await extendPath([...path, issuer], options, usedIssuers);
    if ("path" in result) return result;
    failureAbove ??= result;
  }
  return failureAbove ?? { last, refusedIssuers };
}

async function checkIssuer(
  issuer: Certificate,
  path: readonly Certificate[],
  { certificate, validAt, budget }: CertificatePathOptions,
): Promise<void> {
  checkUsable(issuer, validAt);
  checkCanIssue(issuer, path.slice(1));
  checkNameConstraints(issuer, path);
  if (path.length >= maxPathLength)
    throw certificateError("path_length", issuer, `There are ${path.length} certificates below it.`);
  spendBudget(budget);
  await checkSigned(path.at(-1) ?? certificate, issuer);
}

/**
 * Checks that every certificate outside the path was signed by a certificate in the token or by a root. The path does
 * not need those certificates, but any change to a stored token should be detected. Only a path through a
 * cross-certificate may end at an unknown issuer, since it is meant for verifiers with another root.
 * @throws VERIFY_TIME_STAMP stray_certificate, too_many_certificates
 */
export async function checkNoUnrelatedCertificates(
  path: readonly Certificate[],
  certificates: readonly Certificate[],
  { roots, budget }: CertificatePathOptions,
): Promise<void> {
  const issuers = [...certificates, ...roots];
  const others = certificates.filter((candidate) => !isAmong(candidate, [...path, ...roots]));
  const onOtherPaths = new Set(others.filter((other) => path.some((own) => isCrossCertificateOf(own, other))));
  // The loop also visits the certificates that it adds, and so reaches the end of each path.
  for (const certificate of onOtherPaths)
    for (const issuer of others) if (matchesIssuerName(issuer, certificate)) onOtherPaths.add(issuer);
  for (const certificate of others) {
    if (onOtherPaths.has(certificate) && !issuers.some((issuer) => matchesIssuerName(issuer, certificate))) continue;
    if (await isSignedByAny(certificate, issuers, budget)) continue;
    throw timeStampError(
      "stray_certificate",
      "The token has a certificate that none of the others issued.",
      certificate.subject,
    );
  }
}

/** Whether `other` certifies the same name and key anew (RFC 5280 §3.2). With the same signature it is a damaged copy. */
function isCrossCertificateOf(own: Certificate, other: Certificate): boolean {
  return (
    equalBytes(own.raw.subject, other.raw.subject) &&
    equalBytes(own.subjectKey.spki, other.subjectKey.spki) &&
    !equalBytes(own.raw.signature, other.raw.signature)
  );
}

async function isSignedByAny(
  certificate: Certificate,
  issuers: readonly Certificate[],
  budget: SignatureBudget,
): Promise<boolean> {
  for (const issuer of issuers.filter((candidate) => matchesIssuerName(candidate, certificate))) {
    spendBudget(budget);
    const problem = await checkSigned(certificate, issuer).catch((error: unknown) => error);
    if (problem === undefined) return true;
  }
  return false;
}

function spendBudget(budget: SignatureBudget): void {
  if (--budget.remaining < 0)
    throw timeStampError("too_many_certificates", "Too many of its certificates would have to be checked.");
}

function isAmong(certificate: Certificate, certificates: readonly Certificate[]): boolean {
  return certificates.some((candidate) => equalBytes(candidate.der, certificate.der));
}
