/**
 * Finds the keys that sign requests to S3, under the names that Amazon's own tools use ("AWS SDKs and Tools Reference
 * Guide", standardized credential providers). Roles come from Amazon's own providers (`role-credentials.ts`).
 */
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { AttestryError, isAttestryError } from "@attestry/core";
import { fallbackIf } from "@attestry/core/internal/fallback";
import { backOff, pause } from "@attestry/core/retry";
import { readSecretFile } from "../system/private-file.ts";
import { describeSystemError } from "../system/system-reason.ts";
import { findRoleKeys } from "./role-credentials.ts";
import { amazonEndpoint, type Environment, parseEndpoint } from "./s3-address.ts";
import { s3ErrorCodeOf, xmlTextOf } from "./s3-xml.ts";

export interface S3Credentials {
  readonly accessKeyId: string;
  readonly secretAccessKey: string;
  readonly sessionToken?: string | undefined;
  /** When to look up the credentials again, in milliseconds of Unix time. */
  readonly renewAt: number;
  /** When temporary credentials end. Until then they outlast a renewal that fails. */
  readonly expiresAt?: number;
}

export interface CredentialSource {
  /** @throws USAGE, USAGE_FILE or NOT_FOUND when there are none; UNAVAILABLE_STORAGE when STS gives none */
  get(): Promise<S3Credentials>;
  /** Call it when the service has refused the credentials. The next `get` then looks them up again. */
  invalidate(): void;
}

const fiveMinutesMs = 300_000;
/** After a renewal has failed, the next one waits this long, and keys with less time left are not used. */
const renewalRetryDelayMs = 15_000;

/** @param file a credentials file, which is then the only source */
export function createCredentialSource(env: Environment, region: string, file: string | undefined): CredentialSource {
  let cached: S3Credentials | undefined;
  let pendingLookup: Promise<S3Credentials> | undefined;
  async function renew(): Promise<S3Credentials> {
    try {
      return await (file === undefined ? findCredentials(env, region) : requireProfile(file, "default"));
    } catch (error) {
      const renewAt = Date.now() + renewalRetryDelayMs;
      if (cached?.expiresAt === undefined || cached.expiresAt < renewAt) throw error;
      return { ...cached, renewAt };
    }
  }
  return {
    async get() {
      if (cached !== undefined && Date.now() < cached.renewAt) return cached;
      pendingLookup ??= renew().finally(() => {
        pendingLookup = undefined;
      });
      cached = await pendingLookup;
      return cached;
    },
    invalidate() {
      cached = undefined;
    },
  };
}

async function findCredentials(env: Environment, region: string): Promise<S3Credentials> {
  const { AWS_ACCESS_KEY_ID: id, AWS_SECRET_ACCESS_KEY: secret, AWS_SESSION_TOKEN: token } = env;
  if (id || secret) return parseCredentials("AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY", id, secret, token);
  const { AWS_WEB_IDENTITY_TOKEN_FILE: tokenFile, AWS_ROLE_ARN: role } = env;
  if (tokenFile && role) return assumeRole(env, region, tokenFile, role);
  const configuredFile = env["AWS_SHARED_CREDENTIALS_FILE"];
  const profile = env["AWS_PROFILE"] || "default";
  const home = env["HOME"] || env["USERPROFILE"];
  const path = configuredFile || (home && join(home, ".aws", "credentials"));
  const isAbsent = (error: unknown): boolean => !configuredFile && isAttestryError(error) && error.code === "NOT_FOUND";
  const profileCredentials = path && (await readProfile(path, profile).catch(fallbackIf(isAbsent, undefined)));
  if (profileCredentials) return profileCredentials;
  const keys = await findRoleKeys(env, region);
  if (keys !== undefined) {
    const credentials = parseCredentials(
      "Amazon's provider",
      keys.accessKeyId,
      keys.secretAccessKey,
      keys.sessionToken,
    );
    return keys.expiration === undefined ? credentials : withExpiry(credentials, keys.expiration.getTime());
  }
  if (configuredFile) return requireProfile(configuredFile, profile);
  const message =
    "S3 needs credentials. Name their file in the settings (backupCredentialsFile; for the vault, credentialsFile), or set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY. For a role, run attestry install aws, and on EC2 set AWS_EC2_METADATA_DISABLED=false (docs/reference/deployment.md#s3-credentials).";
  throw new AttestryError("USAGE", message);
}

/**
 * Checks the credentials' characters. A character that a header cannot carry would make `fetch` quote the secret in its
 * error.
 */
function parseCredentials(source: string, id = "", secret = "", token = ""): S3Credentials {
  const accessKeyId = id.trim();
  const secretAccessKey = secret.trim();
  const sessionToken = token.trim();
  if (!/^[!-~]+$/.test(accessKeyId) || secretAccessKey === "" || !/^[!-~]*$/.test(sessionToken))
    throw new AttestryError(
      "USAGE",
      `${source} must have both an access key's id and its secret (docs/reference/deployment.md#s3-credentials).`,
    );
  return { accessKeyId, secretAccessKey, sessionToken: sessionToken || undefined, renewAt: Date.now() + fiveMinutesMs };
}

async function readProfile(path: string, profile: string): Promise<S3Credentials | undefined> {
  const values = new Map<string, string>();
  let section: string | undefined;
  for (const line of (await readSecretFile(path)).split("\n")) {
    section = /^\s*\[([^\]]*)\]/.exec(line)?.[1]?.trim() ?? section;
    const [, name, value = ""] = /^\s*(\w+)\s*=\s*(\S+)/.exec(line) ?? [];
    if (section === profile && name !== undefined) values.set(name.toLowerCase(), value);
  }
  const parts = ["aws_access_key_id", "aws_secret_access_key", "aws_session_token"].map((name) => values.get(name));
  return parts[0] === undefined ? undefined : parseCredentials(`The section [${profile}] of ${path}`, ...parts);
}

async function requireProfile(path: string, profile: string): Promise<S3Credentials> {
  return (await readProfile(path, profile)) ?? parseCredentials(`The section [${profile}] of ${path}`);
}

function withExpiry(credentials: S3Credentials, expiresAt: number): S3Credentials {
  return { ...credentials, expiresAt, renewAt: expiresAt - fiveMinutesMs };
}

/** STS's AssumeRoleWithWebIdentity, which needs no add-on. The token's file changes, so it is read each time. */
async function assumeRole(env: Environment, region: string, tokenFile: string, role: string): Promise<S3Credentials> {
  const token = await readFile(tokenFile, "utf8").catch((cause: unknown) => {
    throw new AttestryError("USAGE_FILE", `${tokenFile} cannot be read: ${describeSystemError(cause)}.`, { cause });
  });
  const endpointText = env["AWS_ENDPOINT_URL_STS"] || env["AWS_ENDPOINT_URL"];
  const url = endpointText ? parseEndpoint(endpointText) : amazonEndpoint("sts", region);
  const body = new URLSearchParams({
    Action: "AssumeRoleWithWebIdentity",
    Version: "2011-06-15",
    RoleArn: role,
    RoleSessionName: env["AWS_ROLE_SESSION_NAME"] || "attestry",
    WebIdentityToken: token.trim(),
  });
  const xml = await requestSts(url, body);
  const readField = (name: string): string | undefined => xmlTextOf(xml ?? "", name);
  const expiresAt = Date.parse(readField("Expiration") ?? "");
  if (Number.isNaN(expiresAt)) {
    const reason = xml === undefined ? "it cannot be reached" : (s3ErrorCodeOf(xml) ?? "its answer is not valid");
    throw new AttestryError("UNAVAILABLE_STORAGE", `${url.host} gave no credentials for ${role}: ${reason}.`);
  }
  const credentials = parseCredentials(
    `The answer of ${url.host}`,
    readField("AccessKeyId"),
    readField("SecretAccessKey"),
    readField("SessionToken"),
  );
  return withExpiry(credentials, expiresAt);
}

/** The last answer of up to three attempts. Undefined if STS cannot be reached. */
async function requestSts(url: URL, body: URLSearchParams): Promise<string | undefined> {
  for (let attempt = 1; ; attempt++) {
    const result = await fetch(url, { method: "POST", body, redirect: "error", signal: AbortSignal.timeout(10_000) })
      .then(async (response) => ({ status: response.status, xml: await response.text() }))
      .catch(() => undefined); // harmless: reported
    const isBusy =
      result === undefined ||
      result.status >= 429 ||
      /^(IDPCommunicationError|Throttling)/.test(s3ErrorCodeOf(result.xml) ?? "");
    if (!isBusy || attempt === 3) return result?.xml;
    await pause(backOff(attempt, 100, 5000) * Math.random());
  }
}
