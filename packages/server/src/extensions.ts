/** The only file of the server that names its extensions. */
import { feedsExtension } from "@attestry/feeds/internal/server";
import { guardExtension } from "@attestry/guard/internal/server";
import type { ServerExtension } from "@attestry/registers/internal/extension";

/** Their collections, routes and checks come in this order. */
export const extensions: readonly ServerExtension[] = [feedsExtension, guardExtension];
