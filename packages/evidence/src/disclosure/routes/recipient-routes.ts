/** The recipient's routes, which only the portal's page calls. Nothing but a receipt tells the agency of a request. */

import { AttestryError } from "@attestry/core";
import type { LinkReplies, ReceivedPackage } from "@attestry/core/internal/disclosure";
import { createCookieJar, generateSecret, isCrossSite, passkeyOriginOf } from "@attestry/notary/internal/access";
import { challengeResponseProperties } from "@attestry/notary/internal/access-store";
import { forbidCaching } from "@attestry/platform/internal/http";
import type { FastifyInstance, FastifyReply, FastifyRequest } from "fastify";
import type { Static, TObject, TProperties } from "typebox";
import { Type } from "typebox";
import type { Disclosure } from "../disclosure-collections.ts";
import type { Archive } from "../package/archive.ts";
import { createRecipientAuth } from "../recipient-auth.ts";
import { recipientLimits } from "./recipient-limits.ts";
import { type DisclosureRouteContext, type IdParams, idParams, sendArchive } from "./send-archive.ts";

const config = { isUnlogged: true, hasOwnTokens: true, whileClosed: "served-once-access-confirmed" } as const;
const textSchema = Type.String({ maxLength: 100 });
/** Milliseconds in which a download notices that another notary of the database has withdrawn it. */
const recheckIntervalMs = 1000;

type RecipientRequest<Body = unknown> = FastifyRequest<{ Params: IdParams; Body: Body }>;

export async function recipientRoutes(
  app: FastifyInstance,
  { disclosureService }: DisclosureRouteContext,
): Promise<void> {
  if (disclosureService === undefined) return;
  forbidCaching(app);
  const { disclosures, archiveStore, papers, deps } = disclosureService;
  const { address, challenges } = deps.access;
  const recipientAuth = createRecipientAuth(disclosureService);
  const challengeCookie = createCookieJar("attestry-challenge", address);
  const passCookieOf = (id: string) => createCookieJar(`attestry-received-${id}`, address);
  const readPassCookie = (request: RecipientRequest): string | undefined =>
    passCookieOf(request.params.id).read(request);

  /** A route for whoever has the link. */
  function addLinkRoute<Action extends keyof LinkReplies, Properties extends TProperties>(
    action: Action,
    bodyProperties: Properties,
    handle: (
      disclosure: Disclosure,
      request: RecipientRequest<Static<TObject<Properties>>>,
      reply: FastifyReply,
    ) => Promise<LinkReplies[Action]>,
  ): void {
    const body = Type.Object(
      { secret: textSchema, ...(bodyProperties as TProperties) },
      { additionalProperties: false },
    );
    const options = {
      config: { ...config, limit: recipientLimits.recipient },
      schema: { hide: true, params: idParams, body },
    };
    app.post(`/receive/:id/${action}`, options, async (request, reply) => {
      if (isCrossSite(request, address)) throw new AttestryError("POLICY_CROSS_SITE");
      return handle(
        await recipientAuth.findByLink(request.params.id, request.body.secret),
        request as RecipientRequest<Static<TObject<Properties>>>,
        reply,
      );
    });
  }

  function grantAccess(disclosure: Disclosure, request: RecipientRequest, reply: FastifyReply): object {
    passCookieOf(disclosure.id).set(request, reply, recipientAuth.issuePass(disclosure));
    return {};
  }

  async function requireArchive(disclosure: Disclosure): Promise<Archive> {
    await papers.checkDisclosure(disclosure);
    const archive = await archiveStore.get("disclosure", disclosure.id);
    if (archive !== undefined) return archive;
    throw new AttestryError("UNAVAILABLE_MISMATCH", "The package is lost. Ask the sender to disclose it again.");
  }

  addLinkRoute("link", {}, async ({ id, address }, request) => ({
    agency: deps.agencyName,
    isIn: recipientAuth.isValidPass(id, readPassCookie(request)),
    ...(address !== null && { address: address.replace(/(?<=^.).*(?=@)/, "…") }),
  }));

  addLinkRoute("code", {}, async (disclosure) => ({ ticket: await recipientAuth.sendCode(disclosure) }));

  addLinkRoute("session", { ticket: textSchema, code: textSchema }, async (disclosure, request, reply) => {
    await recipientAuth.checkCode(disclosure, request.body.ticket, request.body.code);
    return grantAccess(disclosure, request, reply);
  });

  addLinkRoute("challenge", {}, async (_disclosure, request, reply) => {
    const browserSecret = generateSecret();
    challengeCookie.set(request, reply, browserSecret);
    return { challenge: await challenges.create(browserSecret) };
  });

  const passkeyProperties = { ...challengeResponseProperties(2), isNew: Type.Boolean() };
  addLinkRoute("passkey", passkeyProperties, async (disclosure, request, reply) => {
    const parties = await challenges.check(
      request.body,
      challengeCookie.read(request) ?? "",
      passkeyOriginOf(request, address),
    );
    // Where the recipient has an address, the link alone must not be enough to add a passkey.
    const mayAdd = disclosure.address === null || recipientAuth.isValidPass(disclosure.id, readPassCookie(request));
    if (request.body.isNew && mayAdd && parties.length === 1)
      await recipientAuth.addPasskey(disclosure, parties[0] as string);
    await recipientAuth.checkPasskey(disclosure, parties);
    challengeCookie.clear(request, reply);
    return grantAccess(disclosure, request, reply);
  });

  addLinkRoute("receipt", {}, async ({ id }, request) => {
    await recipientAuth.findByPass(id, readPassCookie(request));
    await disclosures.confirm(id);
    return { receivedAt: (await recipientAuth.findByPass(id, readPassCookie(request))).received_at };
  });

  const readOptions = {
    config: { ...config, limit: recipientLimits.received, skipsRateLimit: true },
    schema: { hide: true, params: idParams },
  };

  app.get("/receive/:id/contents", readOptions, async (request): Promise<ReceivedPackage> => {
    const disclosure = await recipientAuth.findByPass(request.params.id, readPassCookie(request));
    const { recipient, sender, purpose, expires_at: expiresAt, received_at: receivedAt } = disclosure;
    const { list, name, size, files } = await requireArchive(disclosure);
    const fileRanges = files.map(({ path, offset, size }) => ({ path, offset, size }));
    return { recipient, sender, purpose, expiresAt, receivedAt, list, name, size, files: fileRanges };
  });

  // A single file is a range of this address too, so that not even a proxy's log tells which one was read.
  app.get("/receive/:id/package.zip", readOptions, async (request, reply) => {
    let changeCount = disclosures.changeCount();
    let checkedAt = performance.now();
    const disclosure = await recipientAuth.findByPass(request.params.id, readPassCookie(request));
    return sendArchive(request, reply, disclosureService, await requireArchive(disclosure), async () => {
      if (changeCount === disclosures.changeCount() && performance.now() - checkedAt < recheckIntervalMs) return;
      changeCount = disclosures.changeCount();
      checkedAt = performance.now();
      await recipientAuth.findByPass(disclosure.id, recipientAuth.issuePass(disclosure));
      await papers.checkDisclosure(disclosure);
    });
  });
}
