/** `@attestry/core/revocation`: what it takes to check revocation lists and the answers of OCSP responders. */
export { parseTime } from "./certificate.ts";
export { findExtension } from "./extensions.ts";
export { parsePemBlocks } from "./pem.ts";
export { checkRevocationList, isCurrent, parseRevocationList } from "./revocation-list.ts";
export { checkSigned, checkUsable } from "./rules.ts";
export { isSignedWith, parseSignatureScheme } from "./signature.ts";
