/** Checks of answers' types for the client, from the server's schemas. */
import { join } from "node:path";
import { type JsonSchema, loadResourceSchemas } from "./generate-api-types.ts";

export const apiShapesFile: string = join(import.meta.dirname, "../../packages/core/src/client/api-shapes.ts");

/** A member that is added to one of these must be optional, or clients would refuse the answers of older notaries. */
const checkedResources = [
  "ApplicationDocument",
  "ApplicationPage",
  "ApplicationState",
  "CourtOrder",
  "Custody",
  "RegisterProfile",
  "RegisterRecord",
  "RegisterRules",
  "RulesChange",
  "RulesProposal",
  "UnidentifiedParties",
  "VaultObject",
];

const header = `// biome-ignore-all format: generated
/**
 * The types of the members of some answers. A later notary may add members and codes, so those are not checked.
 * Do not edit: \`npm run api-types\` writes this file from the server's schemas.
 */
import { v } from "../json/json-schema.ts";
`;

/** The text of `apiShapesFile`. It has functions, so that a bundle leaves out those that it does not call. */
export async function generateApiShapes(): Promise<string> {
  const schemas = await loadResourceSchemas();
  const functions = checkedResources.map((name) => {
    const members = formatMembers(schemas.get(name) as JsonSchema, "");
    return `export const membersOf${name} = (): v.ObjectEntries => (${members});\n`;
  });
  return [header, ...functions].join("\n");
}

function formatMembers({ properties = {}, required = [] }: JsonSchema, indent: string): string {
  const members = Object.entries(properties).map(([name, schema]) => {
    const shape = formatShape(schema, `${indent}  `);
    return `${indent}  ${name}: ${required.includes(name) ? shape : `v.optional(${shape})`},\n`;
  });
  return `{\n${members.join("")}${indent}}`;
}

function formatShape(schema: JsonSchema, indent: string): string {
  if (schema.anyOf !== undefined) {
    const shapes = [...new Set(schema.anyOf.map((part) => formatShape(part, indent)))];
    return shapes.length === 1 ? shapes.join() : `v.union([${shapes.join(", ")}])`;
  }
  const type = schema.type ?? (schema.enum === undefined ? "unknown" : typeof schema.enum[0]);
  if (type === "array") return `v.array(${formatShape(schema.items ?? {}, indent)})`;
  if (type === "object") return `v.object(${formatMembers(schema, indent)})`;
  return `v.${type === "integer" ? "number" : type}()`;
}
