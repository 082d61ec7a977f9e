/** A notary that may lack entries of its log says so in the answer to every read request. */
import { AttestryError } from "@attestry/core";
import type { FastifyInstance, FastifyReply } from "fastify";
import type { Notary } from "../notary.ts";

declare module "fastify" {
  interface FastifyContextConfig {
    /**
     * What a notary that may lack entries does with a read request, besides saying so in a header.
     *
     * - `asks-ledgers-first`: for searches. Clients take an empty result as proof of absence, so the request first waits
     *   until the ledgers have been asked for their newest head.
     * - `refuses-older-verifiers`: for the list of issuers. A request without a query and without credentials fails.
     */
    whileBehind?: "asks-ledgers-first" | "refuses-older-verifiers";
  }
}

export function addStaleDatabaseHook(app: FastifyInstance, notary: Pick<Notary, "behind" | "checkBehind">): void {
  app.addHook("onRequest", (request, reply, done) => {
    if (request.method !== "GET" && request.method !== "HEAD") return done();
    const { method, url, headers, routeOptions } = request;
    const { whileBehind } = routeOptions.config;
    // Older verifiers do not know the header `x-attestry-behind`, but they ask for the list of issuers, without
    // credentials. If that request fails, they report the revocations that they received and say that others were not
    // checked. So failing it is the only way to make them warn.
    const isOlderVerifier =
      whileBehind === "refuses-older-verifiers" &&
      url === routeOptions.url &&
      method === "GET" &&
      headers.authorization === undefined;
    function finishHook(behindReason: string | undefined): void {
      if (behindReason !== undefined) setBehindHeader(reply, behindReason);
      const message = `${behindReason} It cannot tell what is current. For its list of issuers add ?behind=accepted.`;
      done(behindReason !== undefined && isOlderVerifier ? new AttestryError("UNAVAILABLE_LOG", message) : undefined);
    }
    if (isOlderVerifier || whileBehind === "asks-ledgers-first") notary.checkBehind().then(finishHook, done);
    else finishHook(notary.behind);
  });
}

/** Puts the reason into a response header, which can hold only printable ASCII. */
export function setBehindHeader(reply: FastifyReply, reason: string): void {
  reply.header("x-attestry-behind", reason.replace(/[^ -~]+/g, " ").slice(0, 500));
}
