/** An entry as the HTTP API shows it, without its status. */
import { encodeHex } from "@attestry/core";
import type { EntrySummary } from "@attestry/core/client";
import { toIsoTime } from "@attestry/platform/internal/system";
import type { FoundEntry } from "./find-entries.ts";

export function toEntryJson({ index, leafHash, statement, registeredAt }: FoundEntry): EntrySummary {
  const { relation, after, contentType, issuedAt, original } = statement;
  return {
    index,
    leafHash: encodeHex(leafHash),
    hash: encodeHex(statement.digest),
    issuer: statement.issuer,
    subject: statement.subject,
    ...(issuedAt === undefined ? {} : { issuedAt: toIsoTime(issuedAt) }),
    registeredAt: toIsoTime(registeredAt),
    ...(contentType === undefined ? {} : { contentType }),
    ...(relation === undefined ? {} : { relation: { ...relation, target: encodeHex(relation.target) } }),
    ...(original === undefined ? {} : { original: encodeHex(original) }),
    ...(after === undefined ? {} : { after: { ...after, rootHash: encodeHex(after.rootHash) } }),
  };
}
