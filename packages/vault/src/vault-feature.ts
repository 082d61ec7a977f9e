/** The routes of the vault. */
import type { Feature } from "@attestry/notary/internal/feature";
import { batchRoutes } from "./routes/batch-routes.ts";
import { caseRoutes } from "./routes/case-routes.ts";
import { labelRoutes } from "./routes/label-routes.ts";
import { objectRoutes } from "./routes/object-routes.ts";
import { uploadRoutes } from "./routes/upload-routes.ts";
import { vaultAdminRoutes } from "./routes/vault-admin-routes.ts";
import type { VaultRouteContext } from "./routes/vault-route-context.ts";

export const vaultFeature: Feature<VaultRouteContext> = {
  routes: { vault: [objectRoutes, uploadRoutes, batchRoutes, labelRoutes, caseRoutes, vaultAdminRoutes] },
  // The collections in `collections/` need the vault's keys, so the vault audits and repairs them itself.
  collections: [],
};
