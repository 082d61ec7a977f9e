/**
 * `DIR/portal.json`: the OpenID providers for signing in, and which of their claims give which roles (docs/set-up/sign-in.md).
 * Secrets are in separate files beside it.
 */

import { AttestryError } from "@attestry/core";
import {
  exactObject,
  fileErrorFactory,
  parseSettings,
  recordSchemaOf,
  type Schema,
  textMatching,
  v,
} from "@attestry/core/internal/schema";
import { locateSetting, readSettingsSection } from "@attestry/platform/internal/settings-file";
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
  /** The day on which the secret expires, such as 2028-03-31, or "never". */
  readonly clientSecretExpires?: string;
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

const textUpTo = (maxLength: number): Schema<string> =>
  textMatching((text) => text !== "" && [...text].length <= maxLength, `a text of 1 to ${maxLength} characters`);
const textSchema = textUpTo(500);
const unscopedRoleSchema = textMatching(
  /^[^:]*$/,
  "a role without a case or register: only staff with passkeys can be limited",
);
const roleSchema = v.pipe(unscopedRoleSchema, v.picklist(roles));
const providerSchema = exactObject({
  id: textMatching(/^[a-z0-9][a-z0-9-]{0,31}$/, "a name of up to 32 lower-case letters, digits and hyphens"),
  label: textUpTo(60),
  issuer: textSchema,
  clientId: textSchema,
  clientSecretExpires: v.exactOptional(
    textMatching(
      (text) => text === "never" || (/^\d{4}-\d\d-\d\d$/.test(text) && !Number.isNaN(Date.parse(text))),
      'a day such as 2028-03-31, or "never"',
    ),
  ),
  clientSecretMethod: v.exactOptional(v.picklist(["client_secret_basic", "client_secret_post"])),
  ...v.entriesFromList(
    ["clientSecretFile", "clientKeyFile", "clientKeyId", "scope", "nameClaim"],
    v.exactOptional(textSchema),
  ),
  parameters: v.exactOptional(recordSchemaOf(textSchema)),
  roleClaim: textSchema,
  roles: recordSchemaOf(v.pipe(v.array(roleSchema), v.nonEmpty("it lists no role"))),
});
const configSchema = exactObject({
  providers: v.pipe(v.array(providerSchema), v.maxLength(20, "it lists more than 20")),
});

/** Provider ids that would collide with the routes `/auth/local` and `/auth/logout`. */
const reservedIds = new Set(["local", "logout"]);
/** Parameters that the protocol itself sets. They cannot be configured, since that could weaken the sign-in. */
const reservedParameterPattern =
  /^(client_id|response_type|response_mode|redirect_uri|scope|state|nonce|code_challenge.*|request.*)$/;

const hint = "See docs/set-up/sign-in.md.";

/** Reads the file, and `portal` in the settings. No providers without both. @throws USAGE, with the member that is wrong */
export async function readSignInConfig(path: string): Promise<SignInConfig> {
  const config = readSettingsSection(path, configSchema, hint);
  return config === undefined ? { providers: [] } : checkProviders(config, locateSetting(path, "providers"));
}

/** @throws USAGE, with the member that is wrong */
export async function parseSignInConfig(content: string, path: string): Promise<SignInConfig> {
  return checkProviders(parseSettings(content, configSchema, fileErrorFactory("USAGE", path, hint)), path);
}

function checkProviders(config: SignInConfig, location: string): SignInConfig {
  const usageError = (problem: string): AttestryError => new AttestryError("USAGE", `${location}: ${problem}`);
  const ids = new Set<string>();
  for (const providerConfig of config.providers) {
    if (reservedIds.has(providerConfig.id) || ids.has(providerConfig.id))
      throw usageError(`the id "${providerConfig.id}" is reserved or used twice.`);
    ids.add(providerConfig.id);
    if (!isSecureIssuerUrl(providerConfig.issuer))
      throw usageError(`the issuer of "${providerConfig.id}" must be an https address.`);
    if (isEveryEntraTenant(providerConfig.issuer))
      throw usageError(
        `the issuer of "${providerConfig.id}" admits the accounts of every organization. In place of "common" or "organizations", write your tenant's ID, which Entra shows on your application's Overview page.`,
      );
    if (providerConfig.clientSecretFile !== undefined && providerConfig.clientKeyFile !== undefined) {
      throw usageError(`"${providerConfig.id}" has both a clientSecretFile and a clientKeyFile.`);
    }
    const reservedParameter = Object.keys(providerConfig.parameters ?? {}).find((name) =>
      reservedParameterPattern.test(name),
    );
    if (reservedParameter !== undefined)
      throw usageError(`"${providerConfig.id}" cannot set the parameter ${reservedParameter}.`);
  }
  return config;
}

/** Requires TLS, except for a provider on this machine. */
function isSecureIssuerUrl(issuer: string): boolean {
  const url = URL.parse(issuer);
  if (url === null || url.username !== "" || url.search !== "" || url.hash !== "") return false;
  return url.protocol === "https:" || isLoopbackHttp(url);
}

/**
 * At these addresses Entra ID signs in the users of any tenant, and openid-client accepts their tokens. Another tenant's
 * administrator could then give themselves the claims that the settings map to roles.
 */
function isEveryEntraTenant(issuer: string): boolean {
  const { hostname, pathname } = new URL(issuer);
  return /^login\.microsoftonline\.(com|us)$/.test(hostname) && /^\/+(common|organizations)(\/|$)/i.test(pathname);
}

/** Whether the URL is plain HTTP on this machine. */
export function isLoopbackHttp({ protocol, hostname }: URL): boolean {
  return protocol === "http:" && /^(localhost|127(\.\d+){3}|\[::1\])$/.test(hostname);
}
