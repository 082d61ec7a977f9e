/** Credentials for Azure, and mapping its services' errors to ours. */
import { AttestryError } from "@attestry/core";
import type * as Identity from "@azure/identity";
import { loadSdk } from "./sdk.ts";

/** Settings that the drivers share. */
export interface AccountOptions {
  /**
   * The service's address. Azure Government and other clouds differ only in it:
   * "https://ACCOUNT.blob.core.usgovcloudapi.net", "https://ACCOUNT.documents.azure.us:443".
   */
  readonly endpoint: string;
  /**
   * The account's key. Without one, Entra ID is used through DefaultAzureCredential. For Azure Government, set its
   * authority in AZURE_AUTHORITY_HOST.
   */
  readonly key?: string | undefined;
  /** Time-out of one call, including its retries, in ms. Default 60 s. */
  readonly patience?: number | undefined;
}

export const defaultTimeoutMs = 60_000;

/**
 * Other machines are only contacted over TLS. The message does not repeat the address: it may contain a signature.
 * @throws USAGE
 */
export function checkAddress(text: string): URL {
  const url = URL.parse(text);
  const isLocal = ["localhost", "127.0.0.1", "[::1]"].includes(url?.hostname ?? "");
  if (url?.protocol === "https:" || (url?.protocol === "http:" && isLocal)) return url;
  throw new AttestryError("USAGE", "The address of a service of Azure begins with https://.");
}

/** Entra ID: a managed identity, a workload identity, the environment, or the user of `az login`. @throws USAGE */
export function createEntraCredential(): Identity.DefaultAzureCredential {
  const { DefaultAzureCredential } = loadSdk<typeof Identity>("@azure/identity");
  return new DefaultAzureCredential();
}

/** The parts of a service's error that are safe to show: no requests, addresses or tokens. */
export interface ServiceFailure {
  /** The HTTP status; undefined without an answer. */
  readonly status: number | undefined;
  /** The error code of the service or the system: "AuthorizationFailure", "ECONNREFUSED". */
  readonly reason: string;
}

/**
 * Reads the status and code from an error of Microsoft's libraries. Storage and Key Vault put the status in
 * `statusCode`, and Cosmos DB puts it in `code`.
 */
export function failureOf(error: unknown): ServiceFailure {
  const { statusCode, code, name } = error as { statusCode?: unknown; code?: unknown; name?: unknown };
  const status = [statusCode, code].find((value) => typeof value === "number" && value >= 400 && value < 600);
  const reason = [code, name, status].find((value) => typeof value === "string" && /^\w+$/.test(value)) ?? status;
  return { status: status as number | undefined, reason: String(reason ?? "unknown reason") };
}

/** Describes a service's failure in one sentence. */
export function describeFailure(service: string, { status, reason }: ServiceFailure): string {
  if (status === 401 || status === 403)
    return `${service} refused (${status} ${reason}). Check the key, or the roles of this machine's identity (docs/reference/deployment.md#azure-credentials).`;
  if (status !== undefined) return `${service} refused (${status} ${reason}).`;
  if (!/^(CredentialUnavailable|(Aggregate)?Authentication(Required)?)Error$/.test(reason))
    return `${service} cannot be reached (${reason}).`;
  return `${service} was not asked, since Entra ID returns no token here (${reason}). Give this machine a managed identity, or sign in with az login.`;
}

/** The error for a service that failed. */
export function toStorageError(service: string, error: unknown): AttestryError {
  const failure = failureOf(error);
  return new AttestryError("UNAVAILABLE_STORAGE", describeFailure(service, failure), { data: { ...failure } });
}

/** How many requests for small items are sent at once. */
export const requestsAtOnce = 16;
