/** `POST /tsa`: the time stamp authority over HTTP (RFC 3161 §3.4). */
import type { FastifyInstance } from "fastify";
import type { HttpContext } from "../http/http-context.ts";
import { acceptRawBodies } from "../http/raw-body.ts";
import { commonLimits } from "../http/route-limit.ts";
import type { NotaryAuthority } from "./notary-authority.ts";
import { timeStampLimits } from "./time-stamp-limits.ts";

/** Refusals are answers too: status 200, with the reason in the body. */
export async function timeStampRoutes(
  app: FastifyInstance,
  { authority, memoryBudget }: Pick<HttpContext, "memoryBudget"> & { readonly authority?: NotaryAuthority | undefined },
): Promise<void> {
  if (authority === undefined) return;
  acceptRawBodies(app, ["application/timestamp-query"], memoryBudget);
  app.post("/tsa", {
    config: { limit: timeStampLimits.stamp, whileClosed: "served" },
    schema: {
      produces: ["application/timestamp-reply"],
      summary: "Create a time stamp (RFC 3161)",
      description: "Body: TimeStampReq, DER. Answer: TimeStampResp, application/timestamp-reply.",
      consumes: ["application/timestamp-query"],
    },
    async handler({ body }, reply): Promise<Uint8Array> {
      reply.type("application/timestamp-reply").header("cache-control", "no-store");
      return authority.respond(body instanceof Uint8Array ? body : new Uint8Array());
    },
  });

  const schema = {
    produces: ["application/pem-certificate-chain"],
    summary: "The authority's certificates, PEM, its root last",
  };
  app.get(
    "/tsa/certificates",
    { config: { limit: commonLimits.general, whileClosed: "served" }, schema },
    async (_request, reply): Promise<string> => {
      reply.type("application/pem-certificate-chain");
      return authority.certificates();
    },
  );

  const revocationListSchema = {
    ...schema,
    produces: ["application/pkix-crl"],
    summary: "The revocation list of the authority's root",
  };
  app.get(
    "/tsa/crl",
    { config: { limit: commonLimits.general, whileClosed: "served" }, schema: revocationListSchema },
    async (_request, reply): Promise<Uint8Array> => {
      const der = await authority.revocationList();
      reply.type("application/pkix-crl");
      return der;
    },
  );
}
