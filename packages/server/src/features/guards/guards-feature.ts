/** The routes for database guards. */
import type { Feature } from "../feature.ts";
import { type GuardRouteContext, guardRoutes } from "./guard-routes.ts";

export const guardsFeature: Feature<GuardRouteContext> = {
  routes: { guards: [guardRoutes] },
  collections: [],
};
