/** The portal's extensions, in the order of their links. No other file of the portal names one. */
import { feedsPortal } from "@attestry/feeds/internal/portal";
import { guardPortal } from "@attestry/guard/internal/portal";
import type { PortalExtension } from "./portal-extension.ts";

export const extensions: readonly PortalExtension[] = [feedsPortal, guardPortal];
