/** The codes of an audit, and their words. */
export { toBoundedText } from "./bounded-text.ts";
export type { AuditField } from "./codes.ts";
export { type DescribedValue, describeFinding, describeLimits } from "./describe-finding.ts";
export { createAuditLimit } from "./limits.ts";
