/** An entry's certificate for people, as a PDF. */
import { AttestryError } from "@attestry/core";
import type { FastifyInstance, FastifyRequest } from "fastify";
import {
  type CertificateQuery,
  certificateQuery,
  failures,
  type IndexParams,
  indexParams,
} from "../../http/schemas.ts";
import type { NotaryRouteContext } from "./context.ts";

export async function certificateRoutes(
  app: FastifyInstance,
  { notary, publicUrl }: NotaryRouteContext,
): Promise<void> {
  app.get<{ Params: IndexParams; Querystring: CertificateQuery }>("/v1/entries/:index/certificate.pdf", {
    schema: {
      tags: ["entries"],
      produces: ["application/pdf"],
      summary: "An entry's certificate, for printing",
      description: "Describes what the proof file shows, as a tagged PDF with a QR code to the entry's page.",
      params: indexParams,
      querystring: certificateQuery,
      response: failures,
    },
    async handler(request, reply) {
      const { index } = request.params;
      const pdf = await notary.certificate(index, {
        language: request.query.lang ?? "en",
        base: publicUrl ?? addressOf(request),
      });
      reply.type("application/pdf").header("cache-control", "no-cache");
      reply.header("content-disposition", `inline; filename="certificate-${index}.pdf"`);
      return pdf;
    },
  });
}

/** The address that the client used, when no public address is configured. @throws MALFORMED_REQUEST */
export function addressOf({ protocol, host }: FastifyRequest): string {
  const url = host.length <= 260 ? URL.parse(`${protocol}://${host}`) : null; // a host name has 253 characters at most
  if (url === null || url.username !== "" || url.pathname !== "/" || url.search !== "" || url.hash !== "")
    throw new AttestryError("MALFORMED_REQUEST", "The request's Host header is not valid.");
  return url.origin;
}
