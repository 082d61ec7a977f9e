/** The routes and the stored state for programs that send JSON. */
import type { Feature } from "../feature.ts";
import { apiClientRows, webhookProgressRows, webhookRows } from "./api-client-collections.ts";
import type { ApiClientRouteContext } from "./routes/api-client-route-context.ts";
import { notarizeRoutes } from "./routes/notarize-routes.ts";
import { verifyRoutes } from "./routes/verify-routes.ts";
import { webhookRoutes } from "./routes/webhook-routes.ts";

export const apiClientsFeature: Feature<ApiClientRouteContext> = {
  routes: { programs: [notarizeRoutes, verifyRoutes, webhookRoutes] },
  collections: [apiClientRows, webhookRows, webhookProgressRows],
};
