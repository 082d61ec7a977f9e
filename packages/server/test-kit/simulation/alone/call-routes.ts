/** Calls any route with seeded input that fits its schema, and that names the county's people, keys and records. */
import type { RouteOptions } from "fastify";
import type { Dice } from "../dice.ts";

/** The part of JSON Schema that the routes use. */
interface Schema {
  readonly type?: string;
  readonly const?: unknown;
  readonly enum?: readonly unknown[];
  readonly anyOf?: readonly Schema[];
  readonly pattern?: string;
  readonly minimum?: number;
  readonly minItems?: number;
  readonly items?: Schema;
  readonly required?: readonly string[];
  readonly properties?: Readonly<Record<string, Schema>>;
  readonly patternProperties?: Readonly<Record<string, Schema>>;
}

/** Texts by the name of the member that takes them. None is an address, so that the notary contacts nobody. */
export type Vocabulary = Readonly<Record<string, readonly string[]>>;

export interface RouteCaller {
  readonly url: string;
  readonly token: string;
  readonly dice: Dice;
  readonly vocabulary: Vocabulary;
}

/** Resolves with the answer's status. */
export async function callRoute(caller: RouteCaller, { method, url, schema }: RouteOptions): Promise<number> {
  const parameters = (schema?.params as Schema | undefined)?.properties ?? {};
  const path = url.replaceAll(/:(\w+)|\*/g, (_, name: string = "") =>
    encodeURIComponent(String(invent(caller, parameters[name] ?? {}, name))),
  );
  const verb = caller.dice.pick([method].flat().filter((name) => name !== "TRACE")) ?? "GET";
  const hasBody = verb !== "GET" && verb !== "HEAD";
  const response = await fetch(caller.url + path, {
    method: verb,
    redirect: "manual",
    headers: { authorization: `Bearer ${caller.token}`, ...(hasBody && { "content-type": "application/json" }) },
    ...(hasBody && { body: JSON.stringify(invent(caller, schema?.body ?? { type: "object" }, "")) }),
  });
  await response.body?.cancel();
  return response.status;
}

function invent(caller: RouteCaller, schema: Schema, name: string): unknown {
  const { dice, vocabulary } = caller;
  if ("const" in schema) return schema.const;
  if (schema.enum !== undefined) return dice.pick(schema.enum);
  if (schema.anyOf !== undefined) return invent(caller, dice.pick(schema.anyOf) ?? {}, name);
  if (schema.type === "boolean") return dice.below(2) === 0;
  if (schema.type === "integer" || schema.type === "number") return (schema.minimum ?? 1) + dice.below(3);
  if (schema.type === "array")
    return Array.from({ length: (schema.minItems ?? 0) + dice.below(3) }, () =>
      invent(caller, schema.items ?? {}, name),
    );
  if (schema.type === "object") {
    const members = Object.entries(schema.properties ?? {}).filter(
      ([member]) => schema.required?.includes(member) || dice.below(3) === 0,
    );
    for (const valueSchema of Object.values(schema.patternProperties ?? {}))
      members.push([dice.pick(vocabulary["office"] ?? []) ?? "", valueSchema]);
    return Object.fromEntries(members.map(([member, memberSchema]) => [member, invent(caller, memberSchema, member)]));
  }
  const fits = (text: string): boolean => new RegExp(schema.pattern ?? "", "u").test(text);
  return (
    dice.pick(vocabulary[name]?.filter(fits) ?? []) ?? dice.pick(Object.values(vocabulary).flat().filter(fits)) ?? "x"
  );
}
