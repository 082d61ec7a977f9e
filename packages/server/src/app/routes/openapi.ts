/**
 * The OpenAPI 3.1 document, for generators of clients. A route gets its operation id from its method and address, its
 * roles from its permission, its limits from what the server enforces, and its errors from this file. Bodies that are
 * not JSON come from `consumes` and `produces`.
 */

import { can, type Permission, roles } from "@attestry/notary/internal/access";
import type { RoutePlugin } from "@attestry/notary/internal/feature";
import { problemSchema, type RouteLimit, scrapiPathPattern } from "@attestry/platform/internal/http";
import { version } from "@attestry/platform/internal/system";
import swagger from "@fastify/swagger";
import type { FastifyInstance, FastifySchema, RouteOptions } from "fastify";
import type { TSchema } from "typebox";
import { describeLimits, type LimitDescriptionDeps, type RateLimits } from "./describe-limits.ts";
import { capitalize, createNamedSchemas, type JsonSchema } from "./openapi-schemas.ts";
import type { RouteContext } from "./route-context.ts";

declare module "fastify" {
  interface FastifySchema {
    /** Statuses, headers and limits that the handler handles itself. They are documented, but not validated. */
    manual?: {
      /** The statuses of success. Default: 200. */
      readonly statuses?: readonly number[];
      /** The request's headers, as an object's schema. */
      readonly headers?: object;
      /** The answer's headers: a schema for each name. */
      readonly responseHeaders?: Readonly<Record<string, object>>;
      /** A paragraph for each limit, made from the values that are enforced. */
      readonly limits?: readonly string[];
    };
  }
}

/** Builds the document from the routes that are registered after it. */
export async function registerOpenApi(app: FastifyInstance, rateLimits: RateLimits): Promise<void> {
  const routeCounts = new Map<RouteLimit | undefined, number>();
  app.addHook("onRoute", ({ method, config }) => {
    if (method !== "HEAD") routeCounts.set(config?.limit, (routeCounts.get(config?.limit) ?? 0) + 1);
  });
  const limitDeps: LimitDescriptionDeps = { rateLimits, isShared: (limit) => (routeCounts.get(limit) ?? 0) > 1 };
  await app.register(swagger, {
    openapi: {
      openapi: "3.1.0",
      info: {
        title: "Attestry notary",
        version,
        description: "Registers signed hashes of files in an append-only log, and proves them to anyone.",
        license: { name: "Apache-2.0", identifier: "Apache-2.0" },
      },
      components: {
        securitySchemes: { token: { type: "http", scheme: "bearer", description: "From `attestry token add`" } },
      },
    },
    transform: ({ schema, url, route }) => ({ url, schema: describeOperation(schema ?? {}, url, route, limitDeps) }),
    transformObject(document) {
      if (!("openapiObject" in document)) return document.swaggerObject;
      const { paths, components = {} } = document.openapiObject;
      Object.assign(components, { schemas: describeBodies(paths as Paths) });
      return document.openapiObject;
    },
  });
}

/** The routes, listed in the document under that tag. */
export function withTag(tag: string, routes: RoutePlugin<RouteContext>): RoutePlugin<RouteContext> {
  return async (scope, context) => {
    scope.addHook("onRoute", (route) => {
      route.schema = { tags: [tag], ...route.schema };
    });
    await routes(scope, context);
  };
}

function describeOperation(
  { manual = {}, ...schema }: FastifySchema,
  url: string,
  route: RouteOptions,
  limitDeps: LimitDescriptionDeps,
): FastifySchema {
  const { consumes, produces, body = consumes && bodySchemaOf(consumes) } = schema;
  const declaredResponses = Object.entries(schema.response ?? {}).filter(([status]) => !/^[45]xx$/.test(status));
  const defaultResponse = {
    ...(produces ? bodySchemaOf(produces) : { type: "null" }),
    description: "Success",
    headers: manual.responseHeaders,
  };
  const { description, ...access } = describeAccess(schema, route.config?.permission);
  return {
    operationId: operationIdOf(String(route.method), url),
    // Generators cannot write a wildcard, and skip what has this mark. `getTile` describes the same addresses.
    ...(url.includes("*") && { "x-internal": true }),
    ...schema,
    ...access,
    description: [description, ...describeLimits(route, limitDeps)].filter(Boolean).join("\n\n"),
    headers: manual.headers ?? schema.headers,
    body,
    response: Object.fromEntries(
      declaredResponses.length > 0
        ? declaredResponses
        : (manual.statuses ?? [200]).map((status) => [status, defaultResponse]),
    ),
  };
}

/** Generators recognize binary bodies by `format`, as in OpenAPI 3.0. */
function bodySchemaOf([type]: readonly string[]): object {
  return type?.startsWith("text/") ? { type: "string" } : { type: "string", format: "binary" };
}

/** `POST /v1/tokens/:id/revoke` is postTokensRevoke, and `GET /v1/objects/:ref` is getObjectsByRef. */
function operationIdOf(method: string, url: string): string {
  const path = url
    .replace(/^\/v1/, "")
    .replace(/:(\w+)$/, "by/$1")
    .replace(/:\w+/g, "");
  const words = path.match(/[a-z0-9]+/gi) ?? [];
  return method.toLowerCase() + words.map(capitalize).join("");
}

function describeAccess({ description = "" }: FastifySchema, permission: Permission | undefined): FastifySchema {
  if (permission === undefined) return { description };
  const allowedRoles = roles.filter((role) => can({ roles: new Set([role]) }, permission));
  return { security: [{ token: [] }], description: `${description} Role: ${allowedRoles.join(" or ")}.`.trim() };
}

interface OpenApiBody {
  readonly headers?: Record<string, { schema: JsonSchema }>;
  readonly content?: Record<string, { schema: JsonSchema }>;
}

interface Operation {
  readonly operationId: string;
  readonly parameters?: { readonly name: string; schema: JsonSchema }[];
  readonly requestBody?: OpenApiBody;
  readonly responses: Record<string, OpenApiBody & { readonly description?: string }>;
}

type Paths = Record<string, Record<string, Operation>>;

/** Names the schemas of every operation, and adds its error response. Returns the named schemas. */
function describeBodies(paths: Paths): Record<string, JsonSchema> {
  const namedSchemas = createNamedSchemas();
  const jsonProblemContent = {
    "application/problem+json": { schema: namedSchemas.add({ ...(problemSchema as TSchema) }, "Problem") },
  };
  const cborProblemContent = {
    "application/concise-problem-details+cbor": { schema: { type: "string", format: "binary" } },
  };
  const addBody = (body: OpenApiBody | undefined, name: string): void => {
    for (const media of Object.values(body?.content ?? {})) media.schema = namedSchemas.add(media.schema, name);
  };
  for (const [path, operations] of Object.entries(paths))
    for (const [method, { operationId, parameters = [], requestBody, responses }] of Object.entries(operations)) {
      const name = capitalize(operationId);
      for (const parameter of parameters) parameter.schema = namedSchemas.add(parameter.schema, name);
      addBody(requestBody, `${name}Request`);
      for (const response of Object.values(responses)) {
        addBody(response, `${name}Response`);
        for (const header of Object.values(response.headers ?? {}))
          header.schema = namedSchemas.add(header.schema, name);
      }
      const content = scrapiPathPattern.test(path) ? cborProblemContent : jsonProblemContent;
      responses["default"] = { description: "An error", ...(method !== "head" && { content }) };
    }
  return namedSchemas.byName;
}
