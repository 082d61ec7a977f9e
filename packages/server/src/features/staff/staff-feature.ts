/** The routes for the staff. The people themselves are stored by `access/`. */
import type { Feature } from "@attestry/notary/internal/feature";
import { type StaffRouteContext, staffRoutes } from "./staff-routes.ts";

export const staffFeature: Feature<StaffRouteContext> = {
  routes: { staff: [staffRoutes] },
  collections: [],
};
