/** Packages for courts, and disclosures. */

export { createDisclosureService, type DisclosureService } from "../disclosure/disclosure-service.ts";
export type { Disclosures } from "../disclosure/disclosures.ts";
export type { DisclosureRouteContext } from "../disclosure/routes/send-archive.ts";
