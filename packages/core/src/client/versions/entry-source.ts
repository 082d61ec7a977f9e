/** Where the rules read an issuer's entries: from a server over HTTP, or from the log inside that server. */
import { encodeHex } from "../../bytes.ts";
import { AttestryError } from "../../errors.ts";
import { leafHash } from "../../merkle/hash.ts";
import { parseProofFile } from "../../statement/proof-file.ts";
import type { Statement } from "../../statement/statement.ts";
import type { EntrySummary } from "../api-types.ts";
import { withinRate } from "../batched-notary.ts";
import { collectEntries } from "../find-entries.ts";
import type { EntryQuery, NotaryClient } from "../notary-client.ts";

type IssuerQuery = Pick<EntryQuery, "digest" | "subject" | "relatesTo"> & { readonly issuer: string };

export interface EntrySource {
  /** The newest entries that match, newest first. */
  list(query: IssuerQuery, limit: number): Promise<readonly EntrySummary[]>;
  readStatement(index: number): Promise<Statement>;
}

export interface IssuerEntry {
  readonly index: number;
  readonly statement: Statement;
}

export function entrySourceOf(notary: Pick<NotaryClient, "find" | "proofFile">): EntrySource {
  return {
    list: async (query, limit) => (await withinRate(() => collectEntries(notary, query, limit))).entries,
    readStatement: async (index) => parseProofFile(await withinRate(() => notary.proofFile(index))).statement,
  };
}

/** Whether the entry's issuer has revoked or replaced the entry. */
export function hasEnded({ status }: EntrySummary): boolean {
  return status === "revoked" || status === "superseded";
}

/** An entry whose status is unknown counts, since it may turn out to be in force. A revocation vouches for nothing. */
export function mayBeInForce(entry: EntrySummary): boolean {
  return entry.relation?.kind !== "revokes" && !hasEnded(entry);
}

export function leafHashHexOf({ entry }: Statement): string {
  return encodeHex(leafHash(entry));
}

/**
 * Reads the entry's own statement. A revocation cannot be undone, so it never rests on the server's summary alone.
 * @throws VERIFY_DIGEST if the statement differs from the summary
 */
export async function readEntry(source: EntrySource, summary: EntrySummary): Promise<IssuerEntry> {
  const { index } = summary;
  const statement = await source.readStatement(index);
  const isSame =
    leafHashHexOf(statement) === summary.leafHash &&
    encodeHex(statement.digest) === summary.hash &&
    statement.issuer === summary.issuer &&
    statement.subject === summary.subject &&
    (summary.original === undefined || encodeHex(statement.original ?? new Uint8Array()) === summary.original);
  if (isSame) return { index, statement };
  throw new AttestryError("VERIFY_DIGEST", `The server's search and its proof disagree about entry ${index}.`);
}
