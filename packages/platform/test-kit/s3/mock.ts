/**
 * S3 in memory on loopback, for what SeaweedFS cannot show and for cheap tests. Each rule names its page of the Amazon
 * S3 API Reference or User Guide. It checks a signature's key, region and date; SeaweedFS checks the signature itself.
 */
import { createHash, randomUUID } from "node:crypto";
import { once } from "node:events";
import { createServer, type IncomingMessage } from "node:http";
import type { AddressInfo } from "node:net";
import { buffer } from "node:stream/consumers";
import { element, listFiles, listVersions, type MockVersion } from "./mock-lists.ts";
import { dayMs, formatLockConfiguration, formatRetention, isLockedAt, putRetention } from "./mock-locks.ts";

export interface MockRequest {
  readonly method: string;
  /** Empty for the bucket. */
  readonly key: string;
  readonly query: URLSearchParams;
  readonly headers: IncomingMessage["headers"];
  readonly body: Buffer;
}

export interface MockAnswer {
  readonly status: number;
  readonly headers?: Readonly<Record<string, string | undefined>>;
  readonly body?: string | Uint8Array;
}

/** A test may change these settings at any time. */
export interface MockSettings {
  hasVersions: boolean;
  /** Object Lock with a default retention: new versions are locked. */
  locks: boolean;
  /** The default retention; 0 for none. */
  lockDays: number;
  lockMode: "COMPLIANCE" | "GOVERNANCE";
  /** The most items in a page of a list. */
  pageSize: number;
  region: string;
  accessKeyId: string;
  /** How far its clock is ahead, in milliseconds. */
  ahead: number;
  /** Overrides the mock's answer, unless it returns undefined. */
  intercept: ((request: MockRequest) => MockAnswer | undefined) | undefined;
}

export interface MockS3 extends MockSettings {
  /** `s3://records`, its only bucket. */
  readonly url: string;
  readonly port: number;
  readonly env: Readonly<Record<"AWS_ENDPOINT_URL" | "AWS_ACCESS_KEY_ID" | "AWS_SECRET_ACCESS_KEY", string>>;
  /** The versions of each key, the newest first. */
  readonly files: Map<string, MockVersion[]>;
  /** Advances its clock by the default retention. */
  endLocks(): void;
  /** Deletes every version that is not locked, as anybody with the credentials can. Returns how many. */
  deleteUnlocked(): number;
}

export function refuse(status: number, code: string, more = ""): MockAnswer {
  return { status, body: `<?xml version="1.0" encoding="UTF-8"?>\n<Error>${element("Code", code)}${more}</Error>` };
}

export async function startMockS3(
  t: { after(clean: () => void | Promise<void>): void },
  settings: Partial<MockSettings> = {},
): Promise<MockS3> {
  const server = createServer(async (incoming, response) => {
    const { method = "", headers } = incoming;
    const { pathname, searchParams: query } = new URL(incoming.url ?? "", "http://127.0.0.1");
    const [, bucket, ...parts] = pathname.split("/").map(decodeURIComponent);
    const body = await buffer(incoming).catch(() => undefined);
    if (body === undefined) return;
    const request = { method, key: parts.join("/"), query, headers, body };
    const answer =
      s3.intercept?.(request) ??
      checkSignature(s3, request) ??
      (bucket === "records" ? serve(s3, request) : refuse(404, "NoSuchBucket"));
    const all = { date: new Date(Date.now() + s3.ahead).toUTCString(), ...answer.headers };
    for (const [name, value] of Object.entries(all)) if (value !== undefined) response.setHeader(name, value);
    response.writeHead(answer.status).end(answer.body);
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  t.after(() => server.close().closeAllConnections());
  const { port } = server.address() as AddressInfo;
  const s3: MockS3 = {
    hasVersions: settings.locks ?? false,
    locks: false,
    pageSize: 1000,
    region: "us-east-1",
    ahead: 0,
    lockDays: 30,
    lockMode: "COMPLIANCE",
    accessKeyId: "notary",
    intercept: undefined,
    ...settings,
    url: "s3://records",
    port,
    env: { AWS_ENDPOINT_URL: `http://127.0.0.1:${port}`, AWS_ACCESS_KEY_ID: "notary", AWS_SECRET_ACCESS_KEY: "hush" },
    files: new Map(),
    endLocks() {
      s3.ahead += s3.lockDays * dayMs + 2000;
    },
    deleteUnlocked() {
      const requests = [...s3.files].flatMap(([key, versions]) =>
        versions.map(({ id }) => ({ key, query: new URLSearchParams({ versionId: id }) })),
      );
      return requests.filter((request) => remove(s3, request).status === 204).length;
    },
  };
  return s3;
}

/** "Authenticating Requests (AWS Signature Version 4)", "Error responses" */
function checkSignature(s3: MockS3, { headers, body }: MockRequest): MockAnswer | undefined {
  const [, id, region] = /Credential=([^/]+)\/\d{8}\/([^/]+)\/s3\//.exec(headers.authorization ?? "") ?? [];
  if (id === undefined) return refuse(403, "AccessDenied");
  if (id !== s3.accessKeyId) return refuse(403, "InvalidAccessKeyId");
  if (region !== s3.region) return refuse(400, "AuthorizationHeaderMalformed", element("Region", s3.region));
  const signed = Date.parse(String(headers["x-amz-date"]).replace(/(....)(..)(..T..)(..)/, "$1-$2-$3:$4:"));
  if (!(Math.abs(signed - Date.now() - s3.ahead) <= 15 * 60_000)) return refuse(403, "RequestTimeTooSkewed");
  const digest = createHash("sha256").update(body).digest();
  if (headers["x-amz-content-sha256"] !== digest.toString("hex")) return refuse(400, "XAmzContentSHA256Mismatch");
  const checksum = headers["x-amz-checksum-sha256"];
  return checksum === undefined || checksum === digest.toString("base64") ? undefined : refuse(400, "BadDigest");
}

function serve(s3: MockS3, request: MockRequest): MockAnswer {
  const { method, key, query } = request;
  if (key !== "" && query.has("retention")) return serveRetention(s3, request);
  if (key !== "")
    return method === "PUT" ? put(s3, request) : method === "DELETE" ? remove(s3, request) : get(s3, request);
  if (query.has("versions")) return { status: 200, body: listVersions(s3.files, query, s3.pageSize) };
  if (query.has("versioning")) {
    const status = s3.hasVersions ? element("Status", "Enabled") : "";
    return { status: 200, body: `<VersioningConfiguration>${status}</VersioningConfiguration>` };
  }
  if (query.has("list-type")) return { status: 200, body: listFiles(s3.files, query, s3.pageSize) };
  if (!s3.locks) return refuse(404, "ObjectLockConfigurationNotFoundError");
  return { status: 200, body: formatLockConfiguration(s3.lockMode, s3.lockDays) };
}

const nowOf = ({ ahead }: MockS3): number => Date.now() + ahead;

const hasChecksum = (headers: MockRequest["headers"]): boolean =>
  Boolean(headers["content-md5"] || (headers["x-amz-sdk-checksum-algorithm"] && headers["x-amz-checksum-sha256"]));

/** GetObjectRetention, PutObjectRetention. Without a version's id they mean the newest version. */
function serveRetention(s3: MockS3, { method, key, query, headers, body }: MockRequest): MockAnswer {
  if (!s3.locks || (method === "PUT" && !hasChecksum(headers))) return refuse(400, "InvalidRequest");
  const wanted = query.get("versionId");
  const version = s3.files.get(key)?.find(({ id }) => wanted === null || id === wanted);
  if (version === undefined) return refuse(404, wanted === null ? "NoSuchKey" : "NoSuchVersion");
  if (version.bytes === undefined) return refuse(405, "MethodNotAllowed");
  if (method === "GET")
    return version.lock
      ? { status: 200, body: formatRetention(version.lock) }
      : refuse(404, "NoSuchObjectLockConfiguration");
  const refusal = putRetention(version, body.toString(), nowOf(s3));
  return refusal === undefined ? { status: 200 } : refuse(...refusal);
}

const headersOf = ({ id, etag }: MockVersion) => ({ etag, "x-amz-version-id": id === "null" ? undefined : id });

/** PutObject; "How to prevent object overwrites with conditional writes" */
function put(s3: MockS3, { key, headers, body }: MockRequest): MockAnswer {
  const versions = s3.files.get(key) ?? [];
  const current = versions[0]?.bytes && versions[0];
  if (headers["content-length"] === undefined) return refuse(411, "MissingContentLength");
  // "The Content-MD5 or x-amz-sdk-checksum-algorithm header is required" for an object with a retention period.
  if (s3.locks && !hasChecksum(headers)) return refuse(400, "InvalidRequest");
  if (headers["if-none-match"] === "*" && current !== undefined) return refuse(412, "PreconditionFailed");
  if (headers["if-match"] !== undefined && current === undefined) return refuse(404, "NoSuchKey");
  if (headers["if-match"] !== undefined && headers["if-match"] !== current?.etag)
    return refuse(412, "PreconditionFailed");
  const version: MockVersion = {
    id: s3.hasVersions ? `${randomUUID()}+/` : "null",
    bytes: body,
    etag: `"${createHash("sha256").update(body).digest("hex").slice(0, 32)}"`,
    headers: { "content-type": headers["content-type"], "cache-control": headers["cache-control"] },
    ...(s3.locks && s3.lockDays > 0 && { lock: { mode: s3.lockMode, untilMs: nowOf(s3) + s3.lockDays * dayMs } }),
  };
  s3.files.set(key, [version, ...versions.filter(({ id }) => id !== version.id)]);
  return { status: 200, headers: headersOf(version) };
}

/** GetObject, HeadObject */
function get({ files }: MockS3, { key, query }: MockRequest): MockAnswer {
  const wanted = query.get("versionId");
  const version = files.get(key)?.find(({ id }) => wanted === null || id === wanted);
  if (version === undefined) return refuse(404, wanted === null ? "NoSuchKey" : "NoSuchVersion");
  if (version.bytes === undefined) return wanted === null ? refuse(404, "NoSuchKey") : refuse(405, "MethodNotAllowed");
  const until = version.lock && new Date(version.lock.untilMs).toISOString();
  const headers = { ...version.headers, ...headersOf(version), "x-amz-object-lock-retain-until-date": until };
  return { status: 200, headers, body: version.bytes };
}

/** DeleteObject; "How Object Lock works": a delete marker is always accepted, and a locked version is never deleted. */
function remove(s3: MockS3, { key, query }: Pick<MockRequest, "key" | "query">): MockAnswer {
  const { files, hasVersions } = s3;
  const versions = files.get(key) ?? [];
  const wanted = query.get("versionId") ?? (hasVersions ? undefined : "null");
  if (versions.some((version) => version.id === wanted && isLockedAt(version, nowOf(s3))))
    return refuse(403, "AccessDenied");
  const marker = wanted === undefined ? [{ id: randomUUID() }] : [];
  const left = [...marker, ...versions.filter(({ id }) => id !== wanted)];
  if (left.length > 0) files.set(key, left);
  else files.delete(key);
  return { status: 204 };
}
