/** An entry's certificate for people, as a PDF. */
import { AttestryError, parseProofFile } from "@attestry/core";
import type { EndReason } from "@attestry/core/client/judge";
import { networkOf } from "@attestry/platform/internal/http";
import { isLoopback } from "@attestry/platform/internal/system";
import type { FastifyInstance, FastifyRequest } from "fastify";
import type { CertificateOptions } from "../../pdf/certificate.ts";
import { printQueueLimits } from "../../pdf/printer.ts";
import { type CertificateIssuer, createCertificateSealer, endingByStatus } from "../certificate-sealer.ts";
import { isOriginalWithdrawn } from "../original-status.ts";
import { certificateQuerySchema, indexParamsSchema } from "./entry-schemas.ts";
import { judgeAsCaller } from "./judge-as-caller.ts";
import { notaryLimits } from "./notary-limits.ts";
import type { NotaryRouteContext } from "./notary-route-context.ts";

const queueLimitText = `Anonymous requests wait in a queue of ${printQueueLimits.maxLength} places, of which one client can take ${printQueueLimits.maxLength * printQueueLimits.maxSharePerNetwork}.`;

export async function certificateRoutes(
  app: FastifyInstance,
  {
    notary,
    publicUrl,
    access,
    statementLimiter,
  }: NotaryRouteContext & { readonly access?: { readonly notaryIssuer: CertificateIssuer } | undefined },
): Promise<void> {
  const sealCertificate = access && createCertificateSealer(notary, access.notaryIssuer);

  /**
   * Judges a register's paper, because its proof does not show what became of its record, or of the documents that the
   * paper was made from. Returns undefined for any other entry.
   */
  async function judgeRegisterPaper(index: number, request: FastifyRequest, base: string) {
    const proof = await notary.proofFile(index);
    const { subject, contentType = "", digest } = parseProofFile(proof).statement;
    if (!subject.startsWith("register:") || contentType.startsWith("application/vnd.attestry")) return undefined;
    return (await judgeAsCaller({ proof, digest, isOfEntry: true }, { app, request, notary, base })).judgment;
  }

  async function findEnding(
    index: number,
    { judgment, isOriginalWithdrawn }: Pick<CertificateOptions, "judgment" | "isOriginalWithdrawn">,
  ): Promise<EndReason | undefined> {
    if (judgment?.standing.state === "ended") return judgment.standing.reason;
    const [status = "unknown"] = await notary.statusesOf([await notary.entry(index)]);
    return endingByStatus[status] ?? (isOriginalWithdrawn ? "revoked" : undefined);
  }

  app.get("/v1/entries/:index/certificate.pdf", {
    config: { limit: notaryLimits.certificate, whileClosed: "served" },
    schema: {
      produces: ["application/pdf"],
      summary: "An entry's certificate, for printing",
      description:
        "Describes what the proof file shows, as a tagged PDF with a QR code to the entry's page. It is sealed for those who are signed in.",
      manual: { limits: [queueLimitText] },
      params: indexParamsSchema,
      querystring: certificateQuerySchema,
    },
    async handler(request, reply) {
      const { index } = request.params;
      const base = publicUrl ?? requestOriginOf(request);
      // Set for an anonymous client, but only where rate limits apply, as on a notary that others can reach.
      const anonymousNetwork =
        statementLimiter !== undefined && request.principal === undefined ? networkOf(request.ip) : undefined;
      const options = {
        language: request.query.lang ?? "en",
        base,
        judgment: await judgeRegisterPaper(index, request, base),
        isOriginalWithdrawn: await isOriginalWithdrawn(notary, index),
      };
      const pdf = await notary.certificate(index, options, anonymousNetwork);
      reply.type("application/pdf").header("cache-control", "no-cache");
      reply.header("content-disposition", `inline; filename="certificate-${index}.pdf"`);
      const isLocalAddress = isLoopback(new URL(base).hostname.replace(/^\[|\]$/g, ""));
      // The client chooses the Host header, and the notary must not sign a link to somebody else's site.
      const isOwnAddress = publicUrl !== undefined || isLocalAddress;
      // A public address shows that others can reach the notary, even if no proxy is named and no rate limits apply.
      const isTrustedClient = request.principal !== undefined || (anonymousNetwork === undefined && isLocalAddress);
      // Sealing the PDF adds an entry to the log, so it is not done for an untrusted client or for a HEAD request.
      const shouldSeal = isOwnAddress && isTrustedClient && request.method === "GET";
      if (sealCertificate === undefined || !shouldSeal) return pdf;
      return sealCertificate(pdf, index, await findEnding(index, options));
    },
  });
}

/** The address that the client used, when no public address is configured. @throws MALFORMED_REQUEST */
export function requestOriginOf({ protocol, host }: FastifyRequest): string {
  const url = host.length <= 260 ? URL.parse(`${protocol}://${host}`) : null; // a host name has 253 characters at most
  if (url === null || url.username !== "" || url.pathname !== "/" || url.search !== "" || url.hash !== "")
    throw new AttestryError("MALFORMED_REQUEST", "The request's Host header is not valid.");
  return url.origin;
}
