/** The portal's extensions, in the order of their links. No other file of the portal names one. */
import { feedsPortal } from "./feeds-portal.ts";
import { guardPortal } from "./guard-portal.ts";
import type { PortalExtension } from "./portal-extension.ts";

export const extensions: readonly PortalExtension[] = [feedsPortal, guardPortal];
