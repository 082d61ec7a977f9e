/** Asking a time stamp authority, and acting as one. */

export { reissueRoot, signContent, toCertificateParty } from "../tsa/authority-certificates.ts";
export {
  createNotaryAuthority,
  encodePemChain,
  loadAuthorityRoot,
  type NotaryAuthority,
  type NotaryAuthorityOptions,
} from "../tsa/notary-authority.ts";
export { createRequestPace } from "../tsa/request-pace.ts";
export { requestTimeStamp } from "../tsa/request-time-stamp.ts";
export { encodeAttribute, encodeSignedData, hashAlgorithmOf, serialOf } from "../tsa/signed-data.ts";
export { createTimeStampLedger } from "../tsa/time-stamp-ledger.ts";
export { timeStampRoutes } from "../tsa/time-stamp-routes.ts";
