/** `@attestry/core/timestamp`: RFC 3161 time stamps. Loaded on demand, since it needs X.509. */
export { type Certificate, parseCertificate } from "../x509/certificate.ts";
export { checkDer, DerReader, tag } from "../x509/der.ts";
export {
  compareElements,
  derBits,
  derCertificateTime,
  derContext,
  derElement,
  derInteger,
  derNull,
  derOctets,
  derOid,
  derSequence,
  derSet,
  derText,
  derTime,
} from "../x509/der-writer.ts";
export { checkAuthorityCertificate } from "./authority-certificate.ts";
export { checkTimeStamp, type TimeStamp } from "./check-time-stamp.ts";
export { type DigestName, digestOf, encodeDigestAlgorithm, type Imprint } from "./digest-algorithms.ts";
export { parseImprint } from "./time-stamp-info.ts";
export { encodeImprint, encodeTimeStampRequest } from "./time-stamp-request.ts";
export { failureBits, parseTimeStampResponse, type TimeStampFailure } from "./time-stamp-response.ts";
export { infoType, parseTimeStampToken } from "./time-stamp-token.ts";
