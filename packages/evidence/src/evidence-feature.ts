/** The routes and the stored state for recording devices, redacted copies and disclosures. */
import type { Feature } from "@attestry/notary/internal/feature";
import { type DeviceRouteContext, deviceRoutes } from "./devices/device-routes.ts";
import { disclosureRows, packageRows } from "./disclosure/disclosure-collections.ts";
import { recipientRoutes } from "./disclosure/routes/recipient-routes.ts";
import type { DisclosureRouteContext } from "./disclosure/routes/send-archive.ts";
import { senderRoutes } from "./disclosure/routes/sender-routes.ts";
import { redactionRoutes } from "./redaction/redaction-routes.ts";
import { type RedactionRouteContext, workingCopyRoutes } from "./redaction/working-copy-routes.ts";

export const evidenceFeature: Feature<DeviceRouteContext & RedactionRouteContext & DisclosureRouteContext> = {
  routes: {
    devices: [deviceRoutes],
    vault: [workingCopyRoutes, redactionRoutes],
    disclosure: [senderRoutes, recipientRoutes],
  },
  collections: [disclosureRows, packageRows],
};
