/**
 * Fastify's own schema compilers, run at a route's first request instead of at start-up. Compiling all routes takes a third
 * of the processor time of a start.
 */
import { AjvCompiler } from "@fastify/ajv-compiler";
import { SerializerSelector } from "@fastify/fast-json-stringify-compiler";
import type { FastifyServerOptions } from "fastify";

/** A validator or a serializer. A validator leaves its reasons in `errors`. */
type CompiledSchema = ((value: unknown) => unknown) & { readonly errors?: unknown };
type CompilerFactory = (schemas: unknown, options: unknown) => (route: { schema: unknown }) => CompiledSchema;
type SchemaController = NonNullable<FastifyServerOptions["schemaController"]>;

/**
 * Options that halve the time of a route's first request. The schemas are our own, so they need no check against the
 * meta-schema, and ajv's optimizer only shortens the code that it generates.
 */
export const fastAjvOptions = { validateSchema: false, code: { optimize: false } } as const;

/**
 * Compiled schemas by their JSON, since many routes have equal schemas. The JSON suffices as a key because all servers have
 * the same compiler options, and none calls `addSchema`.
 */
const validators = new Map<string, CompiledSchema>();
const serializers = new Map<string, CompiledSchema>();

/**
 * Fastify does not convert header names to lower case for a custom compiler, so schemas must name them in lower case.
 */
export function createLazySchemaController(): SchemaController {
  const compilersFactory = {
    buildValidator: deferCompilation(AjvCompiler() as CompilerFactory, validators),
    buildSerializer: deferCompilation(SerializerSelector() as CompilerFactory, serializers),
  };
  return { compilersFactory } as SchemaController;
}

function deferCompilation(factory: CompilerFactory, cache: Map<string, CompiledSchema>): CompilerFactory {
  return (schemas, options) => (route) => {
    let compiled: CompiledSchema | undefined;
    const run: CompiledSchema = (value) => {
      if (compiled === undefined) {
        const key = JSON.stringify(route.schema);
        compiled = cache.get(key) ?? factory(schemas, options)(route);
        cache.set(key, compiled);
      }
      return compiled(value);
    };
    return Object.defineProperty(run, "errors", { get: () => compiled?.errors });
  };
}
