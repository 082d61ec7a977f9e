/** The mock's answers to ListObjectsV2 and ListObjectVersions. */

export interface MockVersion {
  readonly id: string;
  /** Undefined for a delete marker. */
  readonly bytes?: Uint8Array;
  readonly etag?: string;
  readonly headers?: Readonly<Record<string, string | undefined>>;
  lock?: { readonly mode: string; readonly untilMs: number };
}

type Files = ReadonlyMap<string, readonly MockVersion[]>;

interface Item {
  readonly key: string;
  readonly version: MockVersion;
}

export function element(name: string, text: string): string {
  return `<${name}>${text.replaceAll("&", "&amp;").replaceAll("<", "&lt;").replaceAll("'", "&#39;")}</${name}>`;
}

/** In the order of the keys. */
function itemsOf(files: Files, query: URLSearchParams): Item[] {
  const keys = [...files.keys()].filter((key) => key.startsWith(query.get("prefix") ?? "")).sort();
  return keys.flatMap((key) => (files.get(key) ?? []).map((version) => ({ key, version })));
}

/** One page of a listing. S3 may return fewer keys than `max-keys`, so `size` can shorten the page further. */
function page(root: string, items: Item[], query: URLSearchParams, size: number, next: (last: Item) => string): string {
  const sent = items.slice(0, Math.min(size, Number(query.get("max-keys") ?? 1000)));
  const last = sent.length < items.length ? sent.at(-1) : undefined;
  const files = sent.map(({ key, version }) => {
    if (root === "ListBucketResult") return `<Contents>${element("Key", key)}</Contents>`;
    const kind = version.bytes === undefined ? "DeleteMarker" : "Version";
    return `<${kind}>${element("Key", key)}${element("VersionId", version.id)}</${kind}>`;
  });
  const head = `${element("Prefix", query.get("prefix") ?? "")}<VersionIdMarker/>${element("IsTruncated", String(last !== undefined))}`;
  return `<${root} xmlns="http://s3.amazonaws.com/doc/2006-03-01/">${head}${last ? next(last) : ""}${files.join("")}</${root}>`;
}

export function listFiles(files: Files, query: URLSearchParams, size: number): string {
  const current = new Map([...files].flatMap(([key, [newest]]) => (newest?.bytes ? [[key, [newest]] as const] : [])));
  const token = query.get("continuation-token");
  const after = token === null ? (query.get("start-after") ?? "") : Buffer.from(token, "base64").toString();
  const items = itemsOf(current, query).filter(({ key }) => key > after);
  return page("ListBucketResult", items, query, size, ({ key }) =>
    element("NextContinuationToken", Buffer.from(key).toString("base64")),
  );
}

/** A page may end between two versions of one key. */
export function listVersions(files: Files, query: URLSearchParams, size: number): string {
  const after = query.get("key-marker") ?? "";
  const afterVersion = query.get("version-id-marker");
  const all = itemsOf(files, query);
  const at = all.findIndex(({ key, version }) => key === after && version.id === afterVersion);
  const items = at < 0 ? all.filter(({ key }) => key > after) : all.slice(at + 1);
  const next = ({ key, version }: Item): string =>
    element("NextKeyMarker", key) + element("NextVersionIdMarker", version.id);
  return page("ListVersionsResult", items, query, size, next);
}
