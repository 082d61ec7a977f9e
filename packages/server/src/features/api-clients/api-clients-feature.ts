/** The routes and the stored state for programs that send JSON. */
import type { Feature } from "@attestry/notary/internal/feature";
import { apiClientRows, webhookProgressRows, webhookRows } from "./api-client-collections.ts";
import { fileRoutes } from "./routes/file-routes.ts";
import { notarizeRoutes } from "./routes/notarize-routes.ts";
import { type StoreRouteContext, storeRoutes } from "./routes/store-routes.ts";
import { verifyRoutes } from "./routes/verify-routes.ts";
import { webhookRoutes } from "./routes/webhook-routes.ts";

export const apiClientsFeature: Feature<StoreRouteContext> = {
  routes: { programs: [notarizeRoutes, fileRoutes, storeRoutes, verifyRoutes, webhookRoutes] },
  collections: [apiClientRows, webhookRows, webhookProgressRows],
};
