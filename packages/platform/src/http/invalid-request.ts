/**
 * Describes why a route's schema refused a request: the part of the request, and what is accepted there. The given
 * value is left out: it may be a secret.
 */
import type { FastifySchemaValidationError } from "fastify";

interface JsonSchema {
  readonly type?: string;
  readonly description?: string;
  readonly const?: unknown;
  readonly anyOf?: readonly JsonSchema[];
  readonly properties?: Readonly<Record<string, JsonSchema>>;
  readonly minimum?: number;
  readonly maximum?: number;
  readonly minLength?: number;
  readonly maxLength?: number;
  readonly minItems?: number;
  readonly maxItems?: number;
}

/** A validation error, as ajv returns it with the option `verbose`. */
interface ValidationError extends FastifySchemaValidationError {
  readonly parentSchema?: JsonSchema;
}

const partNames: Readonly<Record<string, string>> = {
  params: "address",
  querystring: "query",
  headers: "headers",
  body: "body",
};

/**
 * The error for a request that a schema refused, in the form that Fastify requires.
 * @param part Fastify's name for the part of the request
 */
export function createInvalidRequestError(errors: readonly ValidationError[], part: string): Error {
  const partName = partNames[part] ?? part;
  const lastError = errors.at(-1);
  if (lastError === undefined) return new Error(`The ${partName} does not have the form that this route accepts.`);
  // For a union of schemas, the union's own error comes last. If one alternative matches except for a member, the error
  // about that member is reported instead.
  const innerError = errors.findLast(({ instancePath }) => instancePath.length > lastError.instancePath.length);
  return new Error(describeError(innerError ?? lastError, partName));
}

function describeError(
  { keyword, instancePath, params, parentSchema = {} }: ValidationError,
  partName: string,
): string {
  const subject = instancePath === "" ? `The ${partName}` : `"${instancePath.slice(1)}" in the ${partName}`;
  if (keyword === "required") return `${subject} lacks "${params["missingProperty"]}".`;
  if (keyword !== "additionalProperties") return `${subject} takes ${describeAccepted(keyword, parentSchema)}.`;
  const extra = String(params["additionalProperty"]).slice(0, 64);
  const allowedNames = Object.keys(parentSchema.properties ?? {});
  return `${subject} takes ${allowedNames.length === 0 ? "nothing" : formatList(allowedNames, "and")}, and no "${extra}".`;
}

function describeAccepted(keyword: string, schema: JsonSchema): string {
  const { type, description, minimum, maximum, minLength, maxLength, minItems, maxItems } = schema;
  const choices = schema.anyOf?.map((variant) => variant.const);
  if (choices?.every((choice) => choice !== undefined)) return formatList(choices, "or");
  if (/Length$/.test(keyword)) return describeRange("characters", minLength, maxLength);
  if (/Items$/.test(keyword)) return describeRange("items", minItems, maxItems);
  if (type === "integer" || type === "number") {
    const numberText = type === "integer" ? "a whole number" : "a number";
    if (minimum !== undefined && maximum !== undefined) return `${numberText} from ${minimum} to ${maximum}`;
    return minimum === undefined ? numberText : `${numberText} from ${minimum} on`;
  }
  if (type !== "boolean" && description !== undefined) return `this: ${description}`;
  return typeDescriptions[type ?? ""] ?? "something of another form";
}

const typeDescriptions: Readonly<Record<string, string>> = {
  string: "text",
  boolean: "true or false",
  array: "a list",
  object: "an object",
};

function describeRange(unit: string, min = 0, max?: number): string {
  if (max === undefined) return `at least ${min} ${unit}`;
  return min === 0 ? `at most ${max} ${unit}` : `${min} to ${max} ${unit}`;
}

function formatList(words: readonly unknown[], conjunction: "and" | "or"): string {
  return words.length === 1 ? String(words[0]) : `${words.slice(0, -1).join(", ")} ${conjunction} ${words.at(-1)}`;
}
