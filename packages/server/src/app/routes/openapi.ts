/**
 * The OpenAPI 3.1 document, for generators of clients. A route gets its operation id from its method and address, its
 * roles from its permission, and its errors from this file. Bodies that are not JSON come from `consumes` and
 * `produces`.
 */
import swagger from "@fastify/swagger";
import type { FastifyInstance, FastifySchema, RouteOptions } from "fastify";
import { can, type Permission, roles } from "../../access/roles.ts";
import { scrapiPath } from "../../http/problem.ts";
import { problemSchema } from "../../http/schemas.ts";
import { version } from "../../system/version.ts";

declare module "fastify" {
  interface FastifySchema {
    /** Statuses and headers that the handler handles itself. They are documented, but not validated. */
    manual?: {
      /** The statuses of success. Default: 200. */
      readonly statuses?: readonly number[];
      /** The request's headers, as an object's schema. */
      readonly headers?: object;
      /** The answer's headers: a schema for each name. */
      readonly answerHeaders?: Readonly<Record<string, object>>;
    };
  }
}

/** Builds the document from the routes that are registered after it. */
export async function openApi(app: FastifyInstance): Promise<void> {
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
        schemas: { Problem: problemSchema },
      },
    },
    transform: ({ schema, url, route }) => ({ url, schema: describe(schema ?? {}, url, route) }),
    transformObject(document) {
      if (!("openapiObject" in document)) return document.swaggerObject;
      addErrors(document.openapiObject.paths as Paths);
      return document.openapiObject;
    },
  });
}

function describe({ manual = {}, ...schema }: FastifySchema, url: string, route: RouteOptions): FastifySchema {
  const { consumes, produces, body = consumes && bodyOf(consumes) } = schema;
  const declared = Object.entries(schema.response ?? {}).filter(([status]) => !/^[45]xx$/.test(status));
  const answer = {
    ...(produces ? bodyOf(produces) : { type: "null" }),
    description: "Success",
    headers: manual.answerHeaders,
  };
  return {
    operationId: operationIdOf(String(route.method), url),
    ...schema,
    ...accessOf(schema, route.config?.permission),
    headers: manual.headers ?? schema.headers,
    body,
    response: Object.fromEntries(
      declared.length > 0 ? declared : (manual.statuses ?? [200]).map((status) => [status, answer]),
    ),
  };
}

/** Generators recognize binary bodies by `format`, as in OpenAPI 3.0. */
function bodyOf([type]: readonly string[]): object {
  return type?.startsWith("text/") ? { type: "string" } : { type: "string", format: "binary" };
}

/** `POST /v1/tokens/:id/revoke` is postTokensRevoke, and `GET /v1/objects/:ref` is getObjectsByRef. */
function operationIdOf(method: string, url: string): string {
  const path = url
    .replace(/^\/v1/, "")
    .replace(/:(\w+)$/, "by/$1")
    .replace(/:\w+/g, "");
  const words = path.match(/[a-z0-9]+/gi) ?? [];
  return method.toLowerCase() + words.map((word) => word.charAt(0).toUpperCase() + word.slice(1)).join("");
}

/** A route that declares `security` but no permission accepts a token, and does not require one. */
function accessOf({ description = "", security }: FastifySchema, permission: Permission | undefined): FastifySchema {
  if (permission === undefined) return security === undefined ? {} : { security: [{ token: [] }, {}] };
  const allowed = roles.filter((role) => can({ roles: new Set([role]) }, permission));
  return { security: [{ token: [] }], description: `${description} Role: ${allowed.join(" or ")}.`.trim() };
}

type Paths = Record<string, Record<string, { responses: Record<string, object> }>>;

/**
 * Adds the error response to every operation. Its schema is a `$ref`, so that a generated client has one type for all
 * errors.
 */
function addErrors(paths: Paths): void {
  const json = { "application/problem+json": { schema: { $ref: "#/components/schemas/Problem" } } };
  const cbor = { "application/concise-problem-details+cbor": { schema: bodyOf([]) } };
  for (const [path, operations] of Object.entries(paths)) {
    const content = scrapiPath.test(path) ? cbor : json;
    for (const [method, { responses }] of Object.entries(operations))
      responses["default"] = { description: "An error", ...(method !== "head" && { content }) };
  }
}
