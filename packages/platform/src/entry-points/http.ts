/** What routes need: schemas, limits, bodies and error responses. Does not load Fastify. */

export {
  hashSchema,
  issuerNameSchema,
  noExtraProperties,
  oneOf,
  optionalTokenSecurity,
  problemSchema,
  textSchema,
  timeSchema,
  uintSchema,
  uncheckedSchema,
  withDefault,
} from "../http/common-schemas.ts";
export { formatByteRate, formatCount, formatRate, formatSize } from "../http/format-limits.ts";
export type { HttpContext } from "../http/http-context.ts";
export { jsonLimits } from "../http/json-limits.ts";
export { forbidCaching } from "../http/no-store.ts";
export { sendPlainPage } from "../http/plain-page.ts";
export { scrapiPathPattern, sendProblem, toProblem, toRefusal } from "../http/problem.ts";
export { createUntrustedFetch, type PostResponse, type PrivateNetworks } from "../http/public-address.ts";
export { type ByteRange, parseRange } from "../http/range.ts";
export { createRateLimiter, networkOf, type RateLimit, type RateLimiter } from "../http/rate-limit.ts";
export { acceptRawBodies, createBodyMemoryBudget, statementMediaTypes, streamBody } from "../http/raw-body.ts";
export { defineResource } from "../http/resource.ts";
export { commonLimits, KiB, type LimitTable, MiB, type RouteLimit, rate } from "../http/route-limit.ts";
export type { ReplyOf } from "../http/route-types.ts";
export { addSecurityHook, logRefusals, logSecurityEvent } from "../http/security-hook.ts";
export { grantEvents, openSecurityLog, type SecurityLog } from "../http/security-log.ts";
export { createTrafficLimiter, type TrafficLimiter } from "../http/traffic-limiter.ts";
export { encodeWebhookSecret, maxRetryDelaySeconds, postWebhook, retryDelaySecondsAfter } from "../http/webhook.ts";
