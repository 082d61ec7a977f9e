/** Requests that each give one of a route's texts the greatest length that its schema allows. */

import { type Schema, sample } from "../../../registers/test-kit/probes.ts";
import type { Route } from "../../../server/test-kit/simulation/withdrawals/world.ts";
import { columnWidths } from "../../src/db/sql/dialect.ts";

/** One text that a route takes. */
export interface TextInput {
  /** "POST /v1/webhook url" */
  readonly name: string;
  /**
   * Its schema's limit. In a body, then the lengths around each narrower column: a route may refuse what its schema allows.
   * JSON Schema counts code points.
   */
  readonly lengths: readonly number[];
  /** The member's or parameter's own name. */
  readonly member: string;
  toRequest(text: string): { readonly path: string; readonly body: object | undefined };
}

/** Valid values for members and parameters, by their names. Any value will do for the others. */
type ValidValues = Readonly<Record<string, unknown>>;

/** For a text whose schema has no limit. */
const unlimitedLength = 2000;
const columnLengths = [columnWidths.text, 500, columnWidths.text / 2, columnWidths.name, columnWidths.id];

/** @param createValues is called for each request */
export function listTextInputs(route: Route, createValues: () => ValidValues): TextInput[] {
  const parameters = route.parameters.filter((parameter) => parameter.in !== "header");
  const schema: Schema = {
    type: "object",
    properties: {
      ...Object.fromEntries(parameters.map(({ name, schema }) => [name, schema])),
      ...(route.body && { body: route.body }),
    },
    required: [...parameters.flatMap((parameter) => (parameter.in === "path" ? parameter.name : [])), "body"],
  };
  return listTexts(schema, []).map(({ place, maxLength }) => ({
    name: `${route.name} ${place.filter((step) => step !== "body").join(".")}`,
    lengths: [maxLength, ...columnLengths.filter((length) => place[0] === "body" && length < maxLength)],
    member: place.findLast((step) => step !== "0") ?? "",
    toRequest(text) {
      const { body, ...values } = fill(schema, "", { place, text, validValues: createValues() }) as Record<
        string,
        string
      >;
      const path = route.template.replace(/\{([^}]+)\}/g, (_, name) => encodeURIComponent(values[name] ?? "1"));
      const query = Object.entries(values).filter(([name]) => !route.template.includes(`{${name}}`));
      return { path: `${path}?${new URLSearchParams(query)}`, body: route.body && Object(body) };
    },
  }));
}

/** Such as a hash or an id. */
const hasFixedForm = ({ pattern = "" }: Schema): boolean => /\{\d+\}/.test(pattern);

/** The place of each text that has no fixed form. An array's is that of its first item, and a union's that in its first alternative. */
function listTexts(schema: Schema, place: readonly string[]): { place: readonly string[]; maxLength: number }[] {
  const { type, properties = {}, items, anyOf, maxLength = unlimitedLength } = schema;
  if (anyOf?.[0] !== undefined) return listTexts(anyOf[0], place);
  if (items !== undefined) return listTexts(items, [...place, "0"]);
  if (type === "string") return schema.enum === undefined && !hasFixedForm(schema) ? [{ place, maxLength }] : [];
  return Object.entries(properties).flatMap(([name, member]) => listTexts(member, [...place, name]));
}

interface Filling {
  /** Where the text goes; undefined if it is not below this value. */
  readonly place: readonly string[] | undefined;
  readonly text: string;
  readonly validValues: ValidValues;
}

function fill(schema: Schema, member: string, filling: Filling): unknown {
  const { type, properties = {}, required = [], items, anyOf } = schema;
  const { place, text, validValues } = filling;
  if (place?.length === 0) return text;
  if (place === undefined && member in validValues) return validValues[member];
  if (anyOf?.[0] !== undefined) return fill(anyOf[0], member, filling);
  const below = (step: string): Filling => ({ ...filling, place: place?.[0] === step ? place.slice(1) : undefined });
  if (items !== undefined) return [fill(items, "", below("0"))];
  if (type !== "object") return sample(schema);
  const members = Object.entries(properties).filter(([name]) => required.includes(name) || name === place?.[0]);
  return Object.fromEntries(members.map(([name, inner]) => [name, fill(inner, name, below(name))]));
}
