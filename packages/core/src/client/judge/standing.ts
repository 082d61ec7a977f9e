/**
 * Decides whether a paper holds today (docs/format/standing.md). The verdict says whether it is genuine. This asks nobody,
 * and every headline, color and exit code follows from its result alone.
 */
import { type Force, toEndReason } from "../../statement/standing-marks.ts";
import { secondsPerDay } from "../../text/units.ts";
import type { LaterStatement, Report } from "../../verify/verify-report.ts";
import type { LaterInstrument, OrderStatus, VersionStatus } from "../api-types.ts";
import type { JudgedAttachment, JudgeResult, RecordAnswer } from "./judge-types.ts";
import type { Ending, Standing, UnknownCause } from "./standing-types.ts";
import { isGenuine, isOnlyStored, isWithdrawn } from "./verdict-precedence.ts";

export interface StandingContext {
  /** Whole seconds since 1970. */
  readonly now: number;
  /** The trust file's `maxStatusAge`, in seconds. */
  readonly maxStatusAge?: number | undefined;
  /** The sealed documents that the content was made from. */
  readonly sources?: readonly JudgeResult[];
  /** For a certificate: the source that it certifies. */
  readonly certified?: JudgeResult | undefined;
  readonly attachments?: readonly JudgedAttachment[];
}

/** How old a status proof or a mirror may be, if the trust file does not say. */
const defaultMaxAgeSeconds = secondsPerDay;
/** A day has ended in every time zone this long after it has ended in UTC. */
const latestZoneSeconds = 12 * 3600;

export const unknownStanding = (cause: UnknownCause): Standing => ({ state: "unknown", cause });

/** Whether the cause says only that nobody has told today's status. Nothing then speaks against the paper. */
export function isStatusCause(cause: UnknownCause): boolean {
  return ["not_asked", "stale", "register", "row", "source"].includes(cause);
}

/** @param result as `decide` gives it */
export function decideStanding(result: JudgeResult, context: StandingContext): Standing {
  if (!isGenuine(result)) return unknownStanding("unproven");
  const { sources = [], certified, attachments = [] } = context;
  // Withdrawn sources are left out. A source that was only amended counts as withdrawn too, and `decide` has already
  // found that this does not matter.
  const sourceStandings = sources
    .filter((source) => isGenuine(source) && !isWithdrawn(source))
    .flatMap((source) => standingsOfSource(standingOfEntry(source, context), source === certified));
  const hasEndedAttachment = attachments.some(({ answer }) => ["ended", "disputed"].includes(answer.standing.state));
  return worstStanding([
    standingOfEntry(result, context),
    ...disputesOf(result),
    ...sourceStandings,
    ...(result.unchecked?.includes("source") ? [unknownStanding("source")] : []),
    ...(hasEndedAttachment ? [unknownStanding("attachment")] : []),
  ]);
}

/** What a source's standing means for the content. The certificate of a stored file claims no more than that file. */
function standingsOfSource(standing: Standing, isCertified: boolean): Standing[] {
  if (standing.state !== "unknown" || (isCertified && standing.cause === "stored")) return [standing];
  return ["unproven", "stored"].includes(standing.cause) ? [] : [unknownStanding("source")];
}

/**
 * Returns the standing that speaks most against relying on a paper; of equally bad ones, the first. A missing status
 * is the mildest doubt, so it never hides another one. For an empty list, the standing is unknown.
 */
export function worstStanding(standings: readonly Standing[]): Standing {
  const order = ["ended", "disputed", "unknown", "no_status", "in_force"];
  const rankOf = (standing: Standing): number =>
    order.indexOf(standing.state === "unknown" && isStatusCause(standing.cause) ? "no_status" : standing.state);
  const [worst] = standings.toSorted((a, b) => rankOf(a) - rankOf(b));
  return worst ?? unknownStanding("unproven");
}

/**
 * The standing of the extracts of one version of a record, by the notary's word alone. It is used for a paper's address
 * that carries no facts.
 */
export function standingOfVersion(version: VersionStatus["standing"], answer: RecordAnswer | undefined): Standing {
  if (version === "outdated") return worstStanding([...standingsOfRecord(answer), ended({ reason: "replaced" })]);
  // Extracts of one version of a land record may list different instruments, and the address does not identify the
  // extract.
  const isKnown = version === "current" && answer !== undefined && !answer.isClosed && !answer.instrumentsChanged;
  const holding: Standing = { state: "in_force", ...(answer?.isInstrument && { isOnRecord: true }) };
  const standing = worstStanding([...standingsOfRecord(answer), isKnown ? holding : unknownStanding("register")]);
  return { ...standing, ...laterInstrumentsOf(answer) };
}

function standingOfEntry(result: JudgeResult, context: StandingContext): Standing {
  const { verdict, outcome, report } = result;
  if (report === undefined) return unknownStanding("unproven");
  if (verdict === "issuer_revoked") return unknownStanding("signer");
  if (isWithdrawn(result)) return ended(endingOfWithdrawn(result, report));
  if (outcome !== "verified" && outcome !== "registered") return unknownStanding("unproven");
  if (isOnlyStored(result) || report.statement?.isCopyOfStored) return standingOfStored(result, report, context);
  const { force = "full", lastDay, endsAt } = report.record ?? {};
  const order = result.recordStanding?.order;
  const hasExpired = lastDay !== undefined && context.now > (endsAt ?? endOfDayEverywhere(lastDay));
  const isOnRecord = report.record?.isInstrument ?? result.recordStanding?.isInstrument;
  const standing = worstStanding([
    ...standingsOfRecord(result.recordStanding),
    ...(hasExpired ? [ended({ reason: "expired", lastDay })] : []),
    ...standingsOfForce(force),
    ...findDoubts(result, report, context).map(unknownStanding),
    {
      state: "in_force",
      ...(lastDay !== undefined && { lastDay }),
      ...(order && { ...lastDayOf(order), order }),
      ...(isOnRecord && { isOnRecord }),
    },
  ]);
  return { ...standing, ...laterInstrumentsOf(result.recordStanding) };
}

/** Anyone can make up the proof of a stored file too, so each doubt comes first. Offline, a missing status is none. */
function standingOfStored(result: JudgeResult, report: Report, context: StandingContext): Standing {
  const doubts = findDoubts(result, report, context);
  return unknownStanding(doubts.find((cause) => result.contact !== "not_asked" || !isStatusCause(cause)) ?? "stored");
}

function laterInstrumentsOf(answer: RecordAnswer | undefined): { laterInstruments?: readonly LaterInstrument[] } {
  const laterInstruments = answer?.laterInstruments;
  return Array.isArray(laterInstruments) && laterInstruments.length > 0 ? { laterInstruments } : {};
}

const lastDayOf = ({ lastDay }: OrderStatus): { lastDay?: string } => (lastDay === undefined ? {} : { lastDay });

const ended = (ending: Ending): Standing => ({ state: "ended", ...ending });

const endOfDayEverywhere = (day: string): number => Date.parse(`${day}T23:59:59Z`) / 1000 + latestZoneSeconds;

function standingsOfForce(force: Force): Standing[] {
  if (force === "full") return [];
  return [force === "pending" ? unknownStanding("pending") : ended({ reason: force })];
}

function standingsOfRecord(answer: RecordAnswer | undefined): Standing[] {
  const {
    ended: ending,
    disputed: dispute,
    isUnderReview,
    isUnclear,
    isPending,
    incomplete,
    behind,
    order,
  } = answer ?? {};
  return [
    ...(ending ? [ended({ ...toEnding(ending), ...(order && { order }) })] : []),
    ...(dispute ? [{ state: "disputed", ...toEnding(dispute) } as const] : []),
    ...(isUnderReview ? [unknownStanding("review")] : []),
    ...(isUnclear ? [unknownStanding("later_instruments")] : []),
    ...(isPending ? [unknownStanding("pending")] : []),
    ...(incomplete || behind !== undefined ? [unknownStanding("register")] : []),
  ];
}

/** Takes only the members that this version knows from a notary's answer. */
function toEnding({
  reason,
  at,
  by,
  instrument,
  note,
  lastDay,
  isMistake,
  changedInstruments,
}: NonNullable<RecordAnswer["ended"]> & Pick<Ending, "changedInstruments">): Ending {
  const details = Object.entries({ at, by, instrument, note, lastDay }).filter(([, text]) => typeof text === "string");
  return {
    reason: toEndReason(reason),
    ...Object.fromEntries(details),
    ...(isMistake === true && { isMistake }),
    ...(Array.isArray(changedInstruments) && { changedInstruments }),
  };
}

/** The ending of a paper that the log shows as withdrawn. The paper's register may know a more exact reason. */
function endingOfWithdrawn({ recordStanding: answer }: JudgeResult, report: Report): Ending {
  const logged = loggedEndingOf(report);
  if (answer?.ended !== undefined) {
    const ending = toEnding(answer.ended);
    return ending.reason === logged.reason ? { ...logged, ...ending } : ending;
  }
  // If the record holds again, as after an appeal, only a new paper shows that. The old paper then counts as replaced.
  const isAnswered = answer !== undefined && !answer.isClosed && (!answer.incomplete || answer.isUnclear);
  const isRestored = isAnswered && logged.note === undefined;
  if (!isRestored || logged.reason === "expired") return logged;
  const { instrument: _, ...rest } = logged;
  return { ...rest, reason: "replaced" };
}

function loggedEndingOf(report: Report): Ending {
  const { later, statement, issuedBy, record } = report;
  const decisive = later.find(({ kind }) => kind === "revokes") ?? later[0];
  if (decisive !== undefined) {
    const ending = endingOfStatement(decisive, report);
    const lastDay = ending.reason === "expired" ? record?.lastDay : undefined;
    return { ...ending, ...(lastDay !== undefined && { lastDay }) };
  }
  if (issuedBy?.voidedBy !== undefined) return { reason: "void", instrument: issuedBy.voidedBy };
  if (record?.force === "void") return { reason: "void" };
  return { reason: "revoked", ...(statement?.relation && { note: statement.relation.reason }) };
}

function endingOfStatement(later: LaterStatement, { statement, issuedBy }: Report): Ending {
  const { kind, issuer, issuedAt, reason: note, ending } = later;
  const isBySigner = issuer === statement?.issuer || ending !== undefined;
  const name = issuer.startsWith("urn:") ? undefined : issuer;
  const by = isBySigner ? issuedBy?.name : name;
  const at = new Date(issuedAt * 1000).toJSON()?.replace(".000", "");
  return {
    ...(ending ?? { reason: kind === "revokes" ? "revoked" : "replaced", note }),
    ...(at !== undefined && { at }),
    ...(by !== undefined && { by }),
  };
}

/**
 * Lists other signers' withdrawals as disputes. A register's step outranks another signer's entry, so that a stranger
 * cannot void a deed. But that signer may be the paper's author, so the withdrawal is still reported.
 */
function disputesOf({ lesserClaims = [] }: JudgeResult): Standing[] {
  return lesserClaims.flatMap((claim) =>
    claim.kind === "entry" && (claim.verdict === "revoked" || claim.verdict === "superseded")
      ? { state: "disputed", ...loggedEndingOf(claim.report) }
      : [],
  );
}

function findDoubts(result: JudgeResult, report: Report, context: StandingContext): UnknownCause[] {
  const { contact, mirrorAsOf, recordStanding: answer, ledgerAnswer } = result;
  const isFresh = (time: number): boolean => context.now - time <= (context.maxStatusAge ?? defaultMaxAgeSeconds);
  const isAnswered = ({ checks }: Report): boolean =>
    checks.some(({ name, status }) => name === "later" && status === "pass");
  // If the ledger had a later version, the verdict would be `superseded`. So a ledger's answer here means "current".
  const currentTimes = [report.currentAsOf, ledgerAnswer?.isStale ? undefined : ledgerAnswer?.asOf];
  const doubts: UnknownCause[] = report.vouchedBy?.signer === "nobody" ? ["unvouched"] : [];
  if ([report, report.source ?? report].every(isAnswered)) {
    if (mirrorAsOf !== undefined && !isFresh(mirrorAsOf)) doubts.push("stale");
  } else if (!currentTimes.some((time) => time !== undefined && isFresh(time))) {
    if (contact !== "not_asked") doubts.push("unanswered");
    else doubts.push(report.currentAsOf === undefined && ledgerAnswer === undefined ? "not_asked" : "stale");
  }
  if (needsRegister(result, report) && (answer === undefined || answer.isClosed)) doubts.push("register");
  if (result.isOfOtherNotary) doubts.push("other_notary");
  if (result.unchecked?.includes("content") && !isKnownToHoldNoProof(result, report)) doubts.push("content");
  // For a row, asking the notary, or a newer answer, would not help.
  return result.row ? [...doubts.filter((cause) => cause !== "not_asked" && cause !== "stale"), "row"] : doubts;
}

/**
 * Whether the log shows, without the content, that the content holds no other document's proof. For example, an
 * archive's entry of a PDF says nothing about the revoked seal inside that PDF.
 */
function isKnownToHoldNoProof(result: JudgeResult, { statement, issuedBy }: Report): boolean {
  if (result.behindSteps !== undefined) return false;
  const isAgencyPaper = issuedBy !== undefined && issuedBy.role !== "issuer" && !isOnlyStored(result);
  return isAgencyPaper || statement?.isRecording || /^(audio|image|text|video)\//.test(statement?.contentType ?? "");
}

/**
 * Whether the register must be asked. It must if the paper can end without a later statement in the log, or if the
 * paper's proof does not show that it ever held.
 */
function needsRegister({ behindSteps }: JudgeResult, { issuedBy, record }: Report): boolean {
  if (behindSteps !== undefined || issuedBy?.capacity !== undefined) return true;
  if (record === undefined) return false;
  return record.isInstrument === true || record.listsInstruments === true || record.force === undefined;
}
