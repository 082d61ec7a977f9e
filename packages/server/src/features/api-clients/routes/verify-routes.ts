/** The notary's own verdict, for programs. The caller's credentials count only for the registers. */

import { AttestryError, decodeSavedProof, sha256 } from "@attestry/core";
import type { Exhibit } from "@attestry/core/client/judge";
import { contentOf, mayEmbedProof } from "@attestry/core/internal/judge";
import { headerSearchBytes } from "@attestry/core/internal/proofs";
import { describeResult, reportToJson } from "@attestry/core/internal/report";
import { judgeAsCaller, requestOriginOf } from "@attestry/notary/internal/routes";
import type { ReplyOf } from "@attestry/platform/internal/http";
import type { FastifyInstance, FastifyRequest } from "fastify";
import type { Static } from "typebox";
import type { ApiClientRouteContext } from "./api-client-route-context.ts";
import {
  acceptOnlyJson,
  parseBase64,
  parsePdf,
  pdfLimitNote,
  verdictSchema,
  verifyBody,
  verifyPdfBody,
} from "./api-client-schemas.ts";
import { verifyLimits } from "./verify-limits.ts";

type ProofBody = Pick<Static<typeof verifyBody | typeof verifyPdfBody>, "proof">;

const internalReadsNote =
  "What the notary reads for a verdict also counts toward the general rate: usually four requests.";
const commonSchema = {
  manual: { limits: [internalReadsNote] },
  description: "It is the notary's word: docs/develop/vendors.md#what-this-proves says how to check without it.",
  response: { 200: verdictSchema },
};

export async function verifyRoutes(app: FastifyInstance, { notary, publicUrl }: ApiClientRouteContext): Promise<void> {
  acceptOnlyJson(app);

  async function verifyExhibit(
    request: FastifyRequest<{ Body: ProofBody }>,
    exhibit: Exhibit,
  ): Promise<ReplyOf<typeof verdictSchema>> {
    const proofText = request.body.proof;
    const proof = proofText === undefined ? undefined : decodeSavedProof(parseBase64(proofText, "proof"));
    const viewer = credentialHeadersOf(request);
    const { judgment, connection } = await judgeAsCaller(
      { ...exhibit, proof },
      { app, request, notary, base: publicUrl ?? requestOriginOf(request), viewer },
    );
    const report = describeResult(judgment, { connection, proofSource: proof && "the request" });
    // A program reads the verdict alone, so it must not be a good one while a revocation is not ruled out.
    if (report.unanswered) throw new AttestryError("UNAVAILABLE_LOG", `${judgment.why} Ask the agency, or try later.`);
    return reportToJson(undefined, { ...report, hash: exhibit.digest });
  }

  app.post("/v1/verify", {
    config: { limit: verifyLimits.verify, whileClosed: "served" },
    schema: { ...commonSchema, operationId: "verify", summary: "The verdict on a file, by its hash", body: verifyBody },
    handler(request) {
      const { sha256: hash, hasNoProofInside } = request.body;
      return verifyExhibit(request, { digest: new Uint8Array(Buffer.from(hash, "hex")), hasNoProofInside });
    },
  });

  app.post("/v1/verify/pdf", {
    config: { limit: verifyLimits.verifyPdf, whileClosed: "served" },
    schema: {
      ...commonSchema,
      operationId: "verifyPdf",
      summary: "The verdict on a PDF, sealed or not",
      body: verifyPdfBody,
      manual: { limits: [internalReadsNote, pdfLimitNote] },
    },
    handler(request) {
      const pdf = parsePdf(request.body.pdf);
      // A mail or a ZIP archive is not looked into, so it counts as a hash alone.
      const isRead = mayEmbedProof(pdf.subarray(0, headerSearchBytes));
      return verifyExhibit(request, { digest: sha256(pdf), ...(isRead && { content: contentOf(pdf) }) });
    },
  });
}

function credentialHeadersOf({ headers }: FastifyRequest): Record<string, string> {
  const credentialHeaders = ["authorization", "x-attestry-pass"].map((name) => [name, headers[name]]);
  return Object.fromEntries(credentialHeaders.filter(([, value]) => typeof value === "string"));
}
