/** The routes and the stored state for offices that vouch for each other. */
import type { Feature } from "@attestry/notary/internal/feature";
import { pairingRows, witnessedLogRows } from "./pairing-collections.ts";
import { type PairingRouteContext, pairingRoutes, partnerRoutes } from "./pairing-routes.ts";

export const pairingFeature: Feature<PairingRouteContext> = {
  routes: { partners: [pairingRoutes, partnerRoutes] },
  collections: [pairingRows, witnessedLogRows],
};
