/** Evaluates the expressions of an Azure template (learn.microsoft.com/azure/azure-resource-manager/templates/template-functions). */
import { hash } from "node:crypto";
import type { Json } from "../program.ts";

type Functions = Readonly<Record<string, (...args: Json[]) => unknown>>;

const pureFunctions: Functions = {
  concat: (...parts) => parts.join(""),
  contains: (whole, part) => whole.includes(part),
  createObject: (name, value) => (name === undefined ? {} : { [name]: value }),
  empty: (value) => value.length === 0,
  equals: (left, right) => left === right,
  format: (text, ...values) => text.replace(/\{(\d+)\}/g, (_: string, index: number) => values[index]),
  if: (condition, then, otherwise) => (condition ? then : otherwise),
  max: Math.max,
  mul: (left, right) => left * right,
  not: (value) => !value,
  null: () => null,
  or: (...values) => values.some(Boolean),
  replace: (text, old, replacement) => text.split(old).join(replacement),
  resourceId: (...parts) => parts.join("/"),
  split: (text, separator) => text.split(separator),
  toLower: (text) => text.toLowerCase(),
  uniqueString: (text) => hash("sha256", text).slice(0, 13),
  uriComponent: encodeURIComponent,
  utcNow: () => new Date().toISOString(),
};

/**
 * @param cloudFunctions those that ask Azure, such as `reference`
 * @throws if a parameter is unknown, or is missing and has no default
 */
export function createEvaluator(
  template: Json,
  values: Readonly<Record<string, Json>>,
  cloudFunctions: Functions,
): (value: unknown) => Json {
  for (const name of Object.keys(values))
    if (!(name in template.parameters)) throw new Error(`The template has no parameter ${name}.`);
  for (const [name, parameter] of Object.entries<object>(template.parameters))
    if (!(name in values || "defaultValue" in parameter)) throw new Error(`The parameter ${name} is missing.`);
  const functions: Functions = {
    ...pureFunctions,
    ...cloudFunctions,
    parameters: (name) => values[name] ?? evaluate(template.parameters[name].defaultValue),
    variables: (name) => template.variables[name],
  };
  function evaluate(value: unknown): Json {
    if (typeof value !== "string" || !value.startsWith("[")) return value;
    // Apart from its strings and its functions' names, an expression is JavaScript.
    const code = value
      .slice(1, -1)
      .replace(/'((?:[^']|'')*)'|(\w+)\(/g, (_, text: string, name: string | undefined) =>
        name === undefined ? JSON.stringify(text.replaceAll("''", "'")) : `functions.${name}(`,
      );
    return new Function("functions", `return ${code}`)(functions);
  }
  return evaluate;
}
