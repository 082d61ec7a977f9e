/** A notary that shares its database answers only when it knows what the other notaries have acknowledged. */
import type { FastifyInstance } from "fastify";
import type { Notary } from "../notary.ts";

declare module "fastify" {
  interface FastifyContextConfig {
    /** The route tells of this process alone, and must not wait for the database's newest entries. */
    skipsCatchUp?: boolean;
  }
}

/** Register it after the rate limit, and before every hook that reads the notary's state. */
export function addCatchUpHook(app: FastifyInstance, { catchUp }: Pick<Notary, "catchUp">): void {
  if (catchUp === undefined) return;
  app.addHook("onRequest", async ({ routeOptions }) => {
    if (routeOptions.config.skipsCatchUp !== true) await catchUp.run();
  });
}
