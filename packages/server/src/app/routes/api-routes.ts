/** Puts the routes of the HTTP API together: those of the features, and those that every notary has. */

import type { RoutesByHeading } from "@attestry/notary/internal/feature";
import {
  anchorRoutes,
  batchRoutes,
  certificateRoutes,
  entryRoutes,
  entryStateRoutes,
  historyRoutes,
  issuerRoutes,
  logRoutes,
  noticeRoutes,
  otherContentRoutes,
  scrapiRoutes,
  searchRoutes,
  sessionRoutes,
  statementRoutes,
  statusProofRoutes,
  statusRoutes,
  tokenRoutes,
} from "@attestry/notary/internal/routes";
import { timeStampRoutes } from "@attestry/platform/internal/tsa";
import type { FastifyInstance } from "fastify";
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
