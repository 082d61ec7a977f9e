/** The only file of the server that names its extensions. */
import { feedsExtension } from "./features/feeds/feeds-extension.ts";
import { guardExtension } from "./features/guards/guard-extension.ts";
import type { ServerExtension } from "./features/registers/server-extension.ts";

/** Their collections, routes and checks come in this order. */
export const extensions: readonly ServerExtension[] = [feedsExtension, guardExtension];
