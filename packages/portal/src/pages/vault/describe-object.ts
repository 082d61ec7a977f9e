/** What a stored file is, in words: the notary's own names for the files that it stores mean nothing to a custodian. */
import type { VaultObject } from "@attestry/core/client";
import { baseMediaTypeOf } from "./download-content.ts";
import type { VaultWords } from "./vault-context.ts";

/** Whether it is a document that the counter has taken in. */
export function isScan({ subject }: Pick<VaultObject, "subject">): boolean {
  return /^scan [0-9a-f]{64}$/.test(subject);
}

const isDocument = ({ subject }: Pick<VaultObject, "subject">): boolean => /^document [0-9a-f]{32}$/.test(subject);

type NamedObject = Pick<VaultObject, "subject" | "hash" | "privateName" | "paper">;

/** The name by which staff know the object. It must not go into anything that leaves the agency. */
export function recordName(object: NamedObject, words: VaultWords): string {
  const [record] = object.paper?.records ?? [];
  if (record !== undefined && isDocument(object)) return words.storedFile.documentOf(record.number);
  return object.privateName ?? publicRecordName(object, words);
}

/** The object's subject, unless that is only a hash. */
export function publicRecordName({ subject, hash }: NamedObject, words: VaultWords): string {
  const { storedFile } = words;
  if (isScan({ subject })) return storedFile.scan;
  if (isDocument({ subject })) return storedFile.applicationDocument;
  const guard = /^guard:([^/]+)\/[0-9a-f]+$/.exec(subject)?.[1];
  if (guard !== undefined) return storedFile.databaseScan(guard);
  return subject.startsWith("ni:///") ? `${words.noSubject} (${hash.slice(0, 8)}…)` : subject; // RFC 6920
}

const kindsByMediaType = [
  [/^video\//, "video"],
  [/^audio\//, "audio"],
  [/^image\//, "image"],
  [/^application\/pdf$/, "pdf"],
  [/^application\/(gpx\+xml|geo\+json)$/, "route"],
  [/^text\//, "text"],
] as const;

export function describeKind(object: VaultObject, { storedFile: { kinds } }: VaultWords): string {
  if (isScan(object)) return kinds.scan;
  if (/\.(pb|tlog|klv)$/i.test(object.subject)) return kinds.route; // these formats have no media type
  const mediaType = baseMediaTypeOf(object);
  return kinds[kindsByMediaType.find(([pattern]) => pattern.test(mediaType))?.[1] ?? "other"];
}

/** The page's messages by error code, for a request that reads this object's content. */
export function errorWordsOf(object: NamedObject, words: VaultWords): Pick<VaultWords, "errors"> {
  return { errors: { ...words.errors, FATAL_CORRUPT: words.damaged(recordName(object, words)) } };
}
