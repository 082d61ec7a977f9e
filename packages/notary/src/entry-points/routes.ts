/** The HTTP routes and hooks of the log and of access control. */

export { type NoticeRouteContext, noticeRoutes } from "../access/notices/notice-routes.ts";
export type { AccessRouteContext } from "../access/routes/access-route-context.ts";
export { issuerRoutes } from "../access/routes/issuer-routes.ts";
export { beginSession, sessionRoutes } from "../access/routes/session-routes.ts";
export { signInLimits } from "../access/routes/sign-in-limits.ts";
export { tokenRoutes } from "../access/routes/token-routes.ts";
export { anchorRoutes } from "../notary/routes/anchor-routes.ts";
export { addStaleDatabaseHook, setBehindHeader } from "../notary/routes/behind-hook.ts";
export { addCatchUpHook } from "../notary/routes/catch-up-hook.ts";
export { certificateRoutes, requestOriginOf } from "../notary/routes/certificate-routes.ts";
export { entryRoutes, scrapiRoutes } from "../notary/routes/entry-routes.ts";
export { entryStateRoutes } from "../notary/routes/entry-state-routes.ts";
export { historyRoutes } from "../notary/routes/history-routes.ts";
export { judgeAsCaller } from "../notary/routes/judge-as-caller.ts";
export { logRoutes } from "../notary/routes/log-routes.ts";
export { notaryLimits } from "../notary/routes/notary-limits.ts";
export type { NotaryRouteContext } from "../notary/routes/notary-route-context.ts";
export { otherContentRoutes } from "../notary/routes/other-content-routes.ts";
export { addOutdatedHook } from "../notary/routes/outdated-hook.ts";
export { batchRoutes, statementRoutes } from "../notary/routes/registration-routes.ts";
export { searchRoutes } from "../notary/routes/search-routes.ts";
export { addResponseSigning } from "../notary/routes/signed-responses.ts";
export { statusProofRoutes } from "../notary/routes/status-proof-routes.ts";
export {
  describeStatus,
  findLostEntries,
  type StatusRouteContext,
  statusRoutes,
  toGapJson,
} from "../notary/routes/status-routes.ts";
export { gapSchema, takeoverSchema } from "../notary/routes/status-schemas.ts";
