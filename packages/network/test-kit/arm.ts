/** Microsoft's published schemas of templates and forms, made strict so that a misspelt property fails. */
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { Ajv } from "ajv";
import { findSamples } from "../../core/test-kit/samples.ts";

const schemas = findSamples("arm-schemas");
/** The reason to skip tests that need the schemas; `false` if the schemas are present. */
export const noSchemas: string | false = schemas.skip;

const base = "https://schema.management.azure.com/schemas/";

export interface Resource {
  readonly type: string;
  readonly apiVersion: string;
}

// biome-ignore lint/suspicious/noExplicitAny: schemas are walked as they come
export type Schema = any;

/**
 * The schemas are draft 4 and allow unknown properties. ajv reads later drafts, which spell ids and exclusive bounds
 * differently.
 */
function adapt(schema: Schema, closed: boolean): Schema {
  if (typeof schema !== "object" || schema === null) return schema;
  if (Array.isArray(schema)) return schema.map((item) => adapt(item, closed));
  const copy = Object.fromEntries(Object.entries(schema).map(([name, value]) => [name, adapt(value, closed)]));
  if (typeof copy["id"] === "string") delete copy["id"];
  delete copy["$schema"];
  for (const bound of ["exclusiveMinimum", "exclusiveMaximum"])
    if (typeof copy[bound] === "boolean") delete copy[bound];
  if (typeof copy["$ref"] === "string") copy["$ref"] = copy["$ref"].replace("http:", "https:");
  const isOpen = !["additionalProperties", "allOf", "oneOf", "anyOf"].some((name) => name in copy);
  return closed && copy["type"] === "object" && copy["properties"] && isOpen
    ? { ...copy, additionalProperties: false }
    : copy;
}

export interface ArmSchemas {
  /** Returns one line for each problem. */
  checkForm(form: unknown): string[];
  checkResource(resource: Resource): string[];
}

export function openSchemas(): ArmSchemas {
  const ajv = new Ajv({ strict: false, allErrors: true, validateFormats: false, logger: false });
  const loaded = new Map<string, Schema>();
  const load = (path: string): Schema => {
    if (loaded.has(path)) return loaded.get(path);
    const text = readFileSync(schemas.path(path), "utf8").replace(/^\uFEFF/, "");
    const schema = adapt(JSON.parse(text), path.includes("/Microsoft."));
    for (const definition of Object.values<Schema>(schema.resourceDefinitions ?? {})) {
      const everywhere = [
        "dependsOn",
        "condition",
        "copy",
        "scope",
        "comments",
        "tags",
        "zones",
        "identity",
        "sku",
        "location",
      ];
      for (const name of everywhere) definition.properties[name] ??= {};
    }
    loaded.set(path, schema);
    ajv.addSchema(schema, base + path);
    for (const [, reference = ""] of JSON.stringify(schema).matchAll(/"\$ref":"([^"#]+)/g)) {
      load(new URL(reference, base + path).href.slice(base.length));
    }
    return schema;
  };
  const errorsOf = (reference: string, value: unknown): string[] => {
    const validate = ajv.compile({ $ref: base + reference });
    if (validate(value)) return [];
    return (validate.errors ?? [])
      .slice(0, 10)
      .map((error) => `${error.instancePath} ${error.message} ${JSON.stringify(error.params)}`);
  };
  return {
    checkForm: (form: unknown): string[] => {
      const path = "0.1.2-preview/CreateUIDefinition.MultiVm.json";
      load(path);
      return errorsOf(path, form);
    },
    checkResource: function check(resource: Resource): string[] {
      // The set lacks these schemas. `npm run test:real -- azure` checks them with the types of Microsoft's Bicep.
      if (/^Microsoft\.(Insights|Resources)\//.test(resource.type))
        return ((resource as Schema).properties.template?.resources ?? []).flatMap(check);
      const [provider = ""] = resource.type.split("/");
      const files = existsSync(schemas.path(resource.apiVersion)) ? readdirSync(schemas.path(resource.apiVersion)) : [];
      for (const file of files.filter((name) => name.startsWith(provider))) {
        const path = `${resource.apiVersion}/${file}`;
        const known = Object.entries<Schema>(load(path).resourceDefinitions ?? {});
        const found = known.find(([, one]) => one.properties?.type?.enum?.includes(resource.type));
        if (found !== undefined) return errorsOf(`${path}#/resourceDefinitions/${found[0]}`, resource);
      }
      return [`no ${resource.type} at ${resource.apiVersion}`];
    },
  };
}

/**
 * The pairs of a PostgreSQL server's child resources that Azure would deploy at the same time. The server refuses the
 * second with `ServerIsBusy` (github.com/Azure/bicep-registry-modules/issues/4289, API version 2025-08-01 too:
 * github.com/Azure/azure-postgresql/issues/134).
 */
export function findBusyServer(resources: readonly Schema[]): string[][] {
  const children = resources.filter(({ type }) => type.startsWith("Microsoft.DBforPostgreSQL/flexibleServers/"));
  const awaits = (one: Schema, other: Schema): boolean => one.dependsOn.join().includes(`'${other.type}'`);
  return children.flatMap((one, at) =>
    children
      .slice(0, at)
      .flatMap((other) => (awaits(one, other) || awaits(other, one) ? [] : [[other.type, one.type]])),
  );
}
