/**
 * Asks the registers what has become of the record behind a paper. A release, a dispute, and the reason why a closed
 * record has changed are not in the log (docs/format/standing.md).
 */

import { decodeHex } from "../../bytes.ts";
import { findAddresses } from "../../document/pdf/find-addresses.ts";
import { isAttestryError } from "../../errors.ts";
import type { Content } from "../../recording/random-access-content.ts";
import { isRecordedInError } from "../../register/correction-steps.ts";
import { orderCodeSubject, parseOrderCode } from "../../register/order-code.ts";
import { auditReportSubject } from "../../statement/capacity.ts";
import { closedSubject } from "../../statement/header-labels.ts";
import { parseProofFile } from "../../statement/proof-file.ts";
import type { Report } from "../../verify/verify-report.ts";
import type { OrderStatus, PaperStep } from "../api-types.ts";
import type { ConnectedNotary } from "../check-notary.ts";
import type { Gathered } from "./claims.ts";
import type { JudgeResult, RecordAnswer } from "./judge-types.ts";
import { createReadPdf } from "./read-content.ts";
import { downgrade, isGenuine } from "./verdict-precedence.ts";

/**
 * @param scanDigest the content's hash, if it is of a kind that a counter records
 * @param content the file, if it is at hand
 */
export async function withRecordStandings(
  gathered: Gathered,
  scanDigest: Uint8Array | undefined,
  notary: ConnectedNotary,
  content?: Content,
): Promise<Gathered> {
  const { claims, sources = [] } = gathered;
  const connection = askOnce(notary);
  // The registers were already searched for content that has neither a seal nor a proof. That search is repeated only
  // if it found a step that is not proven.
  const step = claims.find(({ kind }) => kind === "step")?.result;
  const wasSearched = step ? isGenuine(step) : !claims.some(({ kind }) => kind === "named" || kind === "seal");
  const answers = new Map<JudgeResult, JudgeResult>();
  async function complete(result: JudgeResult, digest?: Uint8Array): Promise<JudgeResult> {
    const completed = answers.get(result) ?? withAnswer(result, await findAnswer(result, connection, digest, content));
    answers.set(result, completed);
    return completed;
  }
  const digest = wasSearched ? undefined : scanDigest;
  return {
    ...gathered,
    claims: await Array.fromAsync(claims, async (claim) => ({
      ...claim,
      result: await complete(claim.result, digest),
    })),
    sources: await Array.fromAsync(sources, async (source) => ({ ...source, result: await complete(source.result) })),
  };
}

type Registers = Pick<ConnectedNotary, "findPaper" | "findRecordStanding" | "hasCounter" | "mirroredRules">;

/** A sealed file with a proof beside it has two claims about one record. */
function askOnce({ findPaper, findRecordStanding, hasCounter, mirroredRules }: Registers): Registers {
  let steps: ReturnType<NonNullable<typeof findPaper>> | undefined;
  const answers = new Map<string, ReturnType<NonNullable<typeof findRecordStanding>>>();
  return {
    mirroredRules,
    ...(hasCounter && { hasCounter }),
    ...(findPaper && { findPaper: (digest: Uint8Array, key?: string) => (steps ??= findPaper(digest, key)) }),
    ...(findRecordStanding && {
      findRecordStanding(register: string, record: string, entry?: number) {
        const answer = answers.get(`${register}/${record}`) ?? findRecordStanding(register, record, entry);
        answers.set(`${register}/${record}`, answer);
        return answer;
      },
    }),
  };
}

/** Adds the register's answer to the result. If a court has struck the paper, the verdict becomes `revoked`. */
function withAnswer(result: JudgeResult, recordStanding: RecordAnswer | undefined): JudgeResult {
  if (recordStanding === undefined) return result;
  const answered = { ...result, recordStanding };
  return recordStanding.ended?.reason === "void" ? downgrade(answered, "revoked", struckSummary) : answered;
}

const struckSummary = "A court has struck it.";

async function findAnswer(
  result: JudgeResult,
  connection: Registers,
  scanDigest: Uint8Array | undefined,
  content: Content | undefined,
): Promise<RecordAnswer | undefined> {
  const { report, behindSteps, contact, verdict } = result;
  if (report === undefined || !isGenuine(result)) return undefined;
  if (behindSteps !== undefined) return recordStandingOfSteps(behindSteps);
  const rulesForLand = report.record?.isLand && connection.mirroredRules;
  // A notary that is not trusted, or that serves another log, would answer about other records.
  if (contact !== "reached") return rulesForLand ? { incomplete: true } : undefined;
  try {
    const paper = recordOfPaper(report);
    if (paper !== undefined && rulesForLand) {
      // The extract may be older than the mark of its list, or than the office's index, and its notary ends it too.
      const { mayHaveParcelIndex } = await import("./find-parcel-index.ts");
      return (await mayHaveParcelIndex(rulesForLand, paper.register)) ? { incomplete: true } : undefined;
    }
    if (paper !== undefined) {
      const answer = await connection.findRecordStanding?.(paper.register, paper.record, report.entry?.index);
      if (answer !== undefined && report.issuedBy?.capacity === "copy") return { ...answer, isInstrument: true };
      return withChangedList(answer, report);
    }
    if (report.issuedBy?.capacity === "copy") return content && (await findOrderStanding(result, content, connection));
    if (scanDigest === undefined || verdict !== "verified") return undefined;
    return await findScanStanding(scanDigest, connection, report);
  } catch (error) {
    if (!isAttestryError(error)) throw error;
    // NOT_FOUND is no failure: a notary without registers lacks this route, and no notary tells of a closed record.
    return error.code === "NOT_FOUND" ? undefined : { incomplete: true };
  }
}

/**
 * An extract of land lists the instruments that name the land. So a later instrument makes the extract outdated
 * ("replaced"), although the land's record is unchanged. An instrument's extract lists those that refer to it.
 */
function withChangedList(
  answer: RecordAnswer | undefined,
  { statement, entry, record }: Report,
): RecordAnswer | undefined {
  const change = answer?.instrumentsChanged;
  const isExtract = record !== undefined && statement?.contentType === "application/pdf";
  const extractIndex = entry?.index ?? -1;
  if (change === undefined || !isExtract || extractIndex >= change.entryIndex) return answer;

  const { at, instruments = [] } = change;
  const changedInstruments = instruments.filter(({ entryIndex }) => entryIndex > extractIndex);
  const ended = { reason: "replaced", changedInstruments, ...(at && { at }) } as const;
  return { ended, ...answer };
}

/**
 * Asks whether the document itself was recorded. A document with a seal or a proof of its own may also have been
 * recorded at a counter, or be a court's order, and may have ended since.
 */
async function findScanStanding(
  digest: Uint8Array,
  connection: Registers,
  { statement, issuedBy }: Report,
): Promise<RecordAnswer | undefined> {
  if (connection.findPaper === undefined || (await connection.hasCounter?.()) === false) return undefined;
  const { steps, incomplete, behind } = await connection.findPaper(digest);
  const recordings = steps.filter(
    ({ name, salt, order, wasOrder }) => name === "record" || (salt ?? order ?? wasOrder) !== undefined,
  );
  if (recordings.length > 0) return recordStandingOfSteps(recordings);
  // Any damage makes an empty answer incomplete. An audit's report gives no right, and is needed most after damage.
  if (issuedBy?.role === "notary" && statement?.subject === auditReportSubject) return undefined;
  return incomplete || behind !== undefined ? { incomplete: true } : undefined;
}

/** The certified copy of an order has the standing of the judge's document. Only a code that its statement names counts. */
async function findOrderStanding(
  { report, proof }: JudgeResult,
  content: Content,
  connection: Registers,
): Promise<RecordAnswer | undefined> {
  if (report?.statement?.subject !== closedSubject || proof === undefined) return undefined;
  const { statement } = parseProofFile(proof);
  const code = await createReadPdf(content)((pdf) => {
    for (const { address } of findAddresses(pdf)) {
      const candidate = parseOrderCode(new URL(address).searchParams.get("order") ?? "");
      if (candidate && statement.also?.includes(orderCodeSubject(candidate, statement.digest))) return candidate;
    }
    return undefined;
  });
  const answer = code && (await connection.findPaper?.(decodeHex(code.hash), code.key));
  if (answer === undefined || answer.steps.length === 0) return undefined;
  return { ...recordStandingOfSteps(answer.steps), ...(answer.behind !== undefined && { incomplete: true }) };
}

/** The record that an extract, certificate, credential or copy is about. Only the notary can use such a subject. */
function recordOfPaper({ statement, issuedBy }: Report): { register: string; record: string } | undefined {
  const [, register, record] = /^register:([^/]+)\/(.+)$/.exec(statement?.subject ?? "") ?? [];
  const isPaper = ["application/pdf", "application/dc+sd-jwt"].includes(statement?.contentType ?? "");
  if (register === undefined || record === undefined || !isPaper || issuedBy === undefined) return undefined;
  return { register, record };
}

/**
 * The standing of a paper according to its steps. The paper has ended only if the effect of every step has ended, so a
 * paper that was recorded again still holds.
 * @param steps at least one
 */
export function recordStandingOfSteps(steps: readonly PaperStep[]): RecordAnswer {
  // An order that was also attached to a step of another order keeps its own standing.
  const isOrderItself = steps.some(({ order, isAncillary }) => order !== undefined && !isAncillary);
  const orderSteps = steps.filter(({ order, isAncillary }) => order !== undefined && !(isOrderItself && isAncillary));
  // One document may be filed in several orders. It holds while one of them does.
  const orderStep = orderSteps.findLast(({ ended, isPending }) => !ended && !isPending) ?? orderSteps.at(-1);
  if (orderStep?.order !== undefined) return recordStandingOfOrder(orderStep, orderStep.order);
  const disputed = steps.find((step) => step.disputed !== undefined)?.disputed;
  const incomplete = steps.some((step) => step.incomplete) && ({ incomplete: true } as const);
  const endings = steps.flatMap(({ ended: step }) => {
    if (step === undefined || step.isPartly) return [];
    const { reason = "closed", registeredAt: at, instrument } = step;
    const isMistake = isRecordedInError({ ended: step });
    return { reason, at, ...(instrument !== undefined && { instrument }), ...(isMistake && { isMistake }) };
  });
  const ending = endings.find(({ reason }) => reason !== "void") ?? endings[0];
  // A paper that was recorded twice has the later instruments of both recordings.
  const later = new Map(steps.flatMap(({ laterInstruments = [] }) => laterInstruments.map((one) => [one.number, one])));
  return {
    ...(steps.some(({ salt }) => salt !== undefined) && { isInstrument: true }),
    ...(later.size > 0 && { laterInstruments: [...later.values()] }),
    ...(steps.some((step) => step.isUnclear) && { isUnclear: true }),
    ...(ending && endings.length === steps.length && { ended: ending }),
    ...(disputed && { disputed }),
    ...(steps.some((step) => step.isUnderReview) && { isUnderReview: true }),
    ...incomplete,
  };
}

function recordStandingOfOrder(
  { ended, isAncillary, isPending, isUnderReview, incomplete }: PaperStep,
  order: OrderStatus,
): RecordAnswer {
  const { reason = "closed", registeredAt: at } = ended ?? {};
  const { lastDay, endedOn } = order;
  const when = reason === "expired" && lastDay !== undefined ? { lastDay } : endedOn && at && { at };
  return {
    order,
    ...(isAncillary && { isAncillary }),
    ...(ended && { ended: { reason, ...when } }),
    ...(isUnderReview && { isUnderReview }),
    ...(isPending && { isPending }),
    ...(incomplete && { incomplete }),
  };
}
