/** Lists a bucket page by page: ListObjectsV2, and ListObjectVersions. */
import { AttestryError } from "@attestry/core";
import type { S3Client, S3Response } from "./s3-requests.ts";
import { findXmlElements, xmlTextOf } from "./s3-xml.ts";

export interface BucketListOptions {
  /** Only names that sort after this one. */
  readonly after?: string | undefined;
  /** How many names to ask for at once. S3 sends at most 1,000, and may send fewer or none. */
  readonly pageSize?: number;
}

export interface ListedObject {
  readonly kind: "file" | "delete-marker";
  readonly name: string;
  /** "null" for a file that was written without versioning; undefined if the server knows no versions. */
  readonly versionId: string | undefined;
}

export interface BucketListing {
  /** The current files, in the order of their names. */
  listCurrent(prefix: string, options?: BucketListOptions): AsyncGenerator<ListedObject>;
  /** Every version and delete marker, in the order of their names; of each name, the newest first. */
  versions(prefix: string, options?: BucketListOptions): AsyncGenerator<ListedObject>;
}

type S3Query = Readonly<Record<string, string | undefined>>;

/** @param keyPrefix the prefix of every key; names are relative to it */
export function createBucketListing(requests: S3Client, keyPrefix: string): BucketListing {
  const commonQuery = (prefix: string, { pageSize = 1000 }: BucketListOptions): S3Query => ({
    prefix: keyPrefix + prefix,
    "max-keys": String(Math.min(pageSize, 1000)),
  });

  function* itemsOf(response: S3Response, prefix: string): Generator<ListedObject> {
    if (!response.isSuccess) throw requests.toError(response);
    for (const { name, content } of findXmlElements(response.xml, "Contents", "Version", "DeleteMarker")) {
      const key = xmlTextOf(content, "Key") ?? "";
      // Consoles and some servers store a folder as an empty file whose name ends in a slash.
      if (!key.startsWith(keyPrefix + prefix) || key.endsWith("/")) continue;
      const kind = name === "DeleteMarker" ? "delete-marker" : "file";
      yield { kind, name: key.slice(keyPrefix.length), versionId: xmlTextOf(content, "VersionId") };
    }
  }

  async function* listCurrent(prefix: string, options: BucketListOptions = {}): AsyncGenerator<ListedObject> {
    const baseQuery = {
      "list-type": "2",
      ...commonQuery(prefix, options),
      "start-after": options.after && keyPrefix + options.after,
    };
    for (let cursor: S3Query | undefined = {}; cursor !== undefined;) {
      const response = await requests.send({
        method: "GET",
        query: { ...baseQuery, ...cursor },
        rootElement: "ListBucketResult",
      });
      yield* itemsOf(response, prefix);
      cursor = nextCursorOf(response, cursor, { "continuation-token": "NextContinuationToken" });
    }
  }

  async function* versions(prefix: string, options: BucketListOptions = {}): AsyncGenerator<ListedObject> {
    const baseQuery = { versions: "", ...commonQuery(prefix, options) };
    const firstCursor = { "key-marker": options.after && keyPrefix + options.after };
    for (let cursor: S3Query | undefined = firstCursor; cursor !== undefined;) {
      const response = await requests.send({
        method: "GET",
        query: { ...baseQuery, ...cursor },
        rootElement: "ListVersionsResult",
      });
      if (response.status === 501 && cursor === firstCursor) {
        await checkUnversioned();
        return yield* listCurrent(prefix, options);
      }
      yield* itemsOf(response, prefix);
      cursor = nextCursorOf(response, cursor, {
        "key-marker": "NextKeyMarker",
        "version-id-marker": "NextVersionIdMarker",
      });
    }
  }

  /**
   * Some servers cannot list versions. Then the list of current files is complete only if the bucket says that it never
   * had versioning (GetBucketVersioning then has no Status). The bucket is asked each time, since a proxy may answer
   * 501 by mistake.
   */
  async function checkUnversioned(): Promise<void> {
    const response = await requests.send({ method: "GET", query: { versioning: "" } });
    if (!response.isSuccess && response.status !== 501) throw requests.toError(response);
    if (response.isSuccess && response.xml.includes("<VersioningConfiguration") && !xmlTextOf(response.xml, "Status"))
      return;
    throw new AttestryError(
      "UNAVAILABLE_STORAGE",
      "S3 does not list the bucket's versions (501), and the bucket may have some. Check the server and any proxy in front of it.",
    );
  }

  return { listCurrent, versions };
}

/** @param markers for each parameter of the next request, the element that has its value */
function nextCursorOf(
  { xml }: S3Response,
  cursor: S3Query,
  markers: Readonly<Record<string, string>>,
): S3Query | undefined {
  if (xmlTextOf(xml, "IsTruncated") !== "true") return undefined;
  const next = Object.entries(markers).map(([parameter, element]) => [parameter, xmlTextOf(xml, element)] as const);
  if (next[0]?.[1] === undefined || next.every(([parameter, value]) => cursor[parameter] === value))
    throw new AttestryError("UNAVAILABLE_STORAGE", "S3 sent a part of a list, and no way to get the rest.");
  return Object.fromEntries(next);
}
