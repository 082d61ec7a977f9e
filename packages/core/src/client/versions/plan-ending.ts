/** Plans a revocation or a replacement: the statements to sign, so that no copy of the document stays in force. */
import { encodeHex, equalBytes } from "../../bytes.ts";
import { AttestryError } from "../../errors.ts";
import { leafHash } from "../../merkle/hash.ts";
import { defaultSubject, type Statement } from "../../statement/statement.ts";
import type { Relation } from "../../statement/statement-claims.ts";
import type { EntrySummary } from "../api-types.ts";
import { maxLookedUp } from "../look-up.ts";
import { checkOneSuccessor, maxEndings } from "./check-registration.ts";
import { type EntrySource, leafHashHexOf, readEntry } from "./entry-source.ts";
import { findRelatives, type KnownRelatives, type Relatives } from "./find-relatives.ts";
import { recordNumberOf } from "./record-number.ts";

/**
 * Which entries end with the target: `all` its relatives, its copies in the same `record`, or `only` the target. Without
 * a scope, the copies end, and the request is refused if any other relative would stay in force.
 */
export type EndingScope = "all" | "record" | "only";

export interface EndingRequest extends KnownRelatives {
  readonly target: Statement;
  /** The issuer who signs: the target's issuer, or a revoker whom the trust file names. */
  readonly signer: string;
  readonly reason: string;
  readonly scope?: EndingScope | undefined;
  /** Absent for a revocation. */
  readonly replacement?: Replacement | undefined;
}

interface Replacement {
  readonly digest: Uint8Array;
  readonly contentType?: string | undefined;
  /** Default: the target's record number. Another number needs `force`. */
  readonly subject?: string | undefined;
  readonly force?: boolean | undefined;
}

/** An entry, and the claims of the statement that ends the entry. */
export interface Ending {
  readonly statement: Statement;
  /** Undefined for the target, whose proof may come from a predecessor of this log. */
  readonly index: number | undefined;
  readonly claims: Pick<Statement, "digest" | "subject" | "contentType"> & { readonly relation: Relation };
}

export interface EndingPlan {
  /** The entry with which the same request has already ended the target. */
  readonly existing: number | undefined;
  /** The target comes last, unless `existing` is set. A request that was interrupted can therefore be repeated. */
  readonly endings: readonly Ending[];
  /** The relatives that stay in force. */
  readonly remaining: readonly EntrySummary[];
}

/** @throws USAGE */
export function parseScope({
  all,
  only,
}: {
  all?: boolean | undefined;
  only?: boolean | undefined;
}): EndingScope | undefined {
  if (all && only) throw new AttestryError("USAGE", 'The options "all" and "only" exclude each other.');
  if (all) return "all";
  return only ? "only" : undefined;
}

/**
 * Registers nothing.
 * @throws CONFLICT_EXISTS if the target is a revocation, or would get a second successor; USAGE if the record number
 *   would change, or the request needs a scope
 */
export async function planEnding(source: EntrySource, request: EndingRequest): Promise<EndingPlan> {
  const { target, scope } = request;
  checkTarget(request);

  const repeated = await findRepeatedReplacement(source, request);
  if (repeated !== undefined) return { existing: repeated, endings: [], remaining: [] };

  const relatives = await findRelatives(source, target, request, (entry) => !isOfNewContent(entry, request));
  if (relatives.isCutShort && scope !== "only")
    throw new AttestryError("USAGE", `This content has over ${maxLookedUp} entries. Use the option "only".`);

  const intendedTarget = findIntendedTarget(request, relatives);
  if (intendedTarget !== undefined) {
    const { statement } = await readEntry(source, intendedTarget);
    return planEnding(source, { ...request, target: statement, forms: [], earlierVersions: [] });
  }

  const existing = await findExistingEnding(source, request);
  const { ending, remaining } = splitByScope(request, relatives);

  const endings: Ending[] = [];
  for (const entry of ending) {
    const { index, statement } = await readEntry(source, entry);
    const record = relatives.otherRecords.includes(entry) ? statement : target;
    endings.push({ index, statement, claims: claimsFor(statement, record, request) });
  }
  if (existing === undefined)
    endings.push({ index: undefined, statement: target, claims: claimsFor(target, target, request) });
  return { existing, endings, remaining };
}

/** The new file does not replace its own entries, unless it is also the file that is replaced. */
function isOfNewContent({ hash, original }: EntrySummary, { target, replacement }: EndingRequest): boolean {
  if (replacement === undefined || equalBytes(replacement.digest, target.digest)) return false;
  return [hash, original].includes(encodeHex(replacement.digest));
}

function checkTarget({ target, replacement }: EndingRequest): void {
  if (target.relation?.kind === "revokes")
    throw new AttestryError(
      "CONFLICT_EXISTS",
      "This entry is a revocation, which is final. Name the file's own entry.",
    );

  const number = recordNumberOf(target);
  if (number === undefined || (replacement?.subject ?? number) === number || replacement?.force) return;
  const message = `A replacement keeps its record number, ${number}. Leave out the new number, or change it with the option "force".`;
  throw new AttestryError("USAGE", message);
}

/** After a file was corrected in place, its proof is the replacement's. Repeating the request then names that proof. */
async function findRepeatedReplacement(source: EntrySource, request: EndingRequest): Promise<number | undefined> {
  const { target, replacement, reason, signer } = request;
  const { digest, issuer, subject, relation } = target;
  if (replacement === undefined || relation?.reason !== reason || issuer !== signer) return undefined;
  if (!equalBytes(replacement.digest, digest) || (replacement.subject ?? subject) !== subject) return undefined;

  const entries = await source.list({ digest, issuer, subject }, maxLookedUp);
  return entries.find((entry) => entry.leafHash === leafHashHexOf(target))?.index;
}

/**
 * A corrected file may already have its own proof, as in a watched folder. If it is then to replace that proof, the user
 * means the version before it. With several earlier versions, the user has to choose a scope.
 */
function findIntendedTarget(
  { target, replacement, scope }: EndingRequest,
  relatives: Relatives,
): EntrySummary | undefined {
  if (scope === "only" || replacement === undefined || !equalBytes(replacement.digest, target.digest)) return undefined;
  const { earlierVersions } = relatives;
  const contents = new Set(earlierVersions.map(({ hash, original }) => original ?? hash));
  return contents.size === 1 ? earlierVersions[0] : undefined;
}

/** The earliest entry that ends the target as the request asks. @throws as `checkOneSuccessor` */
export async function findExistingEnding(source: EntrySource, request: EndingRequest): Promise<number | undefined> {
  const { target, signer, replacement } = request;
  const endings: EntrySummary[] = [];
  for (const issuer of new Set([signer, target.issuer]))
    endings.push(...(await source.list({ relatesTo: leafHash(target.entry), issuer }, maxEndings)));
  if (replacement !== undefined) checkOneSuccessor(endings, replacement.digest);

  const [kind, digest] = replacement === undefined ? ["revokes", target.digest] : ["supersedes", replacement.digest];
  return endings.findLast(({ relation, hash }) => relation?.kind === kind && hash === encodeHex(digest))?.index;
}

/** @throws USAGE if relatives would stay in force, and the request has no scope */
function splitByScope(
  { replacement, scope }: EndingRequest,
  { copies, otherRecords, earlierVersions, neighbors }: Relatives,
): { readonly ending: readonly EntrySummary[]; readonly remaining: readonly EntrySummary[] } {
  const others = [...otherRecords, ...earlierVersions];
  if (scope === "all") return { ending: [...copies, ...others], remaining: neighbors };
  if (scope === "only") return { ending: [], remaining: [...copies, ...others, ...neighbors] };
  if (scope === "record" || others.length === 0) return { ending: copies, remaining: [...others, ...neighbors] };

  const describe = (entry: EntrySummary): string => {
    const number = recordNumberOf(entry);
    const kind = earlierVersions.includes(entry) ? "an earlier version of this file" : "the same document";
    return `entry ${entry.index} (${kind}${number === undefined ? "" : `, record ${number}`})`;
  };
  const names = [...others.slice(0, 5).map(describe), ...(others.length > 5 ? [`${others.length - 5} more`] : [])];
  const verb = replacement === undefined ? "revoke" : "replace";
  const message = `Nothing was ${verb}d, because this would stay in force: ${names.join(", ")}. Use the option "all" to ${verb} that too, or "only" to ${verb} just this entry.`;
  throw new AttestryError("USAGE", message, { data: { entries: others.map(({ index }) => index) } });
}

/** @param record the entry whose record number a replacement keeps */
function claimsFor(ended: Statement, record: Statement, request: EndingRequest): Ending["claims"] {
  const { replacement, reason } = request;
  const target = leafHash(ended.entry);
  if (replacement === undefined)
    return { digest: ended.digest, subject: ended.subject, relation: { kind: "revokes", target, reason } };

  const { digest, contentType } = replacement;
  const requestedNumber = record === request.target ? replacement.subject : undefined;
  const subject = requestedNumber ?? recordNumberOf(record) ?? defaultSubject(digest);
  return { digest, subject, ...(contentType && { contentType }), relation: { kind: "supersedes", target, reason } };
}
