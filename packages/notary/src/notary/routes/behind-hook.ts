/** A notary that may lack entries of its log says so in the answer to every read request. */
import type { FastifyInstance, FastifyReply } from "fastify";
import type { Notary } from "../notary.ts";

declare module "fastify" {
  interface FastifyContextConfig {
    /**
     * For searches and lists. Clients take an empty result as proof of absence, so the request first waits until the
     * ledgers have been asked for their newest head.
     */
    whileBehind?: "asks-ledgers-first";
  }
}

export function addStaleDatabaseHook(app: FastifyInstance, notary: Pick<Notary, "behind" | "checkBehind">): void {
  app.addHook("onRequest", (request, reply, done) => {
    if (request.method !== "GET" && request.method !== "HEAD") return done();
    function finishHook(behindReason: string | undefined): void {
      if (behindReason !== undefined) setBehindHeader(reply, behindReason);
      done();
    }
    if (request.routeOptions.config.whileBehind === "asks-ledgers-first") notary.checkBehind().then(finishHook, done);
    else finishHook(notary.behind);
  });
}

/** Puts the reason into a response header, which can hold only printable ASCII. */
export function setBehindHeader(reply: FastifyReply, reason: string): void {
  reply.header("x-attestry-behind", reason.replace(/[^ -~]+/g, " ").slice(0, 500));
}
