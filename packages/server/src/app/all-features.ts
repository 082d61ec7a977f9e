/** The routes and collections of every feature. `start-features.ts` starts the features themselves. */

import { apiClientsFeature } from "../features/api-clients/api-clients-feature.ts";
import type { ApiClientRouteContext } from "../features/api-clients/routes/api-client-route-context.ts";
import type { DeviceRouteContext } from "../features/evidence/devices/device-routes.ts";
import type { DisclosureRouteContext } from "../features/evidence/disclosure/routes/send-archive.ts";
import { evidenceFeature } from "../features/evidence/evidence-feature.ts";
import { exportFeature } from "../features/export/export-routes.ts";
import type { Feature } from "../features/feature.ts";
import { pairingFeature } from "../features/pairing/pairing-feature.ts";
import type { PairingRouteContext } from "../features/pairing/pairing-routes.ts";
import { registersFeature } from "../features/registers/registers-feature.ts";
import type { RegisterRouteContext } from "../features/registers/routes/register-route-context.ts";
import type { WalletRouteContext } from "../features/registers/wallets/wallet-routes.ts";
import { staffFeature } from "../features/staff/staff-feature.ts";
import type { VaultRouteContext } from "../features/vault/routes/vault-route-context.ts";
import { vaultFeature } from "../features/vault/vault-feature.ts";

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
