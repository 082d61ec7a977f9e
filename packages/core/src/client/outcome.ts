/** The result types of `judge()`, and the conversion of a report into an outcome. */
import type { Check, Report, Verdict } from "../verify/report.ts";
import { isOpen } from "../verify/verdict.ts";
import type { Warning } from "./check-notary.ts";
import type { NotaryContact, Withdrawal } from "./record-status.ts";
import { isBefore } from "./withdrawal.ts";

/**
 * The verdicts of `verify()`, and the outcomes that need a notary:
 * - `registered`: all but the content is proven, and there is no file to compare yet
 * - `other_file`: the proof does not match the file, and the file has an entry of its own
 * - `issuer_revoked`: proven, but registered after its issuer's enrollment was revoked. An entry from before that
 *   stays `verified`, and `ended` is set
 * - `unreachable`: there is no proof, and the notary that might have one cannot be reached
 */
export type Outcome = Verdict | "registered" | "other_file" | "issuer_revoked" | "unreachable";

/**
 * Why no verdict could be reached for a file that came without a proof: no notary was asked, or the notary shows
 * untrusted keys, may lack the entry, has too many entries of the content to check, or returns a damaged proof.
 * `issuer_in_doubt` can also occur with a proof file: a server says that the issuer was revoked before the entry, and
 * does not prove it.
 */
export type Obstacle = "not_asked" | "other_keys" | "behind" | "too_many" | "damaged_copy" | "issuer_in_doubt";

export interface Answer {
  readonly outcome: Outcome;
  readonly contact: NotaryContact;
  /** Why the notary could not be asked for everything, in a sentence for people. */
  readonly why?: string | undefined;
  readonly obstacle?: Obstacle | undefined;
  /** Absent when there was no proof to check. */
  readonly report?: Report | undefined;
  /** The first check that prevents a better verdict. */
  readonly reason?: Check | undefined;
  readonly proofFrom?: "file" | "notary" | undefined;
  /** The most complete proof file, for saving. */
  readonly proof?: Uint8Array | undefined;
  /** The index of the file's own entry, if the given proof belongs to another file. */
  readonly ownEntry?: number | undefined;
  readonly ended?: Withdrawal | undefined;
  /** Other issuers with valid entries of the same content, when the first entry, which was judged, is withdrawn. */
  readonly others: readonly string[];
  /** The same issuer's other entries of the content, which were withdrawn while this one is valid. */
  readonly withdrawn: readonly Report[];
  readonly warnings: readonly Warning[];
  /** If a mirror answered: the time of its copy, in whole seconds since 1970. The mirror has no later entries. */
  readonly mirrorAsOf?: number | undefined;
  /**
   * Set if the answer rests on a search that the log did not sign, such as one in a mirror's index. The server may have
   * left out an entry of the content: the only one, or an earlier one that is revoked.
   */
  readonly isSearchUnsigned?: true | undefined;
}

/** The first failed or undecided check other than the content check. */
function openBesideContent({ checks }: Report): Check | undefined {
  return checks.find((check) => check.name !== "content" && (check.status === "fail" || isOpen(check)));
}

export function isSettled(report: Report): boolean {
  const { verdict } = report;
  return verdict === "revoked" || verdict === "superseded" || openBesideContent(report) === undefined;
}

interface Beside extends Pick<Answer, "ownEntry" | "ended"> {
  readonly hasFile: boolean;
}

export function outcomeOf(report: Report, { ownEntry, ended, hasFile }: Beside): Outcome {
  const { verdict } = report;
  if (verdict === "altered" && ownEntry !== undefined) return "other_file";
  // An entry registered after its issuer was revoked gets no status proof, which a trust file may require.
  const lacksOnlyStatus =
    verdict === "incomplete" && report.checks.filter(isOpen).every(({ name }) => name === "status");
  if ((verdict === "verified" || lacksOnlyStatus) && ended !== undefined && !isBefore(report, ended))
    return "issuer_revoked";
  if (verdict === "incomplete" && !hasFile && openBesideContent(report) === undefined) return "registered";
  return verdict;
}

export function reasonOf({ verdict, checks }: Report): Check | undefined {
  if (verdict === "verified") return undefined;
  const failed = checks.find(({ name, status }) => status === "fail" && name !== "content" && name !== "later");
  return failed ?? checks.find(isOpen);
}
