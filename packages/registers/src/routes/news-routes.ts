/** Public application events: as JSON, as Atom feeds, and through webhooks. */

import { hash } from "node:crypto";
import { requestOriginOf } from "@attestry/notary/internal/routes";
import { defineResource, oneOf } from "@attestry/platform/internal/http";
import type { FastifyInstance, FastifyReply, FastifyRequest } from "fastify";
import { type Static, Type } from "typebox";
import { renderAtomFeed } from "../alerts/atom-feed.ts";
import { anonymousViewer } from "../records/audience/viewer.ts";
import type { Registers } from "../registers.ts";
import { maxNewsItems } from "../views/list-queries.ts";
import { describeQuotas } from "./describe-quotas.ts";
import { registerLimits } from "./register-limits.ts";
import type { RegisterRouteContext } from "./register-route-context.ts";
import { viewerOf } from "./request-viewer.ts";
import { findListStaleReason } from "./stale-responses.ts";
import {
  behindSchema,
  bilingualSchema,
  nameSchema,
  recordNumberSchema,
  recordParams,
  registerParams,
  strict,
  timeSchema,
} from "./value-schemas.ts";

const idSchema = Type.Integer({ minimum: 0, maximum: Number.MAX_SAFE_INTEGER });

const newsQuery = defineResource(
  "NewsQuery",
  "Which events to list; `after` and `before` are ids of events",
  { record: Type.Optional(recordNumberSchema), after: Type.Optional(idSchema), before: Type.Optional(idSchema) },
  strict,
);
const feedQuery = Type.Object({ before: Type.Optional(idSchema), lang: Type.Optional(oneOf(["en", "es"])) }, strict);

const newsItemSchema = defineResource("RegisterNews", "What has become of an application; ids count up", {
  id: idSchema,
  type: oneOf(["lodged", "registered", "refused", "recorded"]),
  register: Type.String(),
  record: Type.String(),
  application: idSchema,
  step: Type.String(),
  label: { ...bilingualSchema, description: "The kind of change in plain words" },
  place: Type.Optional(Type.String({ description: "The land's address, if it is public" })),
  objectUntil: Type.Optional({ ...timeSchema, description: "When the notice period ends" }),
  document: Type.Optional(
    Type.Object(
      { register: Type.String(), number: Type.String() },
      { description: "For the type `recorded`: the recorder's instrument, to which `application` and `step` belong" },
    ),
  ),
  reason: Type.Optional(Type.String()),
  time: timeSchema,
  link: Type.String(),
});
const newsList = Type.Object({ news: Type.Array(newsItemSchema), behind: behindSchema });

const followBody = Type.Object(
  {
    url: Type.String({ maxLength: 2000, pattern: "^https?://", description: "https://…" }),
    record: Type.Optional(recordNumberSchema),
  },
  strict,
);
const newFollowSchema = defineResource("NewFollow", "A new subscription to events", {
  id: Type.String(),
  secret: Type.String({ description: "The secret that signs the messages (Standard Webhooks 1.0)" }),
});

const followParams = Type.Object({ register: nameSchema, follow: nameSchema }, strict);

export function addNewsRoutes(
  app: FastifyInstance,
  registers: Registers,
  { notary, publicUrl }: RegisterRouteContext,
): void {
  const baseUrlOf = (request: FastifyRequest): string => publicUrl ?? requestOriginOf(request);

  app.get("/v1/registers/:register/news", {
    config: { limit: registerLimits.lookUp },
    schema: {
      summary: "List application events, newest first",
      description:
        "At most 100. An application appears once one of its parties has signed it. The events of a title include the recorder's documents on its land.",
      params: registerParams,
      querystring: newsQuery,
      response: { 200: newsList },
    },
    async handler(request) {
      const { params, query } = request;
      return {
        news: await registers.listNews(params.register, query, baseUrlOf(request), await viewerOf(registers, request)),
      };
    },
  });

  async function sendFeed(
    request: FastifyRequest<{ Querystring: Static<typeof feedQuery> }>,
    reply: FastifyReply,
    register: string,
    record?: string,
  ): Promise<FastifyReply> {
    const baseUrl = baseUrlOf(request);
    const { before, lang: language = "en" } = request.query;
    const news = await registers.listNews(register, { record, before }, baseUrl, anonymousViewer);
    const behindReason = await findListStaleReason({ notary, registers }, register);
    const title = registers.titleOf(register);
    const encodedRegister = encodeURIComponent(register);
    const pageUrl =
      record === undefined
        ? `${baseUrl}/registers?in=${encodedRegister}`
        : `${baseUrl}/registers/${encodedRegister}/records/${encodeURIComponent(record)}`;
    const feedUrl = new URL(request.url, baseUrl);
    feedUrl.searchParams.delete("before");
    const nextUrl = new URL(feedUrl);
    nextUrl.searchParams.set("before", String(news.at(-1)?.id));
    const feed = renderAtomFeed(
      {
        title: record === undefined ? title : `${title}: ${record}`,
        origin: notary.origin,
        selfUrl: feedUrl.href,
        pageUrl,
        nextUrl: news.length < maxNewsItems() ? undefined : nextUrl.href,
        news,
        staleReason: behindReason,
      },
      { language, timeZone: notary.timeZone },
    );
    const etag = `"${hash("sha256", feed, "base64url")}"`;
    reply.header("etag", etag);
    if (request.headers["if-none-match"] === etag) return reply.code(304).send();
    return reply.type("application/atom+xml; charset=utf-8").send(feed);
  }

  app.get("/v1/registers/:register/feed.atom", {
    config: { limit: registerLimits.lookUp },
    schema: {
      summary: "Application events as an Atom feed",
      params: registerParams,
      querystring: feedQuery,
      produces: ["application/atom+xml"],
    },
    handler: async (request, reply) => sendFeed(request, reply, request.params.register),
  });

  app.get("/v1/registers/:register/records/:number/feed.atom", {
    config: { limit: registerLimits.lookUp },
    schema: {
      summary: "An Atom feed of one record",
      params: recordParams,
      querystring: feedQuery,
      produces: ["application/atom+xml"],
    },
    handler: async (request, reply) => sendFeed(request, reply, request.params.register, request.params.number),
  });

  app.post("/v1/registers/:register/follows", {
    config: { limit: registerLimits.follow },
    schema: {
      summary: "Subscribe a webhook to application events",
      description:
        "For one record or the whole register. The URL first receives a `challenge` and must echo it. Messages are signed according to " +
        "Standard Webhooks 1.0 and retried for three days. Status 410 ends the subscription.",
      params: registerParams,
      body: followBody,
      manual: { limits: describeQuotas(registers.strangerLimits).follow },
      response: { 200: newFollowSchema },
    },
    async handler(request) {
      const { params, body } = request;
      return registers.follow(params.register, body.url, body.record, await viewerOf(registers, request), request.ip);
    },
  });

  app.post("/v1/registers/:register/follows/:follow/end", {
    config: { limit: registerLimits.sign },
    schema: {
      summary: "Unsubscribe a webhook",
      params: followParams,
      body: Type.Object({ secret: Type.String({ maxLength: 200 }) }, strict),
      response: { 200: Type.Object({}) },
    },
    async handler({ params, body }) {
      await registers.unfollow(params.follow, body.secret);
      return {};
    },
  });
}
