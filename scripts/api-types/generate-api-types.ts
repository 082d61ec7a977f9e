/** The client's types, from the server's schemas: a TypeScript interface for each `resource`. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { resourceSchemas } from "../../packages/platform/src/http/resource.ts";
import { listServerSources, repositoryRoot } from "../../packages/server/test-kit/server-sources.ts";

export const apiTypesFile: string = join(repositoryRoot, "packages/core/src/client/api-types.ts");

/** The subset of JSON Schema that the server's schemas use. */
export interface JsonSchema {
  readonly title?: string;
  readonly description?: string;
  readonly type?: string;
  readonly const?: unknown;
  readonly enum?: readonly unknown[];
  readonly anyOf?: readonly JsonSchema[];
  readonly items?: JsonSchema;
  readonly minItems?: number;
  readonly maxItems?: number;
  readonly properties?: Readonly<Record<string, JsonSchema>>;
  readonly patternProperties?: Readonly<Record<string, JsonSchema>>;
  readonly required?: readonly string[];
}

/** Optional members of released types that may also be given as `undefined`. In JSON that makes no difference. */
const membersAllowingUndefined: Readonly<Record<string, readonly string[]>> = {
  ApplicationNeed: ["party", "entry"],
  CredentialRequest: ["before", "holderKey"],
  Custody: ["earlier"],
  ErasureRequest: ["fields", "holders"],
  ObjectLabel: ["file", "modifiedAt", "preview", "seconds", "thumbnail"],
  RegisterEntry: ["party", "rank", "amount", "currency"],
  RegisterParcel: ["area", "statedArea"],
};

const header = `// biome-ignore-all format: generated
/**
 * What a notary's HTTP API answers and takes in JSON (docs/develop/vendors.md).
 * Do not edit: \`npm run api-types\` writes this file from the server's schemas.
 */
`;

export async function loadResourceSchemas(): Promise<ReadonlyMap<string, unknown>> {
  for (const file of listServerSources().map((path) => join(repositoryRoot, path)))
    if (readFileSync(file, "utf8").includes("defineResource(")) await import(pathToFileURL(file).href);
  return resourceSchemas;
}

/** The text of `apiTypesFile`. */
export async function generateApiTypes(): Promise<string> {
  const schemas = await loadResourceSchemas();
  const interfaces = [...schemas.keys()].sort().map((name) => {
    const schema = schemas.get(name) as JsonSchema;
    return `${formatComment(schema, "")}export interface ${name} ${formatMembers(schema, "", membersAllowingUndefined[name] ?? [])}\n`;
  });
  return [header, ...interfaces].join("\n");
}

/** @param undefinableMembers the members that also take `undefined` */
function formatMembers(
  { properties = {}, required = [] }: JsonSchema,
  indent: string,
  undefinableMembers: readonly string[],
): string {
  const innerIndent = `${indent}  `;
  const members = Object.entries(properties).map(([name, schema]) => {
    const isOptional = !required.includes(name);
    // The released type allows any string, since a newer notary may have more roles.
    const baseType = name === "roles" ? "readonly string[]" : formatType(schema, innerIndent, undefinableMembers);
    const type = baseType + (undefinableMembers.includes(name) ? " | undefined" : "");
    const comment = schema.title === undefined ? formatComment(schema, innerIndent) : "";
    return `${comment}${innerIndent}readonly ${name}${isOptional ? "?" : ""}: ${type};\n`;
  });
  return `{\n${members.join("")}${indent}}`;
}

function formatType(schema: JsonSchema, indent: string, undefinableMembers: readonly string[]): string {
  const formatPart = (part: JsonSchema = {}): string => formatType(part, indent, undefinableMembers);
  if (schema.title !== undefined) return schema.title;
  if (schema.anyOf !== undefined) return schema.anyOf.map(formatPart).join(" | ");
  const values = "const" in schema ? [schema.const] : schema.enum;
  if (values !== undefined) return values.map((value) => JSON.stringify(value)).join(" | ");
  switch (schema.type) {
    case "array": {
      const { items = {}, minItems, maxItems } = schema;
      if (minItems === 2 && maxItems === 2) return `readonly [${formatPart(items)}, ${formatPart(items)}]`;
      const needsParentheses = items.anyOf !== undefined || items.enum !== undefined || items.type === "array";
      return needsParentheses ? `readonly (${formatPart(items)})[]` : `readonly ${formatPart(items)}[]`;
    }
    case "object":
      if (schema.patternProperties === undefined) return formatMembers(schema, indent, undefinableMembers);
      return `Readonly<Record<string, ${Object.values(schema.patternProperties).map(formatPart).join(" | ")}>>`;
    case "integer":
      return "number";
    default:
      return schema.type ?? "unknown";
  }
}

function formatComment({ description }: JsonSchema, indent: string): string {
  return description === undefined ? "" : `${indent}/** ${description.replaceAll("*/", "*\\/")} */\n`;
}
