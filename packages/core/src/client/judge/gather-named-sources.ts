/**
 * Follows a copy to the sealed documents that it names, whose seals it lost when its pages became pictures. Follows a
 * certificate to the entry that it certifies.
 */

import { equalBytes } from "../../bytes.ts";
import { latin1TextAt } from "../../document/pdf-search.ts";
import type { Content } from "../../recording/random-access-content.ts";
import { type CopySource, certifiedEntryOf, isPackageCertificate, sourcesOf } from "../../statement/capacity.ts";
import { type Gathered, incompleteLimit, mergeGathered } from "./claims.ts";
import { judgeSealedSource } from "./gather-sealed-file.ts";
import { judge, tryParseProof } from "./judge-proof.ts";
import type { JudgeContext, JudgeResult } from "./judge-types.ts";
import { createReadPdf } from "./read-content.ts";
import { isGenuine } from "./verdict-precedence.ts";

/** The most sources that are followed. A source may be a copy too, and name others. */
const maxSources = 32;

/** @param content the file, if it is at hand */
export async function withNamedSources(
  gathered: Gathered,
  context: JudgeContext,
  content?: Content,
): Promise<Gathered> {
  const results = [...gathered.claims, ...(gathered.sources ?? [])].map(({ result }) => result).filter(isGenuine);
  const parts: Partial<Gathered>[] = [];
  // The loop also visits the results that it adds.
  for (const copy of results) {
    for (const source of await listSources(copy, context, content)) {
      if (results.some((result) => isEntryOf(source, copy, result))) continue;
      if (parts.length === maxSources) return mergeGathered(gathered, ...parts, unanswered);
      const part = await followSource(source, copy, context);
      parts.push(part);
      results.push(...(part.sources ?? []).map(({ result }) => result));
    }
  }
  return mergeGathered(gathered, ...parts);
}

/** A copy's source, or the index of the entry that a certificate certifies. */
type NamedSource = CopySource | number;

async function listSources(
  { report, proof, contact }: JudgeResult,
  context: JudgeContext,
  content: Content | undefined,
): Promise<NamedSource[]> {
  const { role, capacity } = report?.issuedBy ?? {};
  const statement = (role === "notary" || capacity === "copy") && proof && tryParseProof(proof, context)?.statement;
  if (!statement) return [];
  if (capacity === "copy") return sourcesOf(statement);
  if (isPackageCertificate(statement)) return contact === "reached" ? [await readPrintedEntry(content)] : [];
  const index = certifiedEntryOf(statement);
  return index === undefined ? [] : [index];
}

/** A package's certificate names its entry only in its own link, so that the log does not show what was disclosed. */
async function readPrintedEntry(content: Content | undefined): Promise<NamedSource> {
  const link = /\/URI \([^()]*\/entry\/(\d{1,15})\b/;
  const [, index] =
    (content && (await createReadPdf(content)((pdf) => link.exec(latin1TextAt(pdf, 0, pdf.length))))) ?? [];
  return index === undefined ? "elsewhere" : Number(index);
}

/** Whether the result is that of the source's seal, or of the entry of the whole sealed file that outranked it. */
function isEntryOf(source: NamedSource, copy: JudgeResult, { report }: JudgeResult): boolean {
  if (source === "elsewhere" || report?.statement === undefined) return false;
  if (report.entry === undefined || report.entry.origin !== copy.report?.entry?.origin) return false;
  if (typeof source === "number") return report.entry.index === source;
  const { digest } = report.statement;
  if (equalBytes(digest, source.sealedDigest)) return report.later.length > 0;
  return report.entry.index === source.index && equalBytes(digest, source.digest);
}

const unanswered: Partial<Gathered> = {
  unchecked: ["source"],
  limits: [incompleteLimit("source", "It is a copy or certificate of a document that may have been revoked since.")],
};

async function followSource(source: NamedSource, copy: JudgeResult, context: JudgeContext): Promise<Partial<Gathered>> {
  // With a source that cannot be followed, the copy is like any proof that is checked offline.
  const unfollowed: Partial<Gathered> =
    context.trust?.maxStatusAge === undefined ? { unchecked: ["source"] } : unanswered;
  if (source === "elsewhere" || context.reach === undefined || copy.contact !== "reached") return unfollowed;
  const query = typeof source === "number" ? { record: source } : { record: source.index, digest: source.digest };
  const result = await judge({ ...query, isOfEntry: true }, { ...context, rehash: undefined });
  if (result.contact !== "reached" || result.obstacle !== undefined) return unanswered;
  if (result.verdict === "untrusted") return unfollowed;
  if (typeof source === "number")
    return isGenuine(result) ? { sources: [{ result, isNamed: true, isCertified: true }] } : unanswered;
  // The counter copies whatever it is given. A seal that was forged names no such entry.
  if (!isGenuine(result)) return {};
  return { sources: [{ result: await judgeSealedSource(result, source.sealedDigest, context), isNamed: true }] };
}
