/** The staff's routes: packages for a court, and disclosures. */

import { AttestryError } from "@attestry/core";
import { fallbackIf, hasCode } from "@attestry/core/internal/fallback";
import {
  isOwner,
  normalizeCaseNumber,
  ownerKeyOf,
  type Permission,
  passkeyAddressOf,
  passkeyOriginOf,
  principalOf,
} from "@attestry/notary/internal/access";
import { createRequestKeyGuard } from "@attestry/notary/internal/access-store";
import { requestOriginOf } from "@attestry/notary/internal/routes";
import { defineResource, forbidCaching, type ReplyOf } from "@attestry/platform/internal/http";
import { columnWidths } from "@attestry/platform/internal/sql";
import { toIsoTime } from "@attestry/platform/internal/system";
import { permittedCasesOf } from "@attestry/vault/internal/routes";
import { type CaseAttribution, includesCase, isWithinCases, type VaultObject } from "@attestry/vault/internal/vault";
import type { FastifyInstance, FastifyRequest } from "fastify";
import { Type } from "typebox";
import type { Disclosure } from "../disclosure-collections.ts";
import { exportCasesOf, readDisclosureCases } from "../package/package-scope.ts";
import { disclosureLinkOf } from "../recipient-mails.ts";
import { addPreviewRoute, exhibitIdSchema, scopeFields } from "./preview-route.ts";
import { type DisclosureRouteContext, idParams, sendArchive } from "./send-archive.ts";

const strict = { additionalProperties: false } as const;
const config = { permission: "object:export", allowsCaseScope: true } as const;
const timeSchema = Type.String({ description: "ISO 8601" });
const repeatDescription = "Repeat the request until the answer has no `progress`.";

const entriesSchema = (description: string) =>
  Type.Optional(Type.Array(Type.Integer({ minimum: 0 }), { maxItems: 2000, description }));

const requestFields = {
  key: Type.String({
    minLength: 8,
    maxLength: 64,
    description: "Random. A repetition with it makes nothing anew, and another body gets 409",
  }),
  ...scopeFields,
  withhold: entriesSchema("Log entries of further custody events to withhold"),
  reveal: entriesSchema("Log entries of events to show, which the preview calls undecided"),
  purpose: Type.String({ maxLength: columnWidths.text, description: "For the custody record. The package shows it" }),
  language: Type.Optional(Type.Enum(["en", "es"])),
};
const progressSchema = Type.Optional(
  defineResource("PackingProgress", "How many bytes of the exhibits have been checked", {
    read: Type.Integer(),
    size: Type.Integer(),
  }),
);
const unconfirmedBySchema = Type.Optional(
  Type.Array(Type.String(), { description: "The witnesses whose confirmation was missing when the package was made" }),
);
const packageSchema = defineResource("CourtPackage", "A package, which its maker can download for a day", {
  id: Type.String(),
  name: Type.String({ description: "The name of its file" }),
  size: Type.Integer(),
  unconfirmedBy: unconfirmedBySchema,
});
const disclosureSchema = defineResource("Disclosure", "Exhibits that were sent to a person outside the agency", {
  id: Type.String(),
  recipient: Type.String(),
  address: Type.Optional(Type.String()),
  sender: Type.String(),
  purpose: Type.String(),
  case: Type.Optional(Type.String({ description: "The case that it belongs to, if that is known" })),
  exhibits: Type.Array(Type.String()),
  madeAt: timeSchema,
  expiresAt: timeSchema,
  state: Type.Enum(
    ["packing", "unsent", "delivered", "received", "withdrawn", "expired", "interrupted", "stopped", "refused"],
    {
      description:
        "unsent: the mail is tried again each minute. refused: the mail server has refused it for good, so the link has ended. interrupted: by a crash, or by a new key of the notary. stopped: a register no longer releases one of its papers, or it has a file that nobody chose",
    },
  ),
  receivedAt: Type.Optional(timeSchema),
});
type DisclosureJson = ReplyOf<typeof disclosureSchema>;

export async function senderRoutes(app: FastifyInstance, { disclosureService }: DisclosureRouteContext): Promise<void> {
  if (disclosureService === undefined) return;
  forbidCaching(app);
  const { disclosures, archiveStore, papers, deps } = disclosureService;
  const { vault, access, mail, now } = deps;
  const { publicUrl } = access.address;
  const guardRequestKey = createRequestKeyGuard(access, now);
  addPreviewRoute(app, deps);

  function withRequestKey<T>(request: FastifyRequest<{ Body: { key: string } }>, act: () => Promise<T>): Promise<T> {
    const { body, routeOptions } = request;
    const owner = ownerKeyOf(principalOf(request));
    return guardRequestKey({ owner, key: body.key, route: routeOptions.url, body }, act);
  }

  function requirePermitted(
    request: FastifyRequest,
    ids: readonly string[],
    permission: Permission = config.permission,
  ): Promise<VaultObject[]> {
    return Array.fromAsync(ids, (id) => vault.authorize(principalOf(request), permission, id));
  }

  const publicUrlOf = (request: FastifyRequest): string =>
    publicUrl ?? passkeyAddressOf(undefined, requestOriginOf(request)).page ?? requestOriginOf(request);

  async function readPublicState(disclosure: Disclosure): Promise<DisclosureJson["state"]> {
    if (disclosure.ending !== null || disclosure.state === "packing") return disclosure.ending ?? "packing";
    if (!disclosures.isActive(disclosure)) return now() < disclosure.expires_at ? "interrupted" : "expired";
    const isStopped = await papers
      .checkDisclosure(disclosure)
      .then(() => false, fallbackIf(hasCode("POLICY_FORBIDDEN"), true));
    if (isStopped) return "stopped";
    if (disclosure.received_at !== null) return "received";
    return disclosure.state === "packed" ? "unsent" : "delivered";
  }

  async function toDisclosureJson(disclosure: Disclosure, { cases }: CaseAttribution): Promise<DisclosureJson> {
    const { id, recipient, address, sender, purpose, received_at } = disclosure;
    return {
      id,
      recipient,
      sender,
      purpose,
      ...(cases.length === 1 && { case: cases[0]?.number }),
      exhibits: disclosure.exhibits.split(" "),
      state: await readPublicState(disclosure),
      madeAt: toIsoTime(disclosure.made_at),
      expiresAt: toIsoTime(disclosure.expires_at),
      ...(address !== null && { address }),
      ...(received_at !== null && { receivedAt: toIsoTime(received_at) }),
    };
  }

  app.post("/v1/packages", {
    config,
    schema: {
      summary: "Export exhibits as one package for a court",
      description: repeatDescription,
      body: Type.Object(requestFields, strict),
      response: { 200: Type.Object({ progress: progressSchema, package: Type.Optional(packageSchema) }) },
    },
    async handler(request) {
      await requirePermitted(request, request.body.exhibits);
      const exportRequest = { language: "en", ...request.body, page: publicUrlOf(request) } as const;
      const result = await withRequestKey(request, () => disclosureService.export(principalOf(request), exportRequest));
      return "read" in result
        ? { progress: result }
        : {
            package: {
              id: result.list.id,
              name: `${result.name}.zip`,
              size: result.size,
              unconfirmedBy: result.list.unconfirmedBy,
            },
          };
    },
  });

  app.get("/v1/packages/:id", {
    config,
    schema: {
      operationId: "getPackage",
      produces: ["application/zip"],
      manual: { statuses: [200, 206], headers: { type: "object", properties: { Range: { type: "string" } } } },
      summary: "Download a package, or a range of it",
      params: idParams,
    },
    async handler(request, reply) {
      const archive = await archiveStore.get("export", request.params.id);
      if (archive === undefined || !isOwner(principalOf(request), archive.owner ?? archive.by))
        throw new AttestryError("NOT_FOUND", "You have no such package, or it is over a day old. Export again.");
      const objectIds = archive.files.flatMap(({ object }) => object ?? []);
      if ((await requirePermitted(request, objectIds)).some(({ state }) => state === "erased")) {
        const message = "A file of this package was erased after it was made. Export the other exhibits again.";
        throw new AttestryError("POLICY_ERASED", message);
      }
      await papers.checkPackage(archive);
      return sendArchive(request, reply, disclosureService, archive);
    },
  });

  const linkSchema = Type.Optional(Type.String({ description: "To hand over, if the recipient has no address" }));
  app.post("/v1/disclosures", {
    config,
    schema: {
      summary: "Disclose exhibits to a person outside the agency",
      description: repeatDescription,
      body: Type.Object(
        {
          ...requestFields,
          recipient: Type.String({ maxLength: 150, description: "Their name" }),
          address: Type.Optional(Type.String({ maxLength: 254, description: "Gets the link, and each code" })),
          days: Type.Integer({ minimum: 1, maximum: 365, description: "Until the link expires" }),
        },
        strict,
      ),
      response: {
        200: Type.Object({
          progress: progressSchema,
          disclosure: Type.Optional(disclosureSchema),
          link: linkSchema,
          unconfirmedBy: unconfirmedBySchema,
        }),
      },
    },
    async handler(request) {
      const { body } = request;
      await requirePermitted(request, body.exhibits);
      const page = body.address === undefined ? passkeyOriginOf(request, access.address) : publicUrlOf(request);
      const result = await withRequestKey(request, () =>
        disclosureService.disclose(principalOf(request), { language: "en", ...body, page }),
      );
      if ("read" in result) return { progress: result };
      const isHandedOver = result.address === null && disclosures.isActive(result);
      const disclosure = await toDisclosureJson(result, await readDisclosureCases(vault, result));
      const unconfirmedBy = (await archiveStore.get("disclosure", result.id))?.list.unconfirmedBy;
      return { disclosure, unconfirmedBy, ...(isHandedOver && { link: disclosureLinkOf(deps, result) }) };
    },
  });

  app.get("/v1/disclosures", {
    config,
    schema: {
      summary: "The disclosures of a case or of an exhibit, newest first",
      description: "Nothing tells whether the recipient has opened one.",
      querystring: Type.Object(
        { case: Type.Optional(Type.String({ minLength: 1, maxLength: 100 })), exhibit: Type.Optional(exhibitIdSchema) },
        strict,
      ),
      response: {
        200: Type.Object({
          disclosures: Type.Array(disclosureSchema),
          hasMail: Type.Boolean({ description: "Whether the notary can send links and codes" }),
        }),
      },
    },
    async handler(request) {
      const { case: caseNumber, exhibit } = request.query;
      const isVisible =
        caseNumber !== undefined && permittedCasesOf(request)?.includes(normalizeCaseNumber(caseNumber)) !== false;
      const caseExhibitIds = isVisible ? (await vault.listCaseExhibits(caseNumber)).map(({ object }) => object.id) : [];
      const visibleDisclosures: DisclosureJson[] = [];
      for (const disclosure of await disclosures.listByExhibits(
        exhibit === undefined ? caseExhibitIds : [exhibit, ...caseExhibitIds],
      )) {
        const attribution = await readPermittedCases(request, disclosure);
        if (attribution === undefined) continue;
        const isOfCase =
          attribution.isUnfiled || includesCase(attribution.cases, [normalizeCaseNumber(caseNumber ?? "")]);
        if (isOfCase || disclosure.exhibits.split(" ").includes(exhibit ?? ""))
          visibleDisclosures.push(await toDisclosureJson(disclosure, attribution));
      }
      return { disclosures: visibleDisclosures, hasMail: mail.isEnabled() };
    },
  });

  /** Undefined unless the user may hold each of its exhibits, in each case that it may belong to. */
  async function readPermittedCases(
    request: FastifyRequest,
    disclosure: Disclosure,
  ): Promise<CaseAttribution | undefined> {
    // A disclosure is a hold, which staff must be able to end after its paper was sealed.
    const mayHold = await requirePermitted(request, disclosure.exhibits.split(" "), "object:hold").then(
      () => true,
      fallbackIf(hasCode("NOT_FOUND", "POLICY_FORBIDDEN"), false),
    );
    if (!mayHold) return undefined;
    const attribution = await readDisclosureCases(vault, disclosure);
    const numbers = exportCasesOf(principalOf(request));
    return numbers === undefined || isWithinCases(attribution, numbers) ? attribution : undefined;
  }

  app.post("/v1/disclosures/:id/withdrawal", {
    config,
    schema: {
      summary: "Withdraw a disclosure",
      description: "Its link stops working, and running downloads are broken off.",
      params: idParams,
      response: { 200: disclosureSchema },
    },
    async handler(request) {
      const disclosure = await disclosures.read(request.params.id);
      const attribution = disclosure && (await readPermittedCases(request, disclosure));
      if (disclosure === undefined || attribution === undefined)
        throw new AttestryError("NOT_FOUND", "There is no such disclosure.");
      await disclosures.withdraw(principalOf(request), disclosure.id);
      return toDisclosureJson((await disclosures.read(disclosure.id)) ?? disclosure, attribution);
    },
  });
}
