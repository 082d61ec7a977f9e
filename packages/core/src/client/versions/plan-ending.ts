/** Plans a revocation or a replacement: the statements to sign, so that no copy of the document stays in force. */
import { encodeHex, equalBytes } from "../../bytes.ts";
import { AttestryError } from "../../errors.ts";
import { leafHash } from "../../merkle/hash.ts";
import type { Statement } from "../../statement/statement.ts";
import type { EntrySummary } from "../api-types.ts";
import { maxLookedUp } from "../look-up.ts";
import { recordNumberOf } from "../record-number.ts";
import { type EndingClaims, findOriginalRevocation, replacementOf, revocationOf } from "./ending-claims.ts";
import { type EntrySource, type IssuerEntry, leafHashHexOf, readEntry } from "./entry-source.ts";
import { findRelatives, type KnownRelatives, type Relatives } from "./find-relatives.ts";
import { checkOneSuccessor } from "./one-successor.ts";

/** The most revocations and replacements of one entry that are read. */
const maxEndings = 16;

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
  /** For a target without a record number. Otherwise it must be the target's number. */
  readonly subject?: string | undefined;
}

/** `index` is undefined for the entry that the request names, whose proof may come from a predecessor of this log. */
type EndedEntry = Pick<IssuerEntry, "statement"> & { readonly index: number | undefined };

export interface EndingPlan {
  /** The entry that the request ends: the one that it names, or the version before that one. */
  readonly target: EndedEntry;
  /** The entry with which the same request has already ended the target. */
  readonly existing: number | undefined;
  /** The relatives that end with the target. */
  readonly others: readonly IssuerEntry[];
  /**
   * What to sign: a statement for each of `others`, in their order, and last the target's unless `existing` is set. So a
   * request that was interrupted can be repeated.
   */
  readonly claims: readonly EndingClaims[];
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
  if (all && only) throw new AttestryError("USAGE", "--all and --only exclude each other.");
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

  const relatives = await findRelatives(source, target, request, (entry) => !isOfNewContent(entry, request));
  if (relatives.isCutShort && scope !== "only")
    throw new AttestryError("USAGE", `This content has over ${maxLookedUp} entries. Add --only.`);

  const named = { index: undefined, statement: target };
  const { earlierVersions } = relatives;
  const endsEarlierVersions = scope === "all" && earlierVersions.length > 0;
  const repeated = endsEarlierVersions ? undefined : await findRepeatedReplacement(source, request);
  if (repeated !== undefined)
    return { target: named, existing: repeated, others: [], claims: [], remaining: earlierVersions };

  const earlierVersion = findIntendedVersion(request, relatives);
  if (earlierVersion !== undefined) {
    const intended = await readEntry(source, earlierVersion);
    const plan = await planEnding(source, { ...request, target: intended.statement, forms: [], earlierVersions: [] });
    return { ...plan, target: intended };
  }

  const existing = await findExistingEnding(source, request);
  const { ending, remaining } = splitByScope(request, relatives);
  const others = await Array.fromAsync(ending, (entry) => readEntry(source, entry));

  const claims = await listClaims(source, request, relatives, others);
  return { target: named, existing, others, claims: existing === undefined ? claims : claims.slice(0, -1), remaining };
}

/** The claims that end the other entries, and last those that end the target. */
async function listClaims(
  source: EntrySource,
  { target, replacement, reason, scope }: EndingRequest,
  { copies, earlierVersions }: Relatives,
  others: readonly IssuerEntry[],
): Promise<EndingClaims[]> {
  if (replacement === undefined) {
    const revocations = others.map(({ statement }) => revocationOf(statement, reason));
    const ofOriginal = scope === "only" ? [] : await findOriginalRevocation(source, target, reason);
    return [...revocations, ...ofOriginal, revocationOf(target, reason)];
  }

  // A changed file may have been signed without a number, so an earlier version may be the only one that has the number.
  const endedVersions = earlierVersions.filter((version) => others.some(({ index }) => index === version.index));
  const number =
    replacement.subject ?? [...endedVersions, target].flatMap((entry) => recordNumberOf(entry) ?? []).at(-1);
  const numberOf = ({ index, statement }: IssuerEntry): string | undefined =>
    copies.some((copy) => copy.index === index) ? number : (recordNumberOf(statement) ?? number);
  return [
    ...others.map((entry) => replacementOf(entry.statement, reason, replacement, numberOf(entry))),
    replacementOf(target, reason, replacement, number),
  ];
}

/**
 * The new file does not replace its own entries. If it is also the file that is replaced, it does, except for the entries
 * that the same request made before.
 */
function isOfNewContent(
  { hash, original, relation }: EntrySummary,
  { target, replacement, reason }: EndingRequest,
): boolean {
  if (replacement === undefined) return false;
  if (equalBytes(replacement.digest, target.digest) && relation?.reason !== reason) return false;
  return [hash, original].includes(encodeHex(replacement.digest));
}

function checkTarget({ target, replacement }: EndingRequest): void {
  if (target.relation?.kind === "revokes")
    throw new AttestryError(
      "CONFLICT_EXISTS",
      "This entry is a revocation, which is final. Name the file's own entry.",
    );

  const number = recordNumberOf(target);
  if (number === undefined || (replacement?.subject ?? number) === number) return;
  const message = `A replacement keeps its record number, ${number}. If that number is wrong, revoke the earlier file, and register the new one under the right number.`;
  throw new AttestryError("USAGE", message);
}

/** After a file was corrected in place, its proof is the replacement's. Repeating the request then names that proof. */
async function findRepeatedReplacement(source: EntrySource, request: EndingRequest): Promise<number | undefined> {
  const { target, replacement, reason, signer } = request;
  const { digest, issuer, subject, contentType, relation } = target;
  if (replacement === undefined || relation?.reason !== reason || issuer !== signer) return undefined;
  if (!equalBytes(replacement.digest, digest) || (replacement.subject ?? subject) !== subject) return undefined;
  if ((replacement.contentType ?? contentType) !== contentType) return undefined;

  const entries = await source.list({ digest, issuer, subject }, maxLookedUp);
  return entries.find((entry) => entry.leafHash === leafHashHexOf(target))?.index;
}

/**
 * A corrected file may already have its own proof. A request to replace that proof with the same
 * file and the same claims can only mean the version before it. With several earlier versions, the user must choose a scope.
 */
function findIntendedVersion(
  { target, replacement, scope }: EndingRequest,
  relatives: Relatives,
): EntrySummary | undefined {
  if (scope === "only" || replacement === undefined) return undefined;
  const { digest, subject = target.subject, contentType } = replacement;
  if (!equalBytes(digest, target.digest) || subject !== target.subject || contentType !== target.contentType)
    return undefined;

  const [version, ...rest] = relatives.earlierVersions;
  const isSameRecord = version !== undefined && [undefined, version.subject].includes(recordNumberOf(target));
  return isSameRecord && rest.every(({ hash, original }) => (original ?? hash) === version.hash) ? version : undefined;
}

/** The earliest entry that ends the target as the request asks. @throws as `checkOneSuccessor` */
async function findExistingEnding(source: EntrySource, request: EndingRequest): Promise<number | undefined> {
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
    const kind = earlierVersions.includes(entry) ? "another version with this file name" : "the same document";
    return `entry ${entry.index} (${kind}${number === undefined ? "" : `, record ${number}`})`;
  };
  const names = [...others.slice(0, 5).map(describe), ...(others.length > 5 ? [`${others.length - 5} more`] : [])];
  const verb = replacement === undefined ? "revoke" : "replace";
  const message = `Nothing was ${verb}d, because this would stay in force: ${names.join(", ")}. Add --all to ${verb} that too, or --only to ${verb} this entry alone.`;
  throw new AttestryError("USAGE", message, { data: { entries: others.map(({ index }) => index) } });
}
