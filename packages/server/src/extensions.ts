/** The only file of the server that names its extensions. */
import { feedsExtension } from "./features/feeds/feeds-extension.ts";
import { guardExtension } from "./features/guards/guard-extension.ts";
import type { ServerExtension } from "./features/registers/server-extension.ts";

/** Their collections, routes and checks come in this order. */
const included = [feedsExtension, guardExtension] as const;

export const extensions: readonly ServerExtension[] = included;

type CodeOf<Extension> = Extension extends { readonly codes: infer Codes } ? keyof Codes : never;

export type ExtensionCode = CodeOf<(typeof included)[number]>;
