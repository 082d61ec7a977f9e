/**
 * Finds the versions of a proof that can still be trusted. If the trust file says that an algorithm or key became weak
 * on some date, a version counts only if a renewal covered it before that date. Each renewal must itself be renewed
 * before its own algorithms and keys became weak (RFC 4998 §5.3).
 */
import { equalBytes } from "../bytes.ts";
import { encodeCbor } from "../cose/cbor.ts";
import { isAttestryError } from "../errors.ts";
import { type CheckedRenewal, checkRenewals } from "../renewal/check-renewals.ts";
import { renewalImprint } from "../renewal/renewal.ts";
import type { RenewalHash, RenewalRule } from "../renewal/renewal-rule.ts";
import { headerLabels } from "../statement/header-labels.ts";
import type { ProofFile } from "../statement/proof-file.ts";
import { checkTimeStamp } from "../timestamp/check-time-stamp.ts";
import type { Trust } from "../trust/trust-file.ts";
import { formatIsoTime, trustMathematics } from "./run-check.ts";
import type { Check } from "./verify-report.ts";

export interface RenewalContext {
  readonly trust: Trust;
  readonly digest?: Uint8Array | undefined;
  readonly rehash?: ((hash: RenewalHash) => Promise<Uint8Array>) | undefined;
}

/** A current or earlier version of the proof, the trust settings to verify it with, and its renewals' checks. */
export interface ProofVersion {
  readonly proof: ProofFile;
  readonly trust: Trust;
  readonly renewalChecks: readonly Check[];
}

/** Evidence from a key holder or a time stamp authority that a renewal existed by a certain time. */
interface RenewalDating {
  readonly renewal: CheckedRenewal;
  /** The name of the key, or the time stamp token. */
  readonly source: string | Uint8Array;
  readonly description: string;
  readonly time: number;
  readonly rule: RenewalRule;
}

/**
 * Returns the proof as it is now, followed by its earlier states whose renewals satisfy the trust file.
 * @throws as `checkRenewals`
 */
export async function findTrustedVersions(proof: ProofFile, context: RenewalContext): Promise<ProofVersion[]> {
  const { trust } = context;
  const rules = (trust.renewals ?? []).toSorted((a, b) => b.before - a.before);
  const chains = checkRenewals(proof);
  const fitsRule = ({ covered, hash, content }: CheckedRenewal, rule: RenewalRule): boolean =>
    (rule.hash ?? hash) === hash &&
    hasSameHeaders(proof, covered, [headerLabels.history, headerLabels.newerHistory, headerLabels.source]) &&
    (!rule.content || (content !== undefined && coversSameSegments(proof, covered, context.digest)));
  const matches = await Promise.all(chains.map((chain) => matchRules(chain, rules, fitsRule)));
  const sortedMatches = matches.sort((a, b) => b.length - a.length);
  const sufficientMatches = sortedMatches.filter(
    (satisfiedDatings) =>
      satisfiedDatings.length > 0 && !findUnmetRules(rules, satisfiedDatings).some(appliesToAllProofs),
  );
  const renewalChecks = [
    checkCurrentVersion(findUnmetRules(rules, sufficientMatches.length > 0 ? [] : (sortedMatches[0] ?? [])), chains),
  ];
  const renewedVersions = await Promise.all(
    sufficientMatches.map((satisfiedDatings) => buildCoveredVersion(proof, satisfiedDatings, context)),
  );
  return [{ proof, trust: withoutWeakRoots(trust, rules), renewalChecks }, ...renewedVersions];
}

/**
 * Matches rules to renewals, starting with the latest rule. Each rule takes the newest renewal that meets it, which
 * leaves the most renewals for the earlier rules.
 */
async function matchRules(
  chain: readonly CheckedRenewal[],
  rules: readonly RenewalRule[],
  fitsRule: (renewal: CheckedRenewal, rule: RenewalRule) => boolean,
): Promise<RenewalDating[]> {
  const satisfiedDatings: RenewalDating[] = [];
  let previousDatings: readonly RenewalDating[] = [];
  for (const [index, rule] of rules.entries()) {
    const { timeStampRoots } = withoutWeakRoots(rule, findUnmetRules(rules.slice(0, index + 1), satisfiedDatings));
    const outerRenewal = previousDatings[0]?.renewal;
    for (const renewal of chain.slice(outerRenewal === undefined ? 0 : chain.indexOf(outerRenewal))) {
      const datings = fitsRule(renewal, rule) ? await findDatings(renewal, rule, timeStampRoots) : [];
      // A renewal does not protect its own seal. So if one renewal is used for two rules, its signatures and tokens
      // count for the earlier rule only if they also met the later rule.
      const usableDatings = datings.filter(
        ({ source }) => renewal !== outerRenewal || previousDatings.some((dating) => dating.source === source),
      );
      if (usableDatings[0] === undefined) continue;
      previousDatings = usableDatings;
      satisfiedDatings.push(usableDatings[0]);
      break;
    }
  }
  return satisfiedDatings;
}

/** The time stamps and signatures that date the renewal as the rule requires; time stamps come first. */
async function findDatings(
  renewal: CheckedRenewal,
  rule: RenewalRule,
  roots: readonly Uint8Array[],
): Promise<RenewalDating[]> {
  const { seal, keys } = renewal;
  const datings: RenewalDating[] = [];
  for (const token of roots.length === 0 ? [] : seal.timeStamps) {
    try {
      const { time, accuracy = 0, authority } = await checkTimeStamp({ token, imprint: renewalImprint(seal), roots });
      datings.push({
        renewal,
        rule,
        source: token,
        description: `the time stamp authority ${authority}`,
        time: time + Math.ceil(accuracy),
      });
    } catch (error) {
      if (!isAttestryError(error)) throw error; // an invalid or untrusted token proves no time
    }
  }
  for (const key of keys.filter((keyName) => rule.keys.includes(keyName)))
    datings.push({
      renewal,
      rule,
      source: key,
      description: `the holder of the key ${key.slice(0, 22)}…`,
      time: seal.time,
    });
  return datings.filter(({ time }) => time < rule.before);
}

async function buildCoveredVersion(
  proof: ProofFile,
  satisfiedDatings: readonly RenewalDating[],
  context: RenewalContext,
): Promise<ProofVersion> {
  const { renewal, time } = satisfiedDatings.at(-1) as RenewalDating;
  const { covered } = renewal;
  const trust = withoutWeakRoots(context.trust, findUnmetRules(context.trust.renewals ?? [], satisfiedDatings));
  // A proof that was renewed before the log's keys were stolen cannot have been made by the thief.
  const logs = trust.logs.map((log) => (time < (log.stolenSince ?? 0) ? { ...log, stolenSince: undefined } : log));
  // Later statements are taken from the current proof, since they count even if they were made after the renewal.
  // Segments and hardware evidence are taken from it too, since the statement binds them by their hashes.
  // The operator statement and the status carry their own signatures.
  const { hardware, collateral, operator, status } = proof.evidence;
  const currentEvidence = {
    ...(hardware && { hardware }),
    ...(collateral && { collateral }),
    ...(operator && { operator }),
  };
  const evidence = { ...covered.evidence, ...currentEvidence, status };
  return {
    proof: {
      ...covered,
      evidence,
      recording: proof.recording,
      frames: proof.frames,
      later: proof.later.length > 0 ? proof.later : covered.later,
    },
    trust: { ...trust, logs },
    renewalChecks: await Promise.all(
      satisfiedDatings.toReversed().map((dating) => checkSatisfiedRule(dating, context)),
    ),
  };
}

async function checkSatisfiedRule(
  { renewal, rule, description, time }: RenewalDating,
  { rehash }: RenewalContext,
): Promise<Check> {
  const { hash, content = new Uint8Array() } = renewal;
  if (rule.content && rehash === undefined) {
    const detail = `The file's ${hash} hash cannot be compared with the renewal's: that takes the file itself.`;
    return { name: "renewal", status: "unknown", detail, trust: "nothing" };
  }
  if (rule.content && rehash !== undefined && !equalBytes(await rehash(hash), content))
    return {
      name: "content",
      status: "fail",
      detail: `The file's ${hash} hash is not the renewed one.`,
      trust: trustMathematics,
    };
  const subjectText = rule.content ? "The proof and the file were" : "The proof was";
  const bindingNote = rule.content ? "" : " The file is bound to it by SHA-256.";
  const detail = `${subjectText} renewed with ${hash} by ${formatIsoTime(time)}, so before ${formatIsoTime(rule.before)}.${bindingNote}`;
  return {
    name: "renewal",
    status: "pass",
    detail,
    trust: `${description}, named by the trust file`,
    facts: { hash, time },
  };
}

function checkCurrentVersion(
  unmetRules: readonly RenewalRule[],
  chains: readonly (readonly CheckedRenewal[])[],
): Check {
  const unknownBase = { name: "renewal", status: "unknown", trust: "nothing" } as const;
  const rule = unmetRules.find(appliesToAllProofs);
  if (rule !== undefined) {
    const requirement = `a renewal${rule.content ? " of proof and file" : ""} from before ${formatIsoTime(rule.before)}`;
    const shortfall = chains.length === 0 ? "the proof has none" : "none of the proof's renewals meets that rule";
    return {
      ...unknownBase,
      detail: `The trust file asks for ${requirement}, and ${shortfall}. The notary may have one: attestry proof refresh.`,
    };
  }
  const detail =
    unmetRules.length > 0
      ? "Time stamps under the trust file's weak roots do not count: no renewal covered them in time."
      : "The proof was renewed. The verdict does not rest on that, since no trust file asks for a renewal.";
  return { ...unknownBase, detail, facts: { wanted: 0 } };
}

function appliesToAllProofs({ weakRoots }: RenewalRule): boolean {
  return weakRoots.length === 0;
}

function findUnmetRules(rules: readonly RenewalRule[], satisfiedDatings: readonly RenewalDating[]): RenewalRule[] {
  return rules.filter((rule) => !satisfiedDatings.some((dating) => dating.rule === rule));
}

function withoutWeakRoots<T extends Pick<Trust, "timeStampRoots">>(settings: T, rules: readonly RenewalRule[]): T {
  const weakRootList = rules.flatMap(({ weakRoots }) => weakRoots);
  return {
    ...settings,
    timeStampRoots: settings.timeStampRoots.filter(
      (root) => !weakRootList.some((weakRoot) => equalBytes(weakRoot, root)),
    ),
  };
}

/** A part of a recording is proven by the segments in its proof, so the renewal must cover those same segments. */
function coversSameSegments(proof: ProofFile, covered: ProofFile, digest: Uint8Array | undefined): boolean {
  const isWhole = digest !== undefined && equalBytes(digest, proof.statement.digest);
  return (
    isWhole ||
    hasSameHeaders(proof, covered, [
      headerLabels.recordingMarks,
      headerLabels.recordingPart,
      headerLabels.frameMarks,
      headerLabels.framesPart,
    ])
  );
}

function hasSameHeaders(a: ProofFile, b: ProofFile, labels: readonly (number | string)[]): boolean {
  const encodeHeaders = ({ statement }: ProofFile): Uint8Array =>
    encodeCbor(labels.map((headerLabel) => statement.unprotected.get(headerLabel) ?? null));
  return equalBytes(encodeHeaders(a), encodeHeaders(b));
}
