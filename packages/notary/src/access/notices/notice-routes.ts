/** Sends a test notice to the people on duty. */
import { AttestryError, isAttestryError } from "@attestry/core";
import type { FastifyInstance } from "fastify";
import { Type } from "typebox";
import { principalOf } from "../access-hook.ts";
import type { Notices } from "./notices.ts";

export interface NoticeRouteContext {
  readonly notices?: Notices | undefined;
}

const testResultSchema = Type.Object({
  channel: Type.String({ description: "mail or webhook" }),
  problem: Type.Optional(Type.String({ description: "Absent when every receiver accepted the notice" })),
  recipients: Type.Optional(
    Type.Array(
      Type.Object({
        address: Type.String(),
        isAccepted: Type.Boolean(),
        status: Type.String({ description: "The mail server's codes, such as 550 5.7.54" }),
      }),
    ),
  ),
});

export async function noticeRoutes(app: FastifyInstance, { notices }: NoticeRouteContext): Promise<void> {
  if (notices === undefined) return;
  app.post("/v1/notices/test", {
    config: { permission: "access:manage" },
    schema: {
      summary: "Send a test notice to the people on duty",
      description:
        "Reads the settings for notices again, and uses them from then on. Without a channel the list is empty.",
      querystring: Type.Object({
        to: Type.Optional(Type.String({ maxLength: 320, description: "A mail address to send to instead" })),
      }),
      response: { 200: Type.Object({ results: Type.Array(testResultSchema) }) },
    },
    handler: async (request) => ({
      results: await notices.sendTest(principalOf(request).name, request.query.to).catch(exposeConfigError),
    }),
  });
}

/** Passes the message of a configuration error to the administrator. Such messages are normally hidden from clients. */
function exposeConfigError(error: unknown): never {
  throw isAttestryError(error) ? new AttestryError("MALFORMED_REQUEST", error.message, { cause: error }) : error;
}
