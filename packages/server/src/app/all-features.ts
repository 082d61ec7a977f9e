/** The routes and collections of every feature. `start-features.ts` starts the features themselves. */

import type { DeviceRouteContext } from "@attestry/evidence/internal/devices";
import type { DisclosureRouteContext } from "@attestry/evidence/internal/disclosure";
import { evidenceFeature } from "@attestry/evidence/internal/feature";
import type { Feature } from "@attestry/notary/internal/feature";
import type { RegisterRouteContext } from "@attestry/registers/internal/routes";
import { registersFeature, type WalletRouteContext } from "@attestry/registers/internal/start";
import type { VaultRouteContext } from "@attestry/vault/internal/routes";
import { vaultFeature } from "@attestry/vault/internal/start";
import { apiClientsFeature } from "../features/api-clients/api-clients-feature.ts";
import type { ApiClientRouteContext } from "../features/api-clients/routes/api-client-route-context.ts";
import { exportFeature } from "../features/export/export-routes.ts";
import { pairingFeature } from "../features/pairing/pairing-feature.ts";
import type { PairingRouteContext } from "../features/pairing/pairing-routes.ts";
import { staffFeature } from "../features/staff/staff-feature.ts";

/** The combined context of the features' routes. */
export interface FeatureRouteContext
  extends VaultRouteContext,
    DeviceRouteContext,
    DisclosureRouteContext,
    RegisterRouteContext,
    WalletRouteContext,
    PairingRouteContext,
    ApiClientRouteContext {}

/** The audit and the repair take the features' collections in this order. The routes' headings follow it too. */
export function listFeaturesWith<Extension>(
  extensions: readonly Extension[],
): readonly (Feature<FeatureRouteContext> | Extension)[] {
  return [
    apiClientsFeature,
    staffFeature,
    vaultFeature,
    registersFeature,
    evidenceFeature,
    pairingFeature,
    ...extensions,
    exportFeature,
  ];
}
