/** What the routes of a counter share. */

import { labelOf } from "@attestry/notary/internal/access";
import type { FastifyRequest, RouteShorthandOptions } from "fastify";
import type { TSchema } from "typebox";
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

interface ClerkRouteOptions<Params, Body, Reply> extends Required<Pick<RouteShorthandOptions, "config" | "bodyLimit">> {
  readonly schema: { readonly params: Params; readonly body: Body; readonly response: { readonly 200: Reply } };
}

export function clerkRouteOptions<Params extends TSchema, Body extends TSchema, Reply extends TSchema>(
  summary: string,
  description: string,
  params: Params,
  body: Body,
  responseSchema: Reply,
): ClerkRouteOptions<Params, Body, Reply> {
  const schema = { summary, description, params, body, response: { 200: responseSchema } };
  return { config: { permission: "register:decide" }, bodyLimit: 1024 * 1024, schema };
}
