/** Where a bucket is: its `s3://` address, its region, and the URL that requests go to. */
import { AttestryError } from "@attestry/core";
import { isLoopback } from "../system/loopback.ts";

export type Environment = Readonly<Record<string, string | undefined>>;

export function isS3Address(text: string): boolean {
  return /^s3:\/\//i.test(text);
}

/**
 * Splits an `s3://` address. `prefix` is empty or ends in a slash. The error message does not repeat the text, which
 * may have a secret in it.
 * @throws USAGE
 */
export function parseS3Address(text: string): { readonly bucket: string; readonly prefix: string } {
  // The pattern follows Amazon's "General purpose bucket naming rules". A key has at most 1,024 bytes, and the prefix
  // may take up to half of them.
  const [, bucket, path = ""] = /^[sS]3:\/\/([a-z0-9][a-z0-9.-]{1,61}[a-z0-9])(\/[^?#]*)?$/.exec(text) ?? [];
  const folders = path.split("/").filter(Boolean);
  if (bucket === undefined || folders.some(isDotSegment) || Buffer.byteLength(path) > 512) {
    const message =
      "An address on S3 looks like s3://BUCKET or s3://BUCKET/FOLDER, with the bucket's name in lower case. Keys belong in AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, and a server's address in AWS_ENDPOINT_URL.";
    throw new AttestryError("USAGE", message);
  }
  return { bucket, prefix: folders.map((folder) => `${folder}/`).join("") };
}

const isDotSegment = (part: string): boolean => part === "." || part === "..";

/** @throws USAGE for a name with the part "." or "..": a URL would resolve it to another name */
export function encodeKey(key: string): string {
  const parts = key.split("/");
  if (parts.some(isDotSegment)) throw new AttestryError("USAGE", 'A name on S3 cannot have the part "." or "..".');
  return parts.map(encodeURIComponent).join("/");
}

/** A region becomes part of a host name, so its form is checked strictly. */
export function isRegion(text: string): boolean {
  return /^[a-z0-9][a-z0-9-]{0,40}$/i.test(text);
}

/** @throws USAGE unless it is an `https:` address, or an `http:` one of this machine */
export function parseEndpoint(text: string): URL {
  const url = URL.parse(text);
  const isSafe = url?.protocol === "https:" || (url?.protocol === "http:" && isLoopback(bareHost(url)));
  if (url !== null && isSafe && url.username + url.password + url.search + url.hash === "") return url;
  const message =
    "The endpoint of S3 must begin with https://, or with http:// on this machine, and have no user, password or query.";
  throw new AttestryError("USAGE", message);
}

const bareHost = ({ hostname }: URL): string => hostname.replace(/^\[|\]$/g, "");

/** The endpoint that the environment names, if any. */
export function endpointFromEnv(env: Environment): string | undefined {
  return env["AWS_ENDPOINT_URL_S3"] || env["AWS_ENDPOINT_URL"] || undefined;
}

export function isAmazon({ hostname }: URL): boolean {
  return /\.amazonaws\.com(\.cn)?$/.test(hostname);
}

export function amazonEndpoint(service: "s3" | "sts", region: string): URL {
  return new URL(`https://${service}.${region}.amazonaws.com${region.startsWith("cn-") ? ".cn" : ""}`);
}

/**
 * The bucket's URL, without a final slash. At Amazon the bucket goes in the host name, as the FIPS endpoints require. A
 * name with dots goes in the path, since Amazon's certificates do not cover it ("Virtual hosting of general purpose
 * buckets"). Other servers always take the bucket in the path.
 */
export function bucketUrl(bucket: string, region: string, endpoint: URL = amazonEndpoint("s3", region)): string {
  if (isAmazon(endpoint) && !bucket.includes(".")) return `https://${bucket}.${endpoint.host}`;
  return `${endpoint.href.replace(/\/+$/, "")}/${bucket}`;
}
