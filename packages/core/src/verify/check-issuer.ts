/** Checks who signed the statement, and whether a trusted party confirms that the signing key belongs to them. */
import { encodeHex, equalBytes } from "../bytes.ts";
import { keyThumbprint, parseThumbprintUri, thumbprintUri } from "../cose/cose-key.ts";
import { keyForAlgorithm, type PublicKey, sha256 } from "../crypto/index.ts";
import { AttestryError } from "../errors.ts";
import type { ProofFile } from "../statement/proof-file.ts";
import type { Statement } from "../statement/statement.ts";
import type { Trust } from "../trust/trust-file.ts";
import { type TreeFinding, unknownFinding } from "./check-tree.ts";
import { type CheckFinding, runCheck, trustMathematics } from "./run-check.ts";
import { noCache, type VerifyCache } from "./verify-cache.ts";
import type { Check, TimeBound } from "./verify-report.ts";

export interface IssuerSignatureFinding {
  readonly issuerKeyCheck: Check;
  readonly signatureCheck: Check;
  /** The key that the signed header names, if it is attached. */
  readonly key: PublicKey | undefined;
}

/** Checks that the statement was signed by the key that it names. This does not depend on the log. */
export async function checkIssuerSignature(
  proof: ProofFile,
  cache: VerifyCache = noCache,
): Promise<IssuerSignatureFinding> {
  let key: PublicKey | undefined;
  const issuerKeyCheck = await runCheck("issuer_key", trustMathematics, async () => {
    key = await issuerKeyOf(proof);
    if (key === undefined) return unknownFinding("The issuer's key is not attached to the statement.");
    return { detail: "The attached key is the one that the signed header names.", trust: trustMathematics };
  });
  const signatureCheck = await runCheck("signature", trustMathematics, () =>
    checkStatementSignature(proof.statement, key, cache),
  );
  return { issuerKeyCheck, signatureCheck, key };
}

/** Checks that the key belongs to the issuer. `tree` and `notAfter` are the results of checking the receipts. */
export function runIssuerCheck(
  proof: ProofFile,
  trust: Trust,
  tree: TreeFinding | undefined,
  notAfter: TimeBound | undefined,
  key: PublicKey | undefined,
): Promise<Check> {
  return runCheck("issuer", "nothing", () => checkIssuer(proof, trust, tree, notAfter, key));
}

/** The key, checked against the signed header (RFC 9679 thumbprint, or RFC 9360 x5t). */
async function issuerKeyOf({ statement, evidence }: ProofFile): Promise<PublicKey | undefined> {
  const leafCertificate = evidence.chain?.[0];
  const attachedThumbprint =
    statement.key.kind === "kid"
      ? evidence.coseKey && keyThumbprint(evidence.coseKey)
      : leafCertificate && sha256(leafCertificate);
  if (attachedThumbprint === undefined) return undefined;
  if (!equalBytes(attachedThumbprint, statement.key.thumbprint)) {
    const data = { named: encodeHex(statement.key.thumbprint), found: encodeHex(attachedThumbprint) };
    throw new AttestryError(
      "VERIFY_KEY_MISMATCH",
      "The attached key or certificate is not the one that the statement names.",
      { data },
    );
  }
  if (statement.key.kind === "kid" || leafCertificate === undefined) return evidence.coseKey;
  const { parseCertificate } = await import("../x509/chain.ts");
  const { publicKey } = parseCertificate(leafCertificate);
  if (publicKey === undefined)
    throw new AttestryError("VERIFY_CERTIFICATE", "The certificate's key is of a kind that cannot sign statements.");
  return publicKey;
}

async function checkStatementSignature(
  statement: Statement,
  key: PublicKey | undefined,
  cache: VerifyCache,
): Promise<CheckFinding> {
  if (key === undefined) return unknownFinding("Without the issuer's key the signature cannot be checked.");
  const usableKey = keyForAlgorithm(key, statement.algorithm);
  if (usableKey === undefined) {
    const data = { header: statement.algorithm, key: key.algorithm };
    throw new AttestryError("VERIFY_ALGORITHM", undefined, { data });
  }
  if (!(await cache.verifyStatement(usableKey, statement.toBeSigned, statement.signature)))
    throw new AttestryError("VERIFY_SIGNATURE");
  const otherClaims = statement.issuedAt === undefined ? " and the record" : ", the record and the time";
  return {
    detail: `The issuer's ${statement.algorithm} signature covers the file's hash${otherClaims}.`,
    trust: trustMathematics,
  };
}

async function checkIssuer(
  proof: ProofFile,
  trust: Trust,
  tree: TreeFinding | undefined,
  notAfter: TimeBound | undefined,
  key: PublicKey | undefined,
): Promise<CheckFinding> {
  const { statement } = proof;
  if (key === undefined) return unknownFinding("Without the key, its owner cannot be checked.");
  checkThumbprintIssuer(statement, key);
  const listedIssuers = trust.issuers.filter((issuer) => issuer.issuer === statement.issuer);
  if (listedIssuers.length > 0) {
    const thumbprint = keyThumbprint(key);
    if (listedIssuers.some((issuer) => issuer.keys.some((listedKey) => equalBytes(listedKey, thumbprint)))) {
      const facts = { by: "key" };
      return { detail: `The trust file names this key for ${statement.issuer}.`, trust: "the trust file", facts };
    }
    const data = { issuer: statement.issuer, key: thumbprintUri(thumbprint) };
    throw new AttestryError("VERIFY_UNTRUSTED", `The trust file names other keys for ${statement.issuer}.`, { data });
  }
  if (statement.key.kind === "x5t") return checkCertified(proof, trust, tree, notAfter);
  return checkEnrolled(statement, trust, tree);
}

/** An issuer named by a key thumbprint (RFC 9679 §5.3) is that key and no other. */
function checkThumbprintIssuer(statement: Statement, key: PublicKey): void {
  const issuerThumbprint = parseThumbprintUri(statement.issuer);
  if (issuerThumbprint !== undefined && !equalBytes(issuerThumbprint, keyThumbprint(key)))
    throw new AttestryError("VERIFY_ISSUER");
}

async function checkCertified(
  { statement, evidence }: ProofFile,
  trust: Trust,
  tree: TreeFinding | undefined,
  notAfter: TimeBound | undefined,
): Promise<CheckFinding> {
  const { checkCertificateNames, checkChain } = await import("../x509/chain.ts");
  const chain = evidence.chain ?? [];
  const lastCertificate = chain.at(-1);
  if (lastCertificate === undefined) return unknownFinding("No certificate is attached.");
  if (notAfter === undefined)
    return unknownFinding("Certificates are checked as of the proven time, which is not known yet.");
  const hasTrustedRoots = trust.issuerRoots.length > 0;
  // Without trusted roots the chain must still be valid at the proven time; trust then comes from enrollment at the
  // log.
  const { leaf, root } = await checkChain({
    chain,
    roots: hasTrustedRoots ? trust.issuerRoots : [lastCertificate],
    at: notAfter.time,
  });
  checkCertificateNames(leaf, statement.issuer);
  // A self-signed certificate proves no more than its key does.
  const authority = leaf.issuer === leaf.subject ? undefined : leaf.issuer;
  if (!hasTrustedRoots) return checkEnrolled(statement, trust, tree, authority);
  return {
    detail: `${statement.issuer} is certified by ${root.subject}, as of the proven time.`,
    trust: `the trust file's root ${root.subject}`,
    facts: { by: "certificate" },
  };
}

/**
 * For an issuer that the trust file does not list. The log vouches for it, because a log accepts statements only from
 * enrolled issuers.
 * @param authority the certificate authority that certified the issuer and that the log accepts
 */
function checkEnrolled(
  statement: Statement,
  trust: Trust,
  tree: TreeFinding | undefined,
  authority?: string | undefined,
): CheckFinding {
  if (!trust.acceptEnrolled) {
    const data = { issuer: statement.issuer, key: encodeHex(statement.key.thumbprint) };
    throw new AttestryError("VERIFY_UNTRUSTED", `The trust file does not name the issuer ${statement.issuer}.`, {
      data,
    });
  }
  if (tree === undefined || !tree.isWitnessed)
    return unknownFinding("The log that would vouch for the issuer is not proven yet.");
  const facts = { by: "enrolment", ...(authority === undefined ? {} : { authority }) };
  const { issuer } = statement;
  return {
    detail:
      authority === undefined
        ? `${issuer} was enrolled at the log; no one else says whose key it is.`
        : `${issuer} is certified by ${authority}, which the log accepts.`,
    trust: `the enrollment at the log ${tree.origin}`,
    facts,
  };
}
