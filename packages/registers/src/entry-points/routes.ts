/** What other routes share with the registers' routes. */

export { approvalBody } from "../routes/application-schemas.ts";
export { ledgerWaitSchema } from "../routes/ledger-wait-schema.ts";
export { registerLimits } from "../routes/register-limits.ts";
export type { RegisterRouteContext } from "../routes/register-route-context.ts";
export { findKnownSender, hasKeyProof, viewerOf } from "../routes/request-viewer.ts";
export { rulesChangeSchema } from "../routes/rule-routes.ts";
export { hashSchema, nameSchema, optionalFlag, optionalText, strict, timeSchema } from "../routes/value-schemas.ts";
