/**
 * Fastify's own schema compilers, run at a route's first request instead of at start-up. Compiling all routes takes a third
 * of the processor time of a start.
 */
import { AjvCompiler } from "@fastify/ajv-compiler";
import { SerializerSelector } from "@fastify/fast-json-stringify-compiler";
import type { FastifyServerOptions } from "fastify";

/** A validator or a serializer. A validator leaves its reasons in `errors`. */
type CompiledSchema = ((value: unknown) => unknown) & { readonly errors?: unknown };
type CompilerFactory = (schemas: unknown, options: unknown) => (route: unknown) => CompiledSchema;
type SchemaController = NonNullable<FastifyServerOptions["schemaController"]>;

/**
 * Options that halve the time of a route's first request. The schemas are our own, so they need no check against the
 * meta-schema, and ajv's optimizer only shortens the code that it generates.
 */
export const fastAjvOptions = { validateSchema: false, code: { optimize: false } } as const;

/**
 * Fastify does not convert header names to lower case for a custom compiler, so schemas must name them in lower case.
 */
export function createLazySchemaController(): SchemaController {
  const compilersFactory = {
    buildValidator: deferCompilation(AjvCompiler() as CompilerFactory),
    buildSerializer: deferCompilation(SerializerSelector() as CompilerFactory),
  };
  return { compilersFactory } as SchemaController;
}

function deferCompilation(factory: CompilerFactory): CompilerFactory {
  return (schemas, options) => (route) => {
    let compiled: CompiledSchema | undefined;
    const run: CompiledSchema = (value) => {
      compiled ??= factory(schemas, options)(route);
      return compiled(value);
    };
    return Object.defineProperty(run, "errors", { get: () => compiled?.errors });
  };
}
