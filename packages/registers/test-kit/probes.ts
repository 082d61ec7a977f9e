/** Requests to every route of a notary's `/openapi.json`, made from its schemas, and their answers in comparable form. */

import { X509Certificate } from "node:crypto";
import { Agent, type IncomingHttpHeaders, type IncomingMessage, type RequestOptions, request } from "node:http";
import { decodeBase64Url, encodeBase64Url } from "@attestry/core";
import { ifValid } from "@attestry/core/internal/fallback";
import {
  answerHash,
  type Change,
  encodeStep,
  parseRegisteredStep,
  parseStep,
  writeApproval,
} from "@attestry/core/register";
import { parseRevocationList } from "@attestry/core/revocation";
import { parseCertificate } from "@attestry/core/timestamp";
import type { HiddenRoute } from "../../server/test-kit/http/routes.ts";
import type { Person } from "./register.ts";

export interface Schema {
  readonly $ref?: string;
  readonly type?: string;
  readonly properties?: Readonly<Record<string, Schema>>;
  readonly required?: readonly string[];
  readonly items?: Schema;
  readonly anyOf?: readonly Schema[];
  readonly enum?: readonly unknown[];
  readonly pattern?: string;
  readonly minimum?: number;
  readonly maxLength?: number;
}

interface Operation {
  readonly description?: string;
  readonly responses?: Readonly<Record<string, { readonly content?: object }>>;
  readonly parameters?: readonly { readonly name: string; readonly in: string; readonly schema: Schema }[];
  readonly requestBody?: { readonly content: Readonly<Record<string, { readonly schema?: Schema }>> };
}

export interface OpenApi {
  readonly paths: Readonly<Record<string, Readonly<Record<string, Operation>>>>;
  readonly components?: { readonly schemas?: Readonly<Record<string, Schema>> };
}

/** The schema with the components that it refers to in their places. */
export function resolve(schema: Schema, components: OpenApi["components"]): Schema {
  return JSON.parse(JSON.stringify(schema), (_, value: Schema | null) => {
    if (typeof value?.$ref !== "string") return value;
    const named = components?.schemas?.[value.$ref.replace(/.*\//, "")];
    if (named === undefined) throw new Error(`${value.$ref} does not exist`);
    return resolve(named, components);
  });
}

export interface Probe {
  /** "POST /v1/registers/{register}/orders" */
  readonly route: string;
  readonly method: string;
  readonly path: string;
  /** The values of the path's parameters. */
  readonly params: Readonly<Record<string, string>>;
  /** The schema of its JSON body, if it takes one. */
  readonly schema: Schema | undefined;
}

/** Values worth trying for a parameter of that name; undefined: any value that its schema allows. */
export type Candidates = (
  name: string,
  register: string | undefined,
  template: string,
) => readonly string[] | undefined;

/** Every combination of a route's path parameters, without a query and with each query parameter by itself. */
export function listProbes({ paths, components }: OpenApi, candidates: Candidates): Probe[] {
  return Object.entries(paths).flatMap(([template, operations]) =>
    Object.entries(operations).flatMap(([verb, { parameters = [], requestBody }]) => {
      const valuesOf = (
        { name, schema }: (typeof parameters)[number],
        register: string | undefined,
      ): readonly string[] => candidates(name, register, template) ?? [String(sample(schema))];
      let combinations: Record<string, string>[] = [{}];
      for (const one of parameters.filter((parameter) => parameter.in === "path"))
        combinations = combinations.flatMap((known) =>
          valuesOf(one, known["register"]).map((value) => ({ ...known, [one.name]: value })),
        );
      const method = verb.toUpperCase();
      const body = requestBody?.content["application/json"]?.schema;
      const schema = body && resolve(body, components);
      return combinations.flatMap((params) => {
        const path = template.replace(/\{([^}]+)\}/g, (_, name: string) => encodeURIComponent(params[name] ?? "x"));
        const queries = parameters
          .filter((one) => one.in === "query")
          .flatMap((one) =>
            valuesOf(one, params["register"]).map((value) => `?${new URLSearchParams({ [one.name]: value })}`),
          );
        return ["", ...queries].map((query) => ({
          route: `${method} ${template}`,
          method,
          path: path + query,
          params,
          schema,
        }));
      });
    }),
  );
}

/** @param valuesOf what to put in place of a route's parameters */
export function listHiddenProbes(
  routes: readonly HiddenRoute[],
  valuesOf: (url: string) => readonly string[],
): Probe[] {
  return routes.flatMap(({ method, url }) =>
    valuesOf(url).map((value) => {
      const path = url.replace(/:\w+|\*/g, value);
      return { route: `${method} ${url}`, method, path, params: {}, schema: undefined };
    }),
  );
}

/** A value that the schema allows, with only the required members. */
export function sample(schema: Schema): unknown {
  const { type, properties = {}, required = [], items, anyOf, pattern = "", minimum = 1 } = schema;
  if (schema.enum !== undefined) return schema.enum[0];
  if (anyOf?.[0] !== undefined) return sample(anyOf[0]);
  if (type === "object") return Object.fromEntries(required.map((name) => [name, sample(properties[name] ?? {})]));
  if (type === "array") return [sample(items ?? {})];
  if (type === "integer" || type === "number") return minimum;
  if (type === "boolean") return false;
  return pattern.includes("{64}") ? "1".repeat(64) : "AA";
}

export interface Signing {
  readonly who: Person;
  /**
   * The hash that approvers of the route's application or order sign. A stranger should not know it, but this test
   * gives it to them.
   */
  readonly hash: string;
  /** Steps to apply for. */
  readonly drafts: readonly Uint8Array[];
}

/** The request bodies to try: junk, a well-formed body, and whatever a stranger can sign or apply for on that route. */
export async function bodiesFor(
  { method, path, schema }: Probe,
  { who, hash, drafts }: Signing,
): Promise<(string | undefined)[]> {
  if (method === "GET" || method === "HEAD") return [undefined];
  if (schema === undefined) return ["{"];
  const { properties = {} } = schema;
  const plain = sample(schema) as object;
  const bodies: object[] = [{ junk: 1 }, plain];
  // Names an unknown holder, since the plain body would be a successful erasure.
  if ("holders" in properties) bodies[1] = { ...plain, holders: ["Nobody"] };
  if ("step" in properties) bodies.push(...drafts.map((draft) => ({ step: encodeBase64Url(draft) })));
  if ("signature" in properties) {
    const kind = path.endsWith("objections") ? "objection" : path.endsWith("refusal") ? "refusal" : "withdrawal";
    const signed = "reason" in properties ? answerHash({ kind, about: hash, reason: "AA" }) : hash;
    for (const one of [signed, "2".repeat(64)]) bodies.push({ ...plain, ...writeApproval(await who.sign(one)) });
  }
  return bodies.map((body) => JSON.stringify(body));
}

/** A step for each of these records and versions. */
export function draftsOf(
  about: { readonly register: string; readonly rules: string; readonly applicant: string },
  records: readonly string[],
  steps: readonly (readonly [name: string, version: number, change: readonly Change[]])[],
): Uint8Array[] {
  const rest = { instruments: ["1".repeat(64)], at: { number: 0, time: 0 } };
  return records.flatMap((record) =>
    steps.map(([name, version, change]) => encodeStep({ ...about, ...rest, record, name, version, change })),
  );
}

export interface Answer {
  readonly status: number;
  readonly headers: IncomingHttpHeaders;
  readonly body: Buffer;
}

/** Sends one request. This is much cheaper than `fetch`, which matters for thousands of requests. */
export async function exchange(url: string, options: RequestOptions, body?: string | Buffer): Promise<Answer> {
  const response = await new Promise<IncomingMessage>((resolve, reject) =>
    request(url, { ...options, agent }, resolve)
      .on("error", reject)
      .end(body),
  );
  return { status: response.statusCode ?? 0, headers: response.headers, body: Buffer.concat(await response.toArray()) };
}

const agent = new Agent({ keepAlive: true });

/** What a certificate says after its serial number, which is random. */
function certified(base64: string): string {
  const der = Buffer.from(base64, "base64");
  const content = Buffer.from(parseCertificate(new Uint8Array(der)).raw.signed).toString("hex");
  return content.split(new X509Certificate(der).serialNumber.toLowerCase())[1] as string;
}

/** Bodies with certificates, which have a random length. All that they say is compared in its place. */
const signedContent: Readonly<Record<string, (text: string) => string>> = {
  "application/pem-certificate-chain": (text) =>
    (text.match(/(?<=BEGIN CERTIFICATE-----)[^-]+/g) ?? []).map(certified).join(),
  "application/statuslist+jwt"(text) {
    if (text === "") return "";
    const [header, payload] = text.split(".", 2).map((part) => JSON.parse(Buffer.from(part, "base64url").toString()));
    return JSON.stringify([{ ...header, x5c: header.x5c.map(certified) }, payload]);
  },
};

/** Status, headers and body, without times and random values. Of a binary body only the length can be compared. */
export function comparable({ status, headers, body }: Answer): string {
  // A revocation list's ECDSA signature has a random length, so the signed content is compared.
  if (headers["content-type"] === "application/pkix-crl")
    return `${status} ${body.length === 0 ? "" : Buffer.from(parseRevocationList(body).raw.signed).toString("hex")}`;
  const signed = signedContent[headers["content-type"] ?? ""];
  const isText = /json|text|xml/.test(headers["content-type"] ?? "");
  const text = isText
    ? body.toString().replace(/"step":"([\w-]{100,})"/g, (_, step: string) => readable(step))
    : (signed?.(body.toString()) ?? `${body.length} bytes`);
  const lines = Object.entries(headers)
    .filter(([name]) => name !== "date" && !(signed && name === "content-length"))
    .map(([name, value]) => `${name}: ${value}`);
  return withoutRandom([status, ...lines, text].join("\n"));
}

export function withoutRandom(text: string): string {
  return text
    .replace(/\d{4}-\d\d-\d\dT[\d:.]+Z|\b1[7-9]\d{8}(\d{3})?\b/g, "TIME")
    .replace(/127\.0\.0\.1:\d+/g, "HOST")
    .replace(/[\w+/-]{32,}=*/g, (word) => (isRandom(word) ? "RANDOM" : word));
}

/** Tells base64 from a URL path. Base64 may lack digits, and may contain "v1/", but it does not begin like a path. */
const isRandom = (word: string): boolean => /[\dA-Z]/.test(word) && !/^[a-z]*\/(v1|registers)\//.test(word);

/** A step; or a registered one, without its signatures, which are random. */
function readable(step: string): string {
  const bytes = decodeBase64Url(step);
  const registered = ifValid(() => parseRegisteredStep(bytes));
  return JSON.stringify([parseStep(registered?.step ?? bytes), registered?.approvals.length, registered?.orders]);
}

export function firstDifference(a: string, b: string): string {
  const at = Math.max(0, [...a].findIndex((letter, index) => letter !== b[index]) - 60);
  return `${a.slice(at, at + 160)}  ≠  ${b.slice(at, at + 160)}`.replaceAll("\n", " ");
}
