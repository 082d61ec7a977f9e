/** An export that a command sends from another machine (docs/format/feed.md). */
import { PassThrough } from "node:stream";
import { isAttestryError } from "@attestry/core";
import { principalOf } from "@attestry/notary/internal/access";
import { streamBody } from "@attestry/platform/internal/http";
import { optionalFlag, strict } from "@attestry/registers/internal/routes";
import type { FastifyInstance } from "fastify";
import { Type } from "typebox";
import type { Feeds } from "../feeds.ts";
import { receiveExport } from "../sources/sent-export.ts";
import { feedParams, settingsSchema } from "./feed-schemas.ts";

const exportType = "application/vnd.attestry.feed-export";
const config = { permission: "object:store" } as const;
/** Proxies close a connection that is silent for a minute. */
const keepAliveMs = 10_000;

export async function sentExportRoutes(app: FastifyInstance, feeds: Feeds): Promise<void> {
  app.removeAllContentTypeParsers();
  app.addContentTypeParser(exportType, (_request, payload, done) => done(null, payload));

  app.get("/v1/feeds/:feed/settings", {
    config,
    schema: { summary: "Get a feed's settings, as its sender", params: feedParams, response: { 200: settingsSchema } },
    handler: (request) => feeds.readAsSender(principalOf(request), request.params.feed),
  });

  app.post("/v1/feeds/:feed/exports", {
    config: { ...config, isLongWork: true, allowsSlowBody: true },
    bodyLimit: Number.MAX_SAFE_INTEGER,
    schema: {
      summary: "Send an export, as a feed's sender",
      description:
        "The answer is JSON, after any number of line feeds. It has the last `night`, its `earlierNights` and the number of `openRefusals`, or with `plan` the `neededFiles`, or an `error`. With the header `x-attestry-progress: true`, lines of JSON with the `progress` may come before it.",
      params: feedParams,
      querystring: Type.Object(
        {
          name: Type.String({ minLength: 1, maxLength: 128, description: "The name of the export's folder" }),
          plan: optionalFlag("Take nothing, and say which files' content is needed"),
        },
        strict,
      ),
      consumes: [exportType],
      produces: ["application/json"],
    },
    async handler(request, reply) {
      const { params, query } = request;
      await feeds.readAsSender(principalOf(request), params.feed);
      const source = await receiveExport(query.name, streamBody(request.body));
      const answer = new PassThrough();
      const wantsProgress = request.headers["x-attestry-progress"] === "true";
      const timer = setInterval(() => {
        const progress = wantsProgress ? feeds.readProgress(params.feed) : undefined;
        answer.write(`${progress === undefined ? "" : JSON.stringify({ progress })}\n`);
      }, keepAliveMs);
      void feeds
        .takeSent(principalOf(request), params.feed, source, query.plan === true)
        .catch((error: unknown) => {
          if (isAttestryError(error)) return { error: { code: error.code, message: error.message } };
          request.log.error({ err: error }, "an export was not taken");
          return { error: { code: "UNAVAILABLE_SERVER", message: "The notary could not take the export." } };
        })
        .then((result) => {
          clearInterval(timer);
          source.close();
          answer.end(JSON.stringify(result));
        });
      return reply.type("application/json").send(answer);
    },
  });
}
