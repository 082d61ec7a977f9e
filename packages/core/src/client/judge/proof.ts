/**
 * Judges one statement with a notary's help. It gathers the inputs of `verify()`: the given proof or the notary's, later
 * statements, the trust. An unreachable notary never weakens a given proof; it only leaves checks open.
 */

import { isAttestryError } from "../../errors.ts";
import { fallbackIf, ifValid } from "../../fallback.ts";
import { followKeys, readProofKeys } from "../../log-keys/follow.ts";
import { isWhole } from "../../recording/recording.ts";
import type { ProofFile } from "../../statement/proof-file.ts";
import type { Trust } from "../../trust.ts";
import { noCache } from "../../verify/cache.ts";
import { withNothingLater } from "../../verify/later.ts";
import type { Report } from "../../verify/report.ts";
import { verify } from "../../verify/verify.ts";
import { isInLog } from "../ask-later.ts";
import {
  type CheckedNotary,
  checkNotary,
  findChangedKeys,
  pinKeys,
  type ReachedNotary,
  trustProofKeys,
  type Warning,
} from "../check-notary.ts";
import { keysBeside, type LogKeys, proofItself } from "../known-logs.ts";
import { askLedgers } from "../ledger-nodes.ts";
import { type Judgement, lookUp } from "../look-up.ts";
import { askRecordStatus, type NotaryContact, ownStatus, type RecordStatus } from "../record-status.ts";
import type { Answer, JudgeContext, Obstacle, Outcome, Question } from "./answer.ts";
import { answerOn, isSettled, withSource } from "./conclude.ts";
import { nothingBeside } from "./precedence.ts";

/**
 * Verifies a hash by the given proof, or by the notary's; `judgeContent` also looks at the content. Does not throw on bad input from a file, proof, notary or ledger.
 */
export async function judge(question: Question, context: JudgeContext): Promise<Answer> {
  const notary = checkNotary(await context.reach?.(), context.pins, context.trust);
  const answer =
    question.proof === undefined
      ? await judgeRecord(question, context, notary)
      : await judgeProof(question.proof, "file", question, context, notary);
  const mirror = notary.reached !== undefined && "status" in notary.reached ? notary.reached.mirror : undefined;
  return { ...answer, warnings: [...notary.warnings, ...answer.warnings], ...(mirror && { mirrorAsOf: mirror.asOf }) };
}

/** Fetches the proof from the notary and verifies it, for a caller who gave no proof. */
async function judgeRecord(question: Question, context: JudgeContext, notary: CheckedNotary): Promise<Answer> {
  const { reached, isTrusted } = notary;
  const { record, digest } = question;
  if (reached === undefined) return obstructed("not_asked", "not_asked");
  if ("error" in reached) return unreachable(reached.error.message);
  const judgeFound = (proof: Uint8Array): Promise<Answer> => judgeProof(proof, "notary", question, context, notary);
  // "Not found" counts only from a notary whose keys are trusted.
  const absent = (): Answer => {
    const behind = reached.status.behind ?? reached.answers?.behind ?? whyTooOld(reached, notary.trust);
    if (!isTrusted) return obstructed("other_keys", "other_keys");
    if (behind !== undefined) return obstructed("behind", "behind", String(behind));
    return searched({ verdict: "not_found", outcome: "not_found", contact: "reached", ...nothingBeside });
  };
  const searched = (answer: Answer): Answer =>
    reached.answers?.areSigned ? answer : { ...answer, isSearchUnsigned: true };
  try {
    if (typeof record === "number") return await judgeFound(await reached.notary.proofFile(record));
    const sought = record ?? digest;
    if (sought === undefined) return absent();
    const found = await lookUp(reached.notary, sought, async (proof) => judgementOf(await judgeFound(proof)));
    if (found.tooMany) return obstructed("too_many", "reached");
    const { answer, others } = found;
    if (answer === undefined) return absent();
    if (answer.outcome === "invalid") return obstructed("damaged_copy", "reached", answer.report?.summary);
    return searched({ ...answer, others, withdrawn: found.withdrawn.flatMap(({ report }) => report ?? []) });
  } catch (error) {
    if (!isAttestryError(error)) throw error;
    return typeof record === "number" && error.code === "NOT_FOUND" ? absent() : unreachable(error.message);
  }
}

/** Says why, if a mirror is older than the trust file's `maxStatusAge`. Its "no such entry" then does not count. */
function whyTooOld({ mirror }: ReachedNotary, { maxStatusAge = Number.POSITIVE_INFINITY }: Trust): string | undefined {
  const isTooOld = mirror !== undefined && Date.now() / 1000 - mirror.asOf > maxStatusAge;
  return isTooOld ? `The mirror is older than the ${maxStatusAge} seconds that the trust file allows.` : undefined;
}

export function obstructed(obstacle: Obstacle, contact: NotaryContact, why?: string): Answer {
  return { verdict: "incomplete", outcome: "incomplete", obstacle, contact, why, ...nothingBeside };
}

export function unreachable(why: string): Answer {
  return { verdict: "incomplete", outcome: "unreachable", contact: "unreachable", why, ...nothingBeside };
}

const statusOfOutcome: { readonly [outcome in Outcome]?: Judgement<Answer>["standing"] } = {
  verified: "stands",
  registered: "stands",
  issuer_revoked: "withdrawn",
  revoked: "withdrawn",
  superseded: "withdrawn",
};

function judgementOf(answer: Answer): Judgement<Answer> {
  const outcome = answer.obstacle === "issuer_in_doubt" ? "issuer_revoked" : answer.outcome;
  return { answer, standing: statusOfOutcome[outcome] ?? "open", report: answer.report };
}

async function judgeProof(
  bytes: Uint8Array,
  proofFrom: "file" | "notary",
  { digest, segments, isOfEntry = digest === undefined }: Question,
  context: JudgeContext,
  notary: CheckedNotary,
): Promise<Answer> {
  const proof = tryParse(bytes, context);
  const { trust, newKeys, warnings } = await gatherTrust(proof, context, notary);
  const given = {
    trust,
    segments,
    isOfEntry,
    rehash: context.rehash,
    cache: context.cache,
    now: context.now,
    ...(digest && { digest }),
  };
  const alone = await verify({ proof: bytes, ...given });
  const { contact, why, issuers, lost, ...news } =
    proof !== undefined && context.ownIssuers !== undefined
      ? ownStatus(proof, context.ownIssuers)
      : await askRecordStatus(proof && { proof, report: alone, trust }, notary);
  const source = await askSource(proof, alone, trust, notary);
  const about = { ...given, ...news.later, source: source?.later };
  let report =
    (news.proof ?? news.inherited ?? about.status) === undefined && about.source === undefined
      ? withNothingLater(alone, about.askedForLater)
      : await verify({ proof: bytes, ...about });
  let best = bytes;
  // The notary's proof can replace the given one only for a whole file: the notary has the statement, but cannot say
  // which parts of a file belong to a recording.
  const isWholeFile = proof?.source === undefined && (proof?.recording === undefined || isWhole(proof.recording));
  if (news.inherited !== undefined && proofFrom === "file" && isWholeFile && isOfUnknownLog(proof, report, trust)) {
    // The proof's log is not trusted, but the notary's log succeeds it and has the same statement. So the notary's
    // proof is verified instead, as if the file had come without a proof.
    const answer = await judgeProof(news.inherited, "notary", { digest, segments, isOfEntry }, context, notary);
    if (answer.report !== undefined && isSettled(answer.report)) return answer;
  }
  const isOutdated = report.verdict === "untrusted" && isByEarlierKeys(proof, notary);
  if ((report.verdict === "incomplete" || isOutdated) && news.proof !== undefined && isWholeFile) {
    // The notary may have added what was missing, such as cosignatures, or the signatures of its new keys.
    const again = await verify({ proof: news.proof, ...about });
    if (isSettled(again)) [report, best] = [again, news.proof];
  }
  const held = isInLog(report) ? newKeys.filter(({ origin }) => origin === report.entry?.origin) : [];
  warnings.push(...held.flatMap((keys) => pinKeys(context.pins, keys, proofItself)));
  if (lost !== undefined) warnings.push({ kind: "entry_lost", index: lost, url: notary.reached?.url ?? "" });
  const ownEntry = await findOwn(report, digest, notary);
  const beside = { ...nothingBeside, contact, why, proofFrom, proof: best, ownEntry, warnings };
  const isOwnProof = proofFrom === "file" && best === bytes;
  const answer = answerOn(report, beside, { hasFile: digest !== undefined, ended: news.ended, issuers, isOwnProof });
  return source === undefined ? answer : withSource(answer, source);
}

/**
 * Whether the verdict is `untrusted` and none of the proof's logs is a trusted one, so that the notary's proof may
 * replace it. False for a proof that carries later statements, since the notary may lack those.
 */
function isOfUnknownLog(proof: ProofFile | undefined, { verdict }: Report, { logs }: Trust): boolean {
  if (verdict !== "untrusted" || proof?.later.length !== 0) return false;
  return !proof.receipts.some(({ claims }) => logs.some(({ origin }) => origin === claims.iss));
}

function isByEarlierKeys(proof: ProofFile | undefined, { reached }: CheckedNotary): boolean {
  const earlier = reached !== undefined && "status" in reached ? (reached.status.earlierKeys ?? []) : [];
  const keys = proof?.receipts.map((receipt) => keysBeside(receipt)?.receiptKey) ?? [];
  return earlier.some(({ receiptKey }) => keys.includes(receiptKey));
}

/** What the notary knows about the recording that a redacted file was made from. */
async function askSource(
  proof: ProofFile | undefined,
  { source: report }: Report,
  trust: Trust,
  notary: CheckedNotary,
): Promise<RecordStatus | undefined> {
  if (proof?.source === undefined || report === undefined) return undefined;
  return askRecordStatus({ proof: proof.source.proof, report, trust }, notary);
}

/** Undefined for a damaged proof, which `verify` then reports. */
export function tryParse(bytes: Uint8Array, { cache = noCache }: JudgeContext): ProofFile | undefined {
  return ifValid(() => cache.parseProofFile(bytes));
}

interface GatheredTrust {
  readonly trust: Trust;
  /** Keys of logs that only the proof names. They are pinned if the proof is valid under them. */
  readonly newKeys: readonly LogKeys[];
  readonly warnings: Warning[];
}

async function gatherTrust(
  proof: ProofFile | undefined,
  { pins, trust: file, ledgers: nodes, takesKeysOfProofs }: JudgeContext,
  { trust, warnings: told }: CheckedNotary,
): Promise<GatheredTrust> {
  if (proof === undefined) return { trust, newKeys: [], warnings: [] };
  const histories = await readProofKeys(proof).catch(fallbackIf(isAttestryError, [])); // `verify` reports the defects
  const warnings = file === undefined ? findChangedKeys(proof, pins, told, histories.reduce(followKeys, trust)) : [];
  const extended =
    file === undefined && takesKeysOfProofs ? trustProofKeys(proof, trust, histories) : { trust, keys: [] };
  if (nodes === undefined) return { trust: extended.trust, newKeys: extended.keys, warnings };
  const asked = await askLedgers(nodes, proof);
  warnings.push(...asked.warnings.map((detail) => ({ kind: "ledger", detail }) as const));
  const ledgers = [...trust.ledgers, ...asked.ledgers];
  return { trust: { ...extended.trust, ledgers }, newKeys: extended.keys, warnings };
}

/** Looks up the file's own entry, if the proof is for another file. */
async function findOwn(
  { verdict }: Report,
  digest: Uint8Array | undefined,
  { reached, isTrusted }: CheckedNotary,
): Promise<number | undefined> {
  if (verdict !== "altered" || digest === undefined || !isTrusted || reached === undefined || "error" in reached)
    return undefined;
  try {
    const { entries } = await reached.notary.find({ digest, limit: 1 });
    return entries[0]?.index;
  } catch (error) {
    if (isAttestryError(error)) return undefined; // optional: the verdict does not depend on it
    throw error;
  }
}
