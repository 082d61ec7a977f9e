/** What the routes of a counter share. */
import type { FastifyRequest, RouteShorthandOptions } from "fastify";
import type { TSchema } from "typebox";
import { labelOf } from "../../../access/roles.ts";
import type { CounterRequest } from "../counter/counter.ts";
import { accountViewerOf } from "./request-viewer.ts";
import type { RegisterParams } from "./value-schemas.ts";

export function toCounterRequest(request: FastifyRequest<{ Params: RegisterParams }>): CounterRequest {
  return {
    register: request.params.register,
    viewer: accountViewerOf(request),
    accountName: request.principal && labelOf(request.principal),
  };
}

export function clerkRouteOptions(
  summary: string,
  description: string,
  params: TSchema,
  body: TSchema,
  responseSchema: TSchema,
): Required<Pick<RouteShorthandOptions, "config" | "bodyLimit" | "schema">> {
  const schema = { summary, description, params, body, response: { 200: responseSchema } };
  return { config: { permission: "register:decide" }, bodyLimit: 1024 * 1024, schema };
}
