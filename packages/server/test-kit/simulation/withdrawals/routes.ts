/** Every route of the notary, from its OpenAPI description and its router, and requests that aim at one thing. */

import { type OpenApi, resolve, type Schema, sample } from "../../../../registers/test-kit/probes.ts";
import type { HiddenRoute } from "../../http/routes.ts";
import type { Parameters, Request, Route } from "./world.ts";

const placeholder = /\{([^}]+)\}/g;

export function listRoutes({ paths, components }: OpenApi, hidden: readonly HiddenRoute[]): Route[] {
  const described = Object.entries(paths).flatMap(([template, operations]) =>
    Object.entries(operations).map(([method, { description = "", parameters = [], requestBody, responses }]) => {
      const body = requestBody?.content["application/json"]?.schema;
      const roles = /Role: (.*)\.$/m.exec(description)?.[1]?.split(" or ");
      const producesPdf = "application/pdf" in (responses?.["200"]?.content ?? {});
      return {
        method: method.toUpperCase(),
        template,
        roles,
        parameters,
        producesPdf,
        body: body && resolve(body, components),
      };
    }),
  );
  const others = hidden.map(({ method, url, body }) => {
    const template = url.replace(/:(\w+)/g, "{$1}");
    return { method, template, roles: undefined, parameters: [], producesPdf: false, body: body as Schema | undefined };
  });
  return [...described, ...others].map((route) => ({
    ...route,
    name: `${route.method} ${route.template}`,
    pattern: new RegExp(`^${route.template.replace(placeholder, "[^/]+")}(\\?|$)`),
  }));
}

/**
 * One request for each combination of the values in the path, and one more for each value that fits into the query.
 * Whatever else the route requires gets a value that its schema allows.
 */
export function listRequests({ method, template, parameters, body }: Route, values: Parameters): Request[] {
  let paths = [template];
  for (const [text, name = ""] of template.matchAll(placeholder)) {
    const schema = parameters.find((parameter) => parameter.name === name)?.schema ?? {};
    const choices = values[name] ?? [String(sample(schema))];
    paths = paths.flatMap((path) => choices.map((value) => path.replace(text, encodeURIComponent(value))));
  }
  const queries = parameters
    .filter((parameter) => parameter.in === "query")
    .flatMap(({ name }) => (values[name] ?? []).map((value) => `?${new URLSearchParams({ [name]: value })}`));
  const json = body && JSON.stringify(fillBody(body, values));
  return paths.flatMap((path) => ["", ...queries].map((query) => ({ method, path: path + query, body: json })));
}

function fillBody(schema: Schema, values: Parameters): object {
  const known = Object.entries(schema.properties ?? {}).flatMap(([name, { type }]) => {
    const value = type === "array" ? values[name] : values[name]?.[0];
    return value === undefined ? [] : [[name, value]];
  });
  return { ...(sample(schema) as object), ...Object.fromEntries(known) };
}
