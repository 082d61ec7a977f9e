/** The review and the confirmation after a restore, for administrators (docs/restore.md). */
import type { RestoreReview } from "@attestry/core/client";
import { fallbackIf, hasCode } from "@attestry/core/internal/fallback";
import type { FastifyInstance } from "fastify";
import { type TSchema, Type } from "typebox";
import type { AccessControl } from "../../access/access-control.ts";
import { principalOf } from "../../access/access-hook.ts";
import type { DisclosureService } from "../../features/evidence/disclosure/disclosure-service.ts";
import { type ConfirmationScope, earliestBackupTime } from "../../notary/closure/pending-restores.ts";
import { forbidCaching } from "../../platform/http/no-store.ts";
import { defineResource } from "../../platform/http/resource.ts";
import { toIsoTime } from "../../platform/system/iso-time.ts";
import type { RouteContext } from "./route-context.ts";

const config = { permission: "access:manage" } as const;

const grantSchema: TSchema = defineResource(
  "RestoredGrant",
  "Somebody or something that a confirmation lets in again",
  {
    kind: Type.Enum(["person", "token", "issuer", "link"], {
      description: "A person may be only invited. Tokens include certificates and devices. A link is a disclosure's.",
    }),
    id: Type.String(),
    name: Type.String({ description: "For a link, its recipient" }),
    roles: Type.Array(Type.String()),
    since: Type.String({ description: "ISO 8601" }),
  },
);

const reviewSchema: TSchema = defineResource("RestoreReview", "What an administrator must confirm after a restore", {
  closed: Type.Optional(Type.Enum(["behind", "restored", "acts-to-repeat"], { description: "As in the status" })),
  backupTime: Type.Optional(Type.String({ description: "What was done after this time must be repeated" })),
  grants: Type.Array(grantSchema, { description: "Empty unless `closed` is restored" }),
  erasedFiles: Type.Array(Type.Object({ id: Type.String(), subject: Type.Optional(Type.String()) }), {
    description: "Stored files that are known to have been erased since",
  }),
  erasedValues: Type.Array(Type.Object({ register: Type.String(), record: Type.String() }), {
    description: "Records in which something is known to have been erased or shielded since",
  }),
});

const confirmationBody = Type.Object(
  {
    scope: Type.Enum(["access", "all"], {
      description: "access: the grants work again. all: the registers are also opened to the public.",
    }),
  },
  { additionalProperties: false },
);

export async function restoreRoutes(app: FastifyInstance, context: RouteContext): Promise<void> {
  const { notary, access, disclosing, registers } = context;
  if (access === undefined) return;
  forbidCaching(app);
  const { restores } = notary.closure;

  const describeReview = async (): Promise<RestoreReview> => {
    const closed = (await notary.closure.check())?.reason;
    const backupTime = earliestBackupTime(restores);
    const erased = restores.list().flatMap((restore) => restore.erased);
    return {
      ...(closed !== undefined && { closed }),
      ...(backupTime !== undefined && { backupTime }),
      // Once other administrators can sign in, they must not learn who gets evidence.
      grants: closed === "restored" ? await listGrants(access, disclosing) : [],
      erasedFiles: erased
        .filter((erasure) => "object" in erasure)
        .map(({ object, subject }) => ({ id: object, ...(subject !== undefined && { subject }) })),
      erasedValues: erased.filter((erasure) => "record" in erasure),
    };
  };

  app.get("/v1/restore", {
    config,
    schema: { summary: "What must be confirmed after a restore", response: { 200: reviewSchema } },
    handler: describeReview,
  });

  app.post<{ Body: { readonly scope: ConfirmationScope } }>("/v1/restore/confirmation", {
    config,
    schema: {
      summary: "Reopen a restored notary",
      description: "The first confirmation needs admin.token, or a session from its link. Safe to repeat.",
      body: confirmationBody,
      response: { 200: reviewSchema },
    },
    async handler(request) {
      const closure = await notary.closure.check();
      if (closure?.reason === "behind") throw closure.error;
      const scope = registers?.allRules().size === 0 ? "all" : request.body.scope;
      await registers?.numberGaps.skipLostNumbers(principalOf(request));
      const statedFacts = restores.prepareConfirmation(scope);
      const facts = { scope, backupTime: earliestBackupTime(restores) ?? null };
      if (statedFacts.length > 0)
        await access.actions
          .perform(principalOf(request), { action: "restore-confirmed", facts, statedFacts })
          .catch(fallbackIf(hasCode("CONFLICT_EXISTS"), undefined)); // another request came first
      return describeReview();
    },
  });
}

async function listGrants(
  { people, credentials, enrollment, notaryIssuer }: AccessControl,
  disclosing: DisclosureService | undefined,
): Promise<RestoreReview["grants"]> {
  const toGrant = (
    kind: RestoreReview["grants"][number]["kind"],
    { id, name, roles = [], addedAt }: { id: string; name: string; roles?: readonly string[]; addedAt: number },
  ) => ({ kind, id, name, roles, since: toIsoTime(addedAt) });
  const staff = (await people.list()).filter(({ leftAt }) => leftAt === undefined);
  const tokens = (await credentials.list()).filter(({ revokedAt }) => revokedAt === undefined);
  const issuers = (await enrollment.list()).filter(
    ({ revoked, issuer }) => revoked === undefined && issuer !== notaryIssuer.name,
  );
  const links = (await disclosing?.disclosures.listActive()) ?? [];
  return [
    ...staff.map((person) => toGrant("person", person)),
    ...tokens.map((token) => toGrant("token", token)),
    ...issuers.map(({ id, issuer, addedAt }) => toGrant("issuer", { id, name: issuer ?? id, addedAt })),
    ...links.map(({ id, recipient, made_at }) => toGrant("link", { id, name: recipient, addedAt: made_at })),
  ];
}
