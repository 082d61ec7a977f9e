/** Lists a bucket page by page: ListObjectsV2, and ListObjectVersions. */
import { AttestryError } from "@attestry/core";
import type { Requests, S3Answer } from "./requests.ts";
import { elementsOf, textOf } from "./xml.ts";

export interface ListOptions {
  /** Only names that sort after this one. */
  readonly after?: string | undefined;
  /** How many names to ask for at once. S3 sends at most 1,000, and may send fewer or none. */
  readonly pageSize?: number;
}

export interface Listed {
  readonly kind: "file" | "delete-marker";
  readonly name: string;
  /** "null" for a file that was written without versioning; undefined if the server knows no versions. */
  readonly versionId: string | undefined;
}

export interface Listing {
  /** The current files, in the order of their names. */
  current(prefix: string, options?: ListOptions): AsyncGenerator<Listed>;
  /** Every version and delete marker, in the order of their names; of each name, the newest first. */
  versions(prefix: string, options?: ListOptions): AsyncGenerator<Listed>;
}

type Query = Readonly<Record<string, string | undefined>>;

/** @param root the prefix of every key; names are relative to it */
export function createListing(requests: Requests, root: string): Listing {
  const common = (prefix: string, { pageSize = 1000 }: ListOptions): Query => ({
    prefix: root + prefix,
    "max-keys": String(Math.min(pageSize, 1000)),
  });

  function* itemsOf(answer: S3Answer, prefix: string): Generator<Listed> {
    if (!answer.isSuccess) throw requests.refusal(answer);
    for (const { name, content } of elementsOf(answer.xml, "Contents", "Version", "DeleteMarker")) {
      const key = textOf(content, "Key") ?? "";
      // Consoles and some servers store a folder as an empty file whose name ends in a slash.
      if (!key.startsWith(root + prefix) || key.endsWith("/")) continue;
      const kind = name === "DeleteMarker" ? "delete-marker" : "file";
      yield { kind, name: key.slice(root.length), versionId: textOf(content, "VersionId") };
    }
  }

  async function* current(prefix: string, options: ListOptions = {}): AsyncGenerator<Listed> {
    const start = {
      "list-type": "2",
      ...common(prefix, options),
      "start-after": options.after && root + options.after,
    };
    for (let from: Query | undefined = {}; from !== undefined; ) {
      const answer = await requests.send({ method: "GET", query: { ...start, ...from }, root: "ListBucketResult" });
      yield* itemsOf(answer, prefix);
      from = nextPage(answer, from, { "continuation-token": "NextContinuationToken" });
    }
  }

  async function* versions(prefix: string, options: ListOptions = {}): AsyncGenerator<Listed> {
    const start = { versions: "", ...common(prefix, options) };
    const first = { "key-marker": options.after && root + options.after };
    for (let from: Query | undefined = first; from !== undefined; ) {
      const answer = await requests.send({ method: "GET", query: { ...start, ...from }, root: "ListVersionsResult" });
      if (answer.status === 501 && from === first) {
        await checkUnversioned();
        return yield* current(prefix, options);
      }
      yield* itemsOf(answer, prefix);
      from = nextPage(answer, from, { "key-marker": "NextKeyMarker", "version-id-marker": "NextVersionIdMarker" });
    }
  }

  /**
   * Some servers cannot list versions. Then the list of current files is complete only if the bucket says that it never
   * had versioning (GetBucketVersioning then has no Status). The bucket is asked each time, since a proxy may answer
   * 501 by mistake.
   */
  async function checkUnversioned(): Promise<void> {
    const answer = await requests.send({ method: "GET", query: { versioning: "" } });
    if (!answer.isSuccess && answer.status !== 501) throw requests.refusal(answer);
    if (answer.isSuccess && answer.xml.includes("<VersioningConfiguration") && !textOf(answer.xml, "Status")) return;
    throw new AttestryError(
      "UNAVAILABLE_STORAGE",
      "S3 does not list the bucket's versions (501), and the bucket may have some. Check the server and any proxy in front of it.",
    );
  }

  return { current, versions };
}

/** @param markers for each parameter of the next request, the element that has its value */
function nextPage({ xml }: S3Answer, from: Query, markers: Readonly<Record<string, string>>): Query | undefined {
  if (textOf(xml, "IsTruncated") !== "true") return undefined;
  const next = Object.entries(markers).map(([parameter, element]) => [parameter, textOf(xml, element)] as const);
  if (next[0]?.[1] === undefined || next.every(([parameter, value]) => from[parameter] === value))
    throw new AttestryError("UNAVAILABLE_STORAGE", "S3 sent a part of a list, and no way to get the rest.");
  return Object.fromEntries(next);
}
