import { principalOf } from "@attestry/notary/internal/access";
import { optionalFlag, optionalText, strict } from "@attestry/registers/internal/routes";
import type { FastifyInstance } from "fastify";
import { Type } from "typebox";
import type { Feeds } from "../feeds.ts";
import {
  alarmSchema,
  feedItemParams,
  feedParams,
  feedSchema,
  nightReportSchema,
  nightSchema,
  settingsSchema,
} from "./feed-schemas.ts";

const reading = { permission: "feed:read" } as const;
const settingUp = { permission: "register:appoint" } as const;
const beforeSchema = optionalText("The id of the last one of the page before");

export async function feedRoutes(app: FastifyInstance, feeds: Feeds): Promise<void> {
  app.get("/v1/feeds", {
    config: reading,
    schema: {
      summary: "List the feeds",
      response: {
        200: Type.Object({
          feeds: Type.Array(feedSchema),
          hasFolder: Type.Boolean({ description: "Whether this notary has a folder for feeds" }),
        }),
      },
    },
    handler: async () => ({ feeds: await feeds.list(), hasFolder: feeds.hasFolder }),
  });

  app.get("/v1/feeds/:feed", {
    config: reading,
    schema: { summary: "Get a feed", params: feedParams, response: { 200: feedSchema } },
    handler: ({ params }) => feeds.read(params.feed),
  });

  app.put("/v1/feeds/:feed", {
    bodyLimit: 256 * 1024,
    config: settingUp,
    schema: {
      summary: "Set up a feed, or change it",
      description:
        "For a register, this proposes a change of its rules. For cases, a custodian approves. The settings apply once they are approved.",
      params: feedParams,
      body: settingsSchema,
      response: { 200: feedSchema },
    },
    handler: (request) => feeds.propose(principalOf(request), request.params.feed, request.body),
  });

  app.post("/v1/feeds/:feed/approval", {
    config: { permission: "object:classify" },
    schema: {
      summary: "Approve the settings of a feed for cases",
      description: "The custodian must not be the one who has proposed them.",
      params: feedParams,
      body: Type.Object(
        { proposal: Type.String({ maxLength: 64, description: "The feed's `proposed.proposal`" }) },
        strict,
      ),
      response: { 200: feedSchema },
    },
    handler: (request) => feeds.approve(principalOf(request), request.params.feed, request.body.proposal),
  });

  app.delete("/v1/feeds/:feed", {
    config: settingUp,
    schema: {
      summary: "Stop a feed",
      description: "Its records, nights and alarms stay.",
      params: feedParams,
      response: { 200: feedSchema },
    },
    handler: (request) => feeds.stop(principalOf(request), request.params.feed),
  });

  app.get("/v1/feeds/:feed/nights", {
    config: reading,
    schema: {
      summary: "List a feed's nights, newest first, 100 at a time",
      params: feedParams,
      querystring: Type.Object({ before: beforeSchema }, strict),
      response: { 200: Type.Object({ nights: Type.Array(nightSchema) }) },
    },
    handler: async ({ params, query }) => ({ nights: await feeds.listNights(params.feed, query.before) }),
  });

  app.post("/v1/feeds/:feed/nights", {
    config: { ...settingUp, isLongWork: true },
    schema: {
      summary: "Take the exports in a feed's folder now",
      description:
        "The caller vouches that they have stopped changing. The answer comes after 20 seconds at most; the work goes on.",
      params: feedParams,
      response: { 200: feedSchema },
    },
    handler: ({ params }) => feeds.takeNow(params.feed),
  });

  app.get("/v1/feeds/:feed/nights/:id", {
    config: reading,
    schema: { summary: "Get a night with its lists", params: feedItemParams, response: { 200: nightReportSchema } },
    handler: (request) => feeds.readNight(principalOf(request), request.params.feed, request.params.id),
  });

  app.get("/v1/feeds/:feed/alarms", {
    config: reading,
    schema: {
      summary: "List a feed's alarms, newest first, 100 at a time",
      params: feedParams,
      querystring: Type.Object(
        { state: Type.Optional(Type.Enum(["open", "accepted", "rejected"])), before: beforeSchema },
        strict,
      ),
      response: { 200: Type.Object({ alarms: Type.Array(alarmSchema) }) },
    },
    handler: async (request) => ({
      alarms: await feeds.listAlarms(principalOf(request), request.params.feed, request.query),
    }),
  });

  app.post("/v1/feeds/:feed/alarms/:id/decision", {
    config: { permission: "feed:decide", isLongWork: true },
    schema: {
      summary: "Accept or reject an alarm, with a reason that is logged",
      description:
        "Accepting it changes the record. One that was rejected can still be accepted. Accepting a group takes its export again, if that is in the feed's folder; the answer then comes after 20 seconds at most, and the work goes on.",
      params: feedItemParams,
      body: Type.Object(
        {
          state: Type.Enum(["accepted", "rejected"]),
          reason: Type.String({ maxLength: 512 }),
          isAdoption: optionalFlag("Accepts a changed parent as an adoption, which seals the original"),
        },
        strict,
      ),
      response: { 200: alarmSchema },
    },
    handler: (request) => feeds.decide(principalOf(request), request.params.feed, request.params.id, request.body),
  });
}
