/** Auditing and repairing the log. */

export { auditKeyChanges } from "../log/audit/audit-key-changes.ts";
export { type AuditSummary, auditLog } from "../log/audit/audit-log.ts";
export { auditMapRoots } from "../log/audit/audit-map-roots.ts";
export { auditPredecessors } from "../log/audit/audit-predecessors.ts";
export { createAuthorityAudit } from "../log/audit/authority-audit.ts";
export { type AuditBookmarks, runBookmarked } from "../log/audit/bookmarks.ts";
export { checkDatabaseFiles, type KnownTriggers } from "../log/audit/check-database-files.ts";
export { type AuditFinding, formatNameList } from "../log/audit/finding.ts";
export { loadNotaryEvents } from "../log/audit/load-notary-events.ts";
export { createNoteChecker } from "../log/audit/note-checker.ts";
export { checkStorage, reasonOf } from "../log/audit/scan-store.ts";
export { repairLog } from "../log/repair/repair-log.ts";
export { auditRenewals } from "../notary/renewal/audit-renewals.ts";
