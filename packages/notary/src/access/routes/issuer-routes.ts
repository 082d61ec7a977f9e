/** Enrollment: everybody may read the list of issuers, administrators change it. */
import { AttestryError, decodeBase64Url, parseCoseKey, parsePemCertificates } from "@attestry/core";
import type { EnrolledIssuer as IssuerJson } from "@attestry/core/client";
import { commonLimits } from "@attestry/platform/internal/http";
import { parseIsoTime, toIsoTime } from "@attestry/platform/internal/system";
import type { FastifyInstance } from "fastify";
import type { Issuers } from "../../log/issuers/issuers.ts";
import { principalOf } from "../access-hook.ts";
import type { Enrollment, ListedIssuer } from "../enrollment.ts";
import type { AccessRouteContext } from "./access-route-context.ts";
import { issuerBody, issuerList, issuerParams, issuerSchema, revokeIssuerBody } from "./issuer-schemas.ts";

export async function issuerRoutes(app: FastifyInstance, { notary, access }: AccessRouteContext): Promise<void> {
  const { issuers } = notary;
  const toJson = (issuer: ListedIssuer): IssuerJson => toIssuerJson(issuer, access?.notaryIssuer.name);
  const enrollment = access?.enrollment ?? createUnloggedEnrollment(issuers);
  app.get("/v1/issuers", {
    config: { limit: commonLimits.general, whileClosed: "served", whileBehind: "asks-ledgers-first" },
    schema: {
      summary: "List enrolled issuers, including revoked ones",
      response: { 200: issuerList },
    },
    handler: async () => ({ issuers: (await enrollment.list()).map(toJson) }),
  });

  app.post("/v1/issuers", {
    bodyLimit: 64 * 1024,
    config: { permission: "issuer:manage" },
    schema: {
      summary: "Enroll an issuer",
      body: issuerBody,
      response: { 200: issuerSchema },
    },
    async handler(request) {
      const { body } = request;
      const actor = principalOf(request);
      if ("key" in body)
        return toJson(
          await enrollment.addKey(actor, parseCoseKey(decodeBase64Url(body.key)), body.issuer, body.holder),
        );
      return toJson(await enrollment.addRoot(actor, await parseRootCertificate(body.certificateRoot), body.issuer));
    },
  });

  app.post("/v1/issuers/:id/revoke", {
    bodyLimit: 64 * 1024,
    config: { permission: "issuer:manage" },
    schema: {
      summary: "Revoke an issuer's enrollment",
      description: "It can no longer register. What it registered before that time remains valid.",
      params: issuerParams,
      body: revokeIssuerBody,
      response: { 200: issuerSchema },
    },
    async handler(request) {
      const { id } = request.params;
      const { reason, since } = request.body;
      const sinceSeconds = since === undefined ? undefined : parsePastTime(since);
      const existing = issuers.find(id);
      if (existing !== undefined && existing.issuer === access?.notaryIssuer.name) {
        throw new AttestryError(
          "POLICY_FORBIDDEN",
          "This is the notary's own key, which it needs for its own records.",
        );
      }
      return toJson(await enrollment.revoke(principalOf(request), id, reason, sinceSeconds));
    },
  });
}

/**
 * Enrolls and revokes without recording an action. For a notary without access control, which has no key to sign one.
 */
function createUnloggedEnrollment(issuers: Issuers): Enrollment {
  return {
    addKey: (_actor, key, issuer) => issuers.addKey(key, issuer),
    addRoot: (_actor, root, issuer) => issuers.addRoot(root, issuer),
    revoke: (_actor, id, reason, since) => issuers.revoke(id, reason, since),
    list: async () => issuers.list(),
  };
}

/** Parses a time that is not in the future, into whole seconds of Unix time. @throws MALFORMED_REQUEST */
function parsePastTime(text: string): number {
  const time = Math.floor(parseIsoTime(text) / 1000);
  if (time >= 0 && time <= Date.now() / 1000) return time;
  throw new AttestryError(
    "MALFORMED_REQUEST",
    `"since" must be a past time such as 2026-11-22T10:00:00Z, not "${text}".`,
  );
}

/** One root certificate, DER. @throws MALFORMED_REQUEST, MALFORMED_CERTIFICATE */
async function parseRootCertificate(pem: string): Promise<Uint8Array> {
  const [root, ...extraCertificates] = parsePemCertificates(pem);
  if (root === undefined || extraCertificates.length > 0)
    throw new AttestryError("MALFORMED_REQUEST", "Enroll one certificate at a time.");
  const { parseCertificate } = await import("@attestry/core/x509");
  parseCertificate(root);
  return root;
}

function toIssuerJson(
  { id, issuer, kind, addedAt, revoked }: ListedIssuer,
  notaryIssuerName: string | undefined,
): IssuerJson {
  return {
    id,
    kind,
    thumbprint: id,
    enrolledAt: toIsoTime(addedAt),
    ...(issuer === undefined ? {} : { issuer }),
    ...(notaryIssuerName !== undefined && issuer === notaryIssuerName ? { isNotary: true } : {}),
    ...(revoked === undefined ? {} : { revokedAt: toIsoTime(revoked.at), reason: revoked.reason }),
  };
}
