/** What a feature gives to the server as one value. `app/all-features.ts` lists these values. */
import type { FastifyInstance } from "fastify";
import type { AccessSources } from "../access/collections/recorded-actions.ts";
import type { Collection } from "../log/state/collection.ts";

/** Adds routes to a scope of their own. */
export type RoutePlugin<Context> = (scope: FastifyInstance, context: Context) => Promise<void>;

/** Routes under their headings in the OpenAPI document. */
export type RoutesByHeading<Context> = Readonly<Record<string, readonly RoutePlugin<Context>[]>>;

export interface Feature<Context> {
  readonly routes: RoutesByHeading<Context>;
  /** The stored state that the audit compares with the log. A collection comes after those that it follows from. */
  readonly collections: readonly Collection<object, AccessSources>[];
}
