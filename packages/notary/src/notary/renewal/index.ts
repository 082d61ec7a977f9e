/** Makes renewals (docs/operate/keys.md). */
export { renewLog } from "./renew-log.ts";
export { createRenewalKey, createSealer, nativeHash, openRenewalKey, type Sealer } from "./renewal-sealer.ts";
