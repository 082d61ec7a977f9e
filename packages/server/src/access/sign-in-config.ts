/**
 * `DIR/portal.json`: the OpenID providers for signing in, and which of their claims give which roles (docs/sign-in.md).
 * Secrets are in separate files beside it.
 */
import { readFileSync } from "node:fs";
import { AttestryError, decodeSavedText } from "@attestry/core";
import { type TSchema, Type } from "typebox";
import { type Role, roles } from "./roles.ts";

export interface ProviderConfig {
  /** The provider's id in addresses and in principals' names. */
  readonly id: string;
  /** The label of the portal's button. */
  readonly label: string;
  /** Issuer identifier, as in its ID tokens. */
  readonly issuer: string;
  readonly clientId: string;
  /** File with the client's secret; relative to the data folder. Without it and `clientKeyFile`: a public client. */
  readonly clientSecretFile?: string;
  /** How the secret is sent. Default: `client_secret_post` if the provider lists it. */
  readonly clientSecretMethod?: "client_secret_basic" | "client_secret_post";
  /** PEM file of the key for `private_key_jwt` (RFC 7523), and its `kid` at the provider. */
  readonly clientKeyFile?: string;
  readonly clientKeyId?: string;
  /** Default `openid profile email`. */
  readonly scope?: string;
  /** Further parameters of the authorization request, such as `acr_values`. */
  readonly parameters?: Readonly<Record<string, string>>;
  /** The claim with the user's name; default `email`. If it is missing, `sub` is used. */
  readonly nameClaim?: string;
  /** The claim whose values, a text or a list, are looked up in `roles`. */
  readonly roleClaim: string;
  readonly roles: Readonly<Record<string, readonly Role[]>>;
}

export interface SignInConfig {
  readonly providers: readonly ProviderConfig[];
}

const text = Type.String({ minLength: 1, maxLength: 500 });
const role = Type.Union(roles.map((name) => Type.Literal(name)));
const provider = Type.Object(
  {
    id: Type.String({ pattern: "^[a-z0-9][a-z0-9-]{0,31}$" }),
    label: Type.String({ minLength: 1, maxLength: 60 }),
    issuer: text,
    clientId: text,
    clientSecretFile: Type.Optional(text),
    clientSecretMethod: Type.Optional(Type.Enum(["client_secret_basic", "client_secret_post"])),
    clientKeyFile: Type.Optional(text),
    clientKeyId: Type.Optional(text),
    scope: Type.Optional(text),
    parameters: Type.Optional(Type.Record(Type.String(), text)),
    nameClaim: Type.Optional(text),
    roleClaim: text,
    roles: Type.Record(Type.String({ minLength: 1 }), Type.Array(role, { minItems: 1 })),
  },
  { additionalProperties: false },
);
const schema: TSchema = Type.Object(
  { providers: Type.Array(provider, { maxItems: 20 }) },
  { additionalProperties: false },
);

/** Provider ids that would collide with the routes `/auth/local` and `/auth/logout`. */
const reserved = new Set(["local", "logout"]);
/** Parameters that the protocol itself sets. They cannot be configured, since that could weaken the sign-in. */
const fixedParameters =
  /^(client_id|response_type|response_mode|redirect_uri|scope|state|nonce|code_challenge.*|request.*)$/;

/** No providers when the file does not exist. @throws USAGE, with the member that is wrong */
export async function readSignInConfig(path: string): Promise<SignInConfig> {
  let content: string;
  try {
    content = decodeSavedText(readFileSync(path), "replace");
  } catch (cause) {
    if ((cause as NodeJS.ErrnoException).code === "ENOENT") return { providers: [] };
    throw new AttestryError("USAGE_FILE", `${path} cannot be read.`, { cause });
  }
  return parseSignInConfig(content, path);
}

/** @throws USAGE, with the member that is wrong */
export async function parseSignInConfig(content: string, path: string): Promise<SignInConfig> {
  const wrong = (what: string): AttestryError => new AttestryError("USAGE", `${path}: ${what}`);
  let value: unknown;
  try {
    value = JSON.parse(content);
  } catch {
    throw wrong("this is not JSON.");
  }
  const { Compile } = await import("typebox/compile"); // slow to load, and most notaries have no such file
  const [first] = Compile(schema).Errors(value);
  if (first !== undefined) throw wrong(`${first.instancePath || "the whole"} ${first.message}.`);
  const config = value as SignInConfig;
  const ids = new Set<string>();
  for (const one of config.providers) {
    if (reserved.has(one.id) || ids.has(one.id)) throw wrong(`the id "${one.id}" is reserved or used twice.`);
    ids.add(one.id);
    if (!isTrustworthy(one.issuer)) throw wrong(`the issuer of "${one.id}" must be an https address.`);
    if (one.clientSecretFile !== undefined && one.clientKeyFile !== undefined) {
      throw wrong(`"${one.id}" has both a clientSecretFile and a clientKeyFile.`);
    }
    const fixed = Object.keys(one.parameters ?? {}).find((name) => fixedParameters.test(name));
    if (fixed !== undefined) throw wrong(`"${one.id}" cannot set the parameter ${fixed}.`);
  }
  return config;
}

/** Requires TLS, except for a provider on this machine. */
function isTrustworthy(issuer: string): boolean {
  const url = URL.parse(issuer);
  if (url === null || url.username !== "" || url.search !== "" || url.hash !== "") return false;
  return url.protocol === "https:" || isLocal(url);
}

/** Whether the URL is plain HTTP on this machine. */
export function isLocal({ protocol, hostname }: URL): boolean {
  return protocol === "http:" && /^(localhost|127(\.\d+){3}|\[::1\])$/.test(hostname);
}
