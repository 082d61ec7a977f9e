/** `@attestry/core/renewal`: the functions for renewing proofs. `verify()` follows renewals by itself. */
export { checkRenewals, checkSeal } from "./check-renewals.ts";
export * from "./renewal.ts";
export { asRenewalHash, type RenewalHash, renewalHashes } from "./renewal-rule.ts";
export * from "./renewal-tree.ts";
