/**
 * Decides the verdict on content from everything that was gathered about it. It asks nobody, and nothing else chooses
 * between claims. It follows "The ranking of claims" in docs/format/verification.md.
 */
import { equalBytes } from "../../bytes.ts";
import type { Claim, Gathered, Source } from "./claims.ts";
import type { JudgeResult, LesserClaim } from "./judge-types.ts";
import { isGenuine, isWithdrawn, isWorse, withCheck, withoutCurrentAsOf } from "./verdict-precedence.ts";

/** The first rule that a claim meets is its rank. Of two claims of one rank, the worse verdict counts. */
const ranking: readonly ((claim: Claim, all: readonly Claim[]) => boolean)[] = [
  // What the user asked about, and what a text says of itself.
  ({ kind }) => kind === "named" || kind === "text",
  // The signer of a seal may have registered the sealed file too, and withdrawn that entry.
  ({ kind, result }, all) => kind === "entry" && withdrawsSeal(result, all),
  ({ kind }) => kind === "seal",
  // The agency's word ranks above an issuer's: its own documents, and then what its registers have recorded.
  ({ kind, result }) => kind === "entry" && isGenuine(result) && isByAgency(result),
  ({ kind, result }) => kind === "step" && isGenuine(result),
  // A step that may not be shown proves nothing, but no later entry can withdraw its document.
  ({ kind, result }, all) => kind === "step" && precedesWithdrawnEntry(result, all),
  // Nor can it while the registers have not answered.
  ({ kind, result }, all) => kind === "step" && isUnanswered(result) && all.some(isWithdrawnEntry),
  ({ kind, result }) => kind === "entry" && result.report !== undefined,
  ({ kind, result }) => kind === "step" && result.behindSteps !== undefined,
  // Nobody vouches for these bytes. The rest only tell why.
  ({ kind }) => kind === "broken_seal" || kind === "revision",
  ({ kind, result }) => kind === "entry" && result.verdict !== "not_found",
  ({ kind }) => kind === "step",
];

export function decide({ claims, sources = [], limits = [], unchecked = [] }: Gathered): JudgeResult {
  const [best, ...others] = claims.toSorted((a, b) => compareClaims(a, b, claims));
  if (best === undefined) throw new RangeError("There is no claim to decide on.");
  let result = isGenuine(best.result) ? inheritFromSources(best.result, sources) : best.result;
  for (const { check, limit } of limits) result = withCheck(result, check, limit);
  const lesserClaims = others.flatMap((claim) => toLesserClaim(claim, best));
  // Asking about the content may have warned of the notary's keys, whichever claim decides.
  const { warnings } = claims.find(({ kind }) => kind === "entry" && best.kind === "step")?.result ?? result;
  return {
    ...(unchecked.includes("source") ? withoutCurrentAsOf(result) : result),
    warnings,
    ...(lesserClaims.length > 0 && { lesserClaims }),
    ...(unchecked.length > 0 && { unchecked: [...new Set(unchecked)] }),
  };
}

function compareClaims(a: Claim, b: Claim, all: readonly Claim[]): number {
  const rankOf = (claim: Claim): number => [...ranking, () => true].findIndex((rule) => rule(claim, all));
  const worseFirst =
    Number(isWorse(b.result.verdict, a.result.verdict)) - Number(isWorse(a.result.verdict, b.result.verdict));
  return rankOf(a) - rankOf(b) || worseFirst;
}

function isByAgency({ report }: JudgeResult): boolean {
  return report?.issuedBy !== undefined && report.issuedBy.role !== "issuer";
}

function withdrawsSeal(entry: JudgeResult, claims: readonly Claim[]): boolean {
  const seal = claims.find(({ kind }) => kind === "seal")?.result;
  if (seal?.verdict !== "verified" || (entry.verdict !== "revoked" && entry.verdict !== "superseded")) return false;
  return issuerOf(entry) === issuerOf(seal) && !isAmended(entry, [seal]);
}

function isWithdrawnEntry({ kind, result }: Claim): boolean {
  return kind === "entry" && isWithdrawn(result);
}

function isUnanswered({ obstacle, outcome }: JudgeResult): boolean {
  return obstacle === "indexing" || outcome === "unreachable";
}

function precedesWithdrawnEntry({ behindSteps = [] }: JudgeResult, claims: readonly Claim[]): boolean {
  const entry = claims.find(isWithdrawnEntry)?.result.report?.entry;
  return entry !== undefined && behindSteps.some(({ entryIndex }) => entryIndex < entry.index);
}

/** A document that was withdrawn stays so when somebody stamps it, copies it or registers it again. */
function inheritFromSources(result: JudgeResult, allSources: readonly Source[]): JudgeResult {
  const sources = allSources.filter((source) => source.result !== result && !isSameEntry(source.result, result));
  const genuineResults = [result, ...sources.map((source) => source.result)].filter(isGenuine);
  // If one issuer sealed the file and registered it, they are one document, and either proof completes it.
  const isSameDocument = (source: Source): boolean =>
    source.isWholeFile === true && issuerOf(source.result) === issuerOf(result);
  const inherited = sources
    .filter((source) => isGenuine(source.result) && !isAmended(source.result, genuineResults))
    .filter((source) => isWithdrawn(source.result) || !(source.isNamed || isSameDocument(source)));
  const worst = inherited.reduce<Source | undefined>(
    (worse, source) => (isWorse(source.result.verdict, (worse?.result ?? result).verdict) ? source : worse),
    undefined,
  );
  const seals = sources
    .filter((source) => source === worst || !(source.isWholeFile || source.isCertified) || !isGenuine(source.result))
    .map((source) => ({
      verdict: source.result.verdict,
      report: source.result.report,
      decides: source === worst,
      ...(source.isNamed && ({ isNamed: true } as const)),
      ...(source.isCertified && ({ isCertified: true } as const)),
    }));
  const inheritedResult =
    worst === undefined
      ? limitCurrentAsOf(result, [...inherited, ...sources.filter(({ isNamed }) => isNamed)])
      : { ...worst.result, isProofInside: true };
  return seals.length === 0 ? inheritedResult : { ...inheritedResult, seals };
}

/** Content is proven current only as far as each document in it is. */
function limitCurrentAsOf(result: JudgeResult, sources: readonly Source[]): JudgeResult {
  if (result.report?.currentAsOf === undefined) return result;
  const times = sources.map((source) => source.result.report?.currentAsOf);
  if (!times.every((time) => time !== undefined)) return withoutCurrentAsOf(result);
  return { ...result, report: { ...result.report, currentAsOf: Math.min(result.report.currentAsOf, ...times) } };
}

/** An amendment: the entry was superseded only by other entries of this same file. */
function isAmended({ verdict, report }: JudgeResult, genuineResults: readonly JudgeResult[]): boolean {
  const entries = genuineResults
    .map((result) => result.report?.entry)
    .filter((entry) => entry?.origin === report?.entry?.origin);
  const isInFile = ({ index }: { readonly index: number }): boolean => entries.some((entry) => entry?.index === index);
  return verdict === "superseded" && report !== undefined && report.later.length > 0 && report.later.every(isInFile);
}

/** A step is always worth a note. An entry is if it is genuine, and a step has outranked it. */
function toLesserClaim({ kind, result }: Claim, best: Claim): LesserClaim[] {
  const { verdict, report, behindSteps: steps } = result;
  if (kind === "step" && steps !== undefined) return [{ kind, steps, isProven: verdict === "verified" }];
  const isOutranked = kind === "entry" && isGenuine(result) && best.kind === "step";
  return isOutranked && report !== undefined ? [{ kind, verdict, report }] : [];
}

function isSameEntry({ report: a }: JudgeResult, { report: b }: JudgeResult): boolean {
  return a?.entry !== undefined && b?.entry !== undefined && equalBytes(a.entry.leafHash, b.entry.leafHash);
}

function issuerOf({ report }: JudgeResult): string | undefined {
  return report?.statement?.issuer;
}
