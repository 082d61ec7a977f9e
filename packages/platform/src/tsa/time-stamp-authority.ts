/**
 * The built-in time stamp authority: RFC 3161, with SigningCertificateV2 of RFC 5816. It signs with P-256, which every
 * client supports; `openssl ts`, for one, refuses Ed25519.
 */
import { randomBytes } from "node:crypto";
import { AttestryError, equalBytes, isAttestryError, type Signer } from "@attestry/core";
import {
  type Certificate,
  checkAuthorityCertificate,
  derBits,
  derInteger,
  derOid,
  derSequence,
  derText,
  derTime,
  failureBits,
  infoType,
  parseCertificate,
  type TimeStampFailure,
} from "@attestry/core/timestamp";
import type { Logger } from "pino";
import {
  type AuthorityRequest,
  createRefusalError,
  failureOf,
  parseAuthorityRequest,
} from "./parse-authority-request.ts";
import { encodeSignedData } from "./signed-data.ts";

export interface TimeStampAuthority {
  /** Request and answer are in DER. Never rejects: an error is encoded as an answer. */
  respond(request: Uint8Array): Promise<Uint8Array>;
}

export interface TimeStampAuthorityOptions {
  /** The authority's ES256 key. */
  readonly signer: Signer;
  /**
   * The certificates in DER, the signer's first. They are included in the tokens of clients that request certificates.
   */
  readonly chain: readonly Uint8Array[];
  /** Object identifier of the policy in the tokens. */
  readonly policy: string;
  /** Whole seconds of Unix time, accurate to one second. */
  readonly now: () => number;
  /** Called with the cause when an answer is a system failure. */
  readonly logger: Pick<Logger, "error">;
}

/**
 * @throws MALFORMED_KEY when the signer's key is not P-256, MALFORMED_CERTIFICATE, VERIFY_KEY_MISMATCH when the
 *   certificate has another key, VERIFY_TIME_STAMP when it is not for time stamps alone, USAGE when the policy is not
 *   an object identifier
 */
export function createTimeStampAuthority(options: TimeStampAuthorityOptions): TimeStampAuthority {
  const certificate = checkOptions(options);
  return {
    async respond(der: Uint8Array): Promise<Uint8Array> {
      try {
        const token = await createToken(parseAuthorityRequest(der), certificate, options);
        return derSequence(derSequence(derInteger(0)), token);
      } catch (error) {
        const failure = failureOf(error);
        if (failure === "systemFailure") options.logger.error({ err: error }, "a time stamp could not be made");
        return encodeRefusal(
          failure,
          isAttestryError(error) && failure !== "systemFailure" ? error.message : undefined,
        );
      }
    },
  };
}

function checkOptions({ signer, chain, policy }: TimeStampAuthorityOptions): Certificate {
  if (signer.publicKey.algorithm !== "ES256")
    throw new AttestryError("MALFORMED_KEY", "A time stamp authority signs with a P-256 key.");
  const [certificate] = chain.map(parseCertificate);
  if (certificate === undefined) throw new AttestryError("MALFORMED_CERTIFICATE", "The authority has no certificate.");
  if (!equalBytes(certificate.publicKey?.bytes ?? new Uint8Array(), signer.publicKey.bytes))
    throw new AttestryError("VERIFY_KEY_MISMATCH", "The authority's certificate has another key.");
  checkAuthorityCertificate(certificate);
  derOid(policy);
  return certificate;
}

async function createToken(
  request: AuthorityRequest,
  certificate: Certificate,
  { signer, chain, policy, now }: TimeStampAuthorityOptions,
): Promise<Uint8Array> {
  if (request.policy !== undefined && request.policy !== policy)
    throw createRefusalError("unacceptedPolicy", `The only policy here is ${policy}.`);
  const time = now();
  if (!(time >= certificate.notBefore && time <= certificate.notAfter))
    throw new AttestryError("VERIFY_CERTIFICATE", "The authority's certificate has expired, or is not valid yet.");
  // §2.4.2 TSTInfo; ordering is false, so it is left out.
  const tstInfo = derSequence(
    derInteger(1),
    derOid(policy),
    request.imprint,
    derInteger(randomSerial()),
    derTime(time),
    derSequence(derInteger(1)), // accuracy: one second, since fractions are cut off
    request.nonce ?? noBytes,
  );
  return encodeSignedData(
    { type: infoType, bytes: tstInfo },
    { signer, certificate, chain: request.certReq ? chain : [] },
  );
}

// PKIStatusInfo: status 2 is rejection.
function encodeRefusal(failure: TimeStampFailure, message: string | undefined): Uint8Array {
  const bit = failureBits[failure];
  const bits = new Uint8Array((bit >> 3) + 1);
  bits[bit >> 3] = 0x80 >> (bit & 7);
  const text = message === undefined ? noBytes : derSequence(derText(message));
  return derSequence(derSequence(derInteger(2), text, derBits(bits, 7 - (bit & 7))));
}

/** A token's serial number has at most 20 bytes, and is never repeated. */
function randomSerial(): Uint8Array {
  return randomBytes(16);
}

const noBytes = new Uint8Array();
