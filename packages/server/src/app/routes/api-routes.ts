/** Puts the routes of the HTTP API together: those of the features, and those that every notary has. */

import type { FastifyInstance } from "fastify";
import { noticeRoutes } from "../../access/notices/notice-routes.ts";
import { issuerRoutes } from "../../access/routes/issuer-routes.ts";
import { sessionRoutes } from "../../access/routes/session-routes.ts";
import { tokenRoutes } from "../../access/routes/token-routes.ts";
import type { RoutesByHeading } from "../../features/feature.ts";
import { anchorRoutes } from "../../notary/routes/anchor-routes.ts";
import { certificateRoutes } from "../../notary/routes/certificate-routes.ts";
import { entryRoutes, scrapiRoutes } from "../../notary/routes/entry-routes.ts";
import { entryStateRoutes } from "../../notary/routes/entry-state-routes.ts";
import { historyRoutes } from "../../notary/routes/history-routes.ts";
import { logRoutes } from "../../notary/routes/log-routes.ts";
import { otherContentRoutes } from "../../notary/routes/other-content-routes.ts";
import { batchRoutes, statementRoutes } from "../../notary/routes/registration-routes.ts";
import { searchRoutes } from "../../notary/routes/search-routes.ts";
import { statusProofRoutes } from "../../notary/routes/status-proof-routes.ts";
import { statusRoutes } from "../../notary/routes/status-routes.ts";
import { timeStampRoutes } from "../../platform/tsa/time-stamp-routes.ts";
import { listFeaturesWith } from "../all-features.ts";
import { auditRoutes } from "./audit-routes.ts";
import { backupRoutes } from "./backup-routes.ts";
import { checklistRoutes } from "./checklist-routes.ts";
import { introductionRoutes } from "./introduction-routes.ts";
import { lastNumberRoutes } from "./last-number-routes.ts";
import { networkRoutes } from "./network-routes.ts";
import { withTag } from "./openapi.ts";
import { restoreRoutes } from "./restore-routes.ts";
import type { RouteContext } from "./route-context.ts";
import { trustRoutes } from "./trust-routes.ts";

/** The routes of the layers below the features, and of the work across all features. */
const baseRoutes: RoutesByHeading<RouteContext> = {
  registration: [batchRoutes],
  SCRAPI: [statementRoutes, scrapiRoutes],
  entries: [entryRoutes, searchRoutes, entryStateRoutes, otherContentRoutes, statusProofRoutes, certificateRoutes],
  issuers: [issuerRoutes],
  access: [tokenRoutes, sessionRoutes],
  registers: [introductionRoutes],
  audit: [auditRoutes],
  status: [
    checklistRoutes,
    trustRoutes,
    backupRoutes,
    restoreRoutes,
    lastNumberRoutes,
    noticeRoutes,
    statusRoutes,
    historyRoutes,
  ],
  log: [logRoutes],
  anchors: [anchorRoutes],
  network: [networkRoutes],
  "time stamps": [timeStampRoutes],
};

/** The OpenAPI document and `/docs` begin with these headings. The other headings follow as they are declared. */
const firstHeadings = [
  "programs",
  "registration",
  "SCRAPI",
  "entries",
  "issuers",
  "access",
  "devices",
  "guards",
  "staff",
  "vault",
  "disclosure",
];

export async function addApiRoutes(app: FastifyInstance, context: RouteContext): Promise<void> {
  const features = listFeaturesWith(context.extensions ?? []);
  const tables: RoutesByHeading<RouteContext>[] = [...features.map(({ routes }) => routes), baseRoutes];
  const headings = new Set([...firstHeadings, ...tables.flatMap((table) => Object.keys(table))]);
  for (const heading of headings)
    for (const routes of tables.flatMap((table) => table[heading] ?? []))
      await app.register(withTag(heading, routes), context);
}
