/** `@attestry/core/renewal`: the functions for renewing proofs. `verify()` follows renewals by itself. */
export { type CheckedRenewal, checkRenewals, checkSeal } from "./check.ts";
export * from "./renewal.ts";
export { asRenewalHash, type RenewalHash, renewalHashes } from "./rule.ts";
export * from "./tree.ts";
