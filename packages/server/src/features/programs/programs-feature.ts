/** The routes and the stored state for programs that send JSON. */
import type { Feature } from "../feature.ts";
import { programRows, webhookProgressRows, webhookRows } from "./program-collections.ts";
import { notarizeRoutes } from "./routes/notarize-routes.ts";
import type { ProgramRouteContext } from "./routes/program-route-context.ts";
import { verifyRoutes } from "./routes/verify-routes.ts";
import { webhookRoutes } from "./routes/webhook-routes.ts";

export const programsFeature: Feature<ProgramRouteContext> = {
  routes: { programs: [notarizeRoutes, verifyRoutes, webhookRoutes] },
  collections: [programRows, webhookRows, webhookProgressRows],
};
