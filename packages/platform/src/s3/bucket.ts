/** A small client for one bucket of Amazon S3, or of a server that speaks its API (docs/set-up/storage.md). */
import { AttestryError } from "@attestry/core";
import { type BucketListing, createBucketListing } from "./bucket-listing.ts";
import { createObjectLock, type ObjectLock, serverTimeOf } from "./object-lock.ts";
import { type Environment, endpointFromEnv, isRegion, parseEndpoint, parseS3Address } from "./s3-address.ts";
import { createCredentialSource } from "./s3-credentials.ts";
import { type EncryptionOptions, toEncryptionHeaders } from "./s3-encryption.ts";
import { createS3Client, maxObjectBytes, type S3Response } from "./s3-requests.ts";
import { xmlTextOf } from "./s3-xml.ts";

export interface BucketOptions extends EncryptionOptions {
  /** `s3://BUCKET` or `s3://BUCKET/FOLDER` */
  readonly url: string;
  /** Default: `AWS_ENDPOINT_URL_S3`, `AWS_ENDPOINT_URL`, or Amazon's. */
  readonly endpoint?: string | undefined;
  /** Default: `AWS_REGION`, `AWS_DEFAULT_REGION`, or us-east-1. */
  readonly region?: string | undefined;
  /** A file in the format of `~/.aws/credentials`. Default: the credentials that the environment names. */
  readonly credentialsFile?: string | undefined;
  /** The environment variables. Default: those of this process. */
  readonly env?: Environment | undefined;
  /** For how many milliseconds a request is tried. Default: a minute. */
  readonly patience?: number | undefined;
}

export interface PutOptions {
  /** Writes only if no file has that name. */
  readonly ifNoneMatch?: boolean | undefined;
  /** Writes only if the existing file has this `etag`. */
  readonly ifMatch?: string | undefined;
  readonly contentType?: string | undefined;
  readonly cacheControl?: string | undefined;
}

export interface Stored {
  readonly etag: string;
  /** Undefined in a bucket without versioning. */
  readonly versionId: string | undefined;
}

/** Names are relative to the address's folder. Errors of every call: UNAVAILABLE_STORAGE; USAGE without credentials. */
export interface Bucket extends Pick<BucketListing, "versions">, ObjectLock {
  /**
   * Atomic, and durable when it resolves. Undefined when the condition does not hold. After a lost answer the request
   * is repeated, so the conflicting file may be the one that this call wrote.
   */
  put(name: string, bytes: Uint8Array, options?: PutOptions): Promise<Stored | undefined>;
  /** The current version, or the given one. Undefined when there is none. */
  get(name: string, versionId?: string): Promise<(Stored & { readonly bytes: Uint8Array }) | undefined>;
  /** The names of the current files that begin with the prefix, in order. */
  list(prefix: string): AsyncIterable<string>;
  /**
   * Safe to repeat. Without a version, a bucket with versioning only hides the file.
   * @throws POLICY_RETAINED when Object Lock protects the version
   */
  remove(name: string, versionId?: string): Promise<void>;
  hasObjectLock(): Promise<boolean>;
}

/** Sends nothing yet, and never creates the bucket. @throws USAGE for a wrong address, endpoint, region or encryption */
export function openBucket(options: BucketOptions): Bucket {
  const { env = process.env, patience: timeoutMs = 60_000 } = options;
  const { bucket, prefix } = parseS3Address(options.url);
  const region = options.region ?? (env["AWS_REGION"] || env["AWS_DEFAULT_REGION"] || "us-east-1");
  if (!isRegion(region)) throw new AttestryError("USAGE", "The region of S3 must be a name such as us-east-1.");
  const endpointText = options.endpoint ?? endpointFromEnv(env);
  const endpoint = endpointText ? parseEndpoint(endpointText) : undefined;
  const sseHeaders = toEncryptionHeaders({
    encryption: options.encryption ?? env["ATTESTRY_S3_ENCRYPTION"],
    kmsKey: options.kmsKey ?? env["ATTESTRY_S3_KMS_KEY"],
  });
  const credentials = createCredentialSource(env, region, options.credentialsFile);
  const requests = createS3Client({ bucket, region, endpoint, credentials, timeoutMs });
  const { send, toError } = requests;
  const listing = createBucketListing(requests, prefix);
  const objectLock = createObjectLock(requests, prefix);

  /** A lock and a missing permission both give AccessDenied. The message or the version's headers distinguish them. */
  async function isLocked(key: string, versionId: string, errorResponse: S3Response): Promise<boolean> {
    if (/object lock|WORM/i.test(xmlTextOf(errorResponse.xml, "Message") ?? "")) return true;
    const { headers } = await send({ method: "HEAD", key, query: { versionId } });
    const retainUntilMs = Date.parse(headers.get("x-amz-object-lock-retain-until-date") ?? "");
    return retainUntilMs > serverTimeOf(errorResponse) || headers.get("x-amz-object-lock-legal-hold") === "ON";
  }

  return {
    ...objectLock,
    versions: listing.versions,
    async put(name, body, { ifNoneMatch, ifMatch, contentType = "application/octet-stream", cacheControl } = {}) {
      if (body.length > maxObjectBytes) throw new AttestryError("USAGE", `${name} is larger than 1 GiB.`);
      const conditions = { "if-none-match": ifNoneMatch ? "*" : undefined, "if-match": ifMatch };
      const headers = { ...conditions, ...sseHeaders, "content-type": contentType, "cache-control": cacheControl };
      const response = await send({ method: "PUT", key: prefix + name, headers, body });
      if (response.isSuccess) return versionInfoOf(response);
      if (response.status === 412 || (ifMatch !== undefined && isMissing(response))) return undefined;
      throw toError(response);
    },
    async get(name, versionId) {
      const response = await send({ method: "GET", key: prefix + name, query: { versionId } });
      if (response.isSuccess) return { ...versionInfoOf(response), bytes: response.bytes };
      if (isMissing(response)) return undefined;
      throw toError(response);
    },
    async *list(namePrefix) {
      for await (const { name } of listing.listCurrent(namePrefix)) yield name;
    },
    async remove(name, versionId) {
      const response = await send({ method: "DELETE", key: prefix + name, query: { versionId } });
      if (response.isSuccess || isMissing(response)) return;
      const mayBeLocked = versionId !== undefined && [400, 403].includes(response.status);
      if (!mayBeLocked || !(await isLocked(prefix + name, versionId, response))) throw toError(response);
      throw new AttestryError(
        "POLICY_RETAINED",
        `Object Lock keeps ${name} in the bucket ${bucket} until its lock ends.`,
      );
    },
    hasObjectLock: async () => (await objectLock.readLockConfiguration()) !== undefined,
  };
}

function versionInfoOf({ headers }: S3Response): Stored {
  return { etag: headers.get("etag") ?? "", versionId: headers.get("x-amz-version-id") ?? undefined };
}

/**
 * Whether the answer shows that the file does not exist. Not every 404 does: it may mean a missing bucket, or be a
 * proxy's error page.
 */
function isMissing({ code }: S3Response): boolean {
  return code === "NoSuchKey" || code === "NoSuchVersion";
}
