/** The codes of an audit, and their words. */
export { toBoundedText } from "../../text/audit/bounded-text.ts";
export type { AuditField } from "../../text/audit/codes.ts";
export { createAuditLimit } from "../../text/audit/limits.ts";
export { type DescribedValue, describeFinding, describeLimits, listRegistersOf } from "./describe-finding.ts";
