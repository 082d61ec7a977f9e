/**
 * The single entry point for verdicts (docs/format/verification.md). It gathers every claim on the content, and then
 * `decide` ranks them, and `decideStanding` says whether the content holds today. The command, the library, the portal and certificates supply content and a way to reach a
 * notary, and only format the result. The code for rarer kinds of content is loaded on demand. That for
 * PDFs is not, so that an open page verifies one without a network.
 */

import { isContainerName } from "../../document/container-name.ts";
import { isPdfCutShort } from "../../document/pdf-cut-short.ts";
import type { Content } from "../../recording/random-access-content.ts";
import { closedSubject } from "../../statement/header-labels.ts";
import { type Gathered, incompleteLimit, mergeGathered } from "./claims.ts";
import { conclude } from "./conclude.ts";
import { gatherFile } from "./gather-file.ts";
import { gatherPdf } from "./gather-pdf.ts";
import { isHashOfEmpty, tryParseProof } from "./judge-proof.ts";
import type { ContainerFindings, Exhibit, JudgeContext, JudgedContent, JudgeResult } from "./judge-types.ts";
import {
  createReadPdf,
  createRehasher,
  isPdf,
  mayHaveAttachments,
  type ReadPdf,
  readClaimsText,
  readFirstBytes,
  readTrackViewHeader,
} from "./read-content.ts";
import { emptyResultDetails, isGenuine, isOnlyStored } from "./verdict-precedence.ts";

/** What a result shows beside its verdict, and never bears on it. */
type Details = Pick<JudgeResult, "segments" | "copyOf" | "isCutShort" | "attachments"> &
  Omit<ContainerFindings, "check">;

interface GatheredContent extends Gathered {
  readonly details?: Details;
}

/**
 * Judges any content: a file, a sealed PDF, an extract, a credential, a row, a recording or clip, a mail or ZIP archive,
 * or the facts in a QR code. Bad content, a bad proof and a bad answer of a notary each give a verdict.
 * @throws only what `content.read` or `context.rehash` throws
 * @example
 * const { isReliable } = await judgeContent({ digest: sha256(bytes), content: contentOf(bytes), proof }, { trust, pins });
 */
export async function judgeContent(exhibit: Exhibit, context: JudgeContext): Promise<JudgedContent> {
  const { details, ...gathered } = await gatherPastWeakProof(exhibit, context);
  const options = {
    scanDigest: await findScanDigest(exhibit),
    content: exhibit.content,
    attachments: details?.attachments,
  };
  const complete = mergeGathered(gathered, gatherChallenge(gathered, exhibit));
  return { ...(await conclude(complete, context, options)), ...details };
}

/** The content's hash, if it may be a counter's scan: a PDF, a TIFF, or content of which only the hash is known. */
async function findScanDigest({ digest, content, start, isOfEntry }: Exhibit): Promise<Uint8Array | undefined> {
  const firstBytes = start ?? (content && (await readFirstBytes(content)));
  const mayBeScan = firstBytes === undefined || /^(%PDF|II\*\0|MM\0\*)/.test(String.fromCharCode(...firstBytes));
  return mayBeScan && !isOfEntry ? digest : undefined;
}

/** A proof that says only that the file was stored, or the log's proof of a paper, which does not name its record. */
function isWeak(result: JudgeResult): boolean {
  const { verdict, report } = result;
  const isUnopened = verdict === "verified" && report?.record && report.statement?.subject === closedSubject;
  return isUnopened || (isGenuine(result) && isOnlyStored(result));
}

/** A weak proof is set aside if there is any other claim on the content. */
async function gatherPastWeakProof(exhibit: Exhibit, context: JudgeContext): Promise<GatheredContent> {
  const gathered = await gather(exhibit, context);
  const hasWeakProof = gathered.claims.some(({ kind, result }) => kind === "named" && isWeak(result));
  if (!hasWeakProof || exhibit.digest === undefined || exhibit.isOfEntry || (await exhibit.isInPackage?.()))
    return gathered;
  const others = await gather({ ...exhibit, proof: undefined, record: undefined }, context);
  return others.claims.some(({ result }) => result.report !== undefined) ? others : gathered;
}

async function gather(exhibit: Exhibit, context: JudgeContext): Promise<GatheredContent> {
  const { paper, content, digest, name = "" } = exhibit;
  if (paper !== undefined) {
    const { judgePaperFacts } = await import("./judge-paper-facts.ts");
    return { claims: [{ kind: "named", result: await judgePaperFacts(paper, exhibit.proof, context) }] };
  }
  if (exhibit.copy !== undefined) return (await import("./gather-copy-code.ts")).gatherCopyCode(exhibit.copy, context);
  if (isEmptyWithoutProof(exhibit)) return { claims: [{ kind: "entry", result: emptyFileResult }] };
  if (content === undefined) {
    const isHashOnly = digest !== undefined && exhibit.start === undefined && !exhibit.isOfEntry;
    return isHashOnly ? (await import("./gather-hash.ts")).gatherHash(exhibit, context) : gatherFile(exhibit, context);
  }
  const start = exhibit.start ?? (await readFirstBytes(content));
  const gatherAsFile = (): Promise<GatheredContent> => gatherBytes(exhibit, content, start, context);

  // A track's table or map, a credential and a row's proof make claims. Registering one as a plain file proves none.
  const trackHeader = await readTrackViewHeader(content, start);
  if (trackHeader !== undefined) {
    const { gatherTrackView } = await import("./gather-track-view.ts");
    const ofTrack = await gatherTrackView(trackHeader, exhibit, createInnerJudge(context));
    return (exhibit.proof ?? exhibit.record) === undefined ? ofTrack : mergeGathered(ofTrack, await gatherAsFile());
  }
  const text = await readClaimsText(content, start);
  const ofText = text && (await (await import("./gather-text.ts")).gatherText(text, exhibit, context, gatherAsFile));
  if (ofText) return ofText;
  const gathered = await gatherAsFile();
  if (!isContainerName(name)) return gathered;
  const judgeInner = createInnerJudge(context);
  if (gathered.claims.some(({ result }) => result.report !== undefined)) {
    const { judgeContainerAttachments } = await import("./judge-attachments.ts");
    const attachments = gathered.details?.attachments ?? (await judgeContainerAttachments(name, content, judgeInner));
    return { ...gathered, details: { ...gathered.details, ...(attachments && { attachments }) } };
  }
  const { judgeDocuments } = await import("./judge-container.ts");
  const { check: limit, ...findings } = await judgeDocuments(name, content, judgeInner);
  return {
    ...mergeGathered(gathered, { limits: limit ? [limit] : [] }),
    details: { ...gathered.details, ...findings },
  };
}

const emptyFileResult: JudgeResult = {
  verdict: "not_found",
  outcome: "not_found",
  contact: "not_asked",
  isEmpty: true,
  ...emptyResultDetails,
};

function isEmptyWithoutProof({ digest, proof, record }: Exhibit): boolean {
  return (proof ?? record) === undefined && digest !== undefined && isHashOfEmpty(digest);
}

/** Gathers the claims on content by its bytes: as a whole, by a recording's segments, or by the seals in a PDF. */
async function gatherBytes(
  { digest, proof, record, isAttached }: Exhibit,
  content: Content,
  start: Uint8Array,
  baseContext: JudgeContext,
): Promise<GatheredContent> {
  const context = { ...baseContext, rehash: baseContext.rehash ?? createRehasher(content) };
  const parsedProof = proof && tryParseProof(proof, context);
  const isRecording = parsedProof !== undefined && (parsedProof.recording ?? parsedProof.source) !== undefined;
  const segments =
    isRecording && digest !== undefined
      ? await (await import("../../frames/compare-content.ts")).compareContent(parsedProof, digest, content)
      : undefined;
  const query = { digest, segments, proof, record };
  const details = { ...(segments && { segments }) };
  if (!(await isPdf(content, start, isRecording))) return { ...(await gatherFile(query, context)), details };

  const readPdf = createReadPdf(content);
  const gathered = await gatherPdf(query, context, readPdf);
  const hasProof = gathered.claims.some(({ kind, result }) => kind !== "step" && result.report !== undefined);
  const copyOf = hasProof
    ? []
    : await (await import("./find-copied-records.ts")).findCopiedRecords(readPdf, { ...context, rehash: undefined });
  const attachments =
    !isAttached && (await readPdf(mayHaveAttachments))
      ? await (await import("./judge-attachments.ts")).judgePdfAttachments(readPdf, createInnerJudge(context))
      : undefined;
  return {
    ...gathered,
    details: {
      ...details,
      ...(await findCut(gathered, readPdf)),
      ...(copyOf.length > 0 && { copyOf }),
      ...(attachments && { attachments }),
    },
  };
}

/** Only a PDF for which no proof holds is looked at: a registered file is whole, however it ends. */
async function findCut({ claims }: Gathered, readPdf: ReadPdf): Promise<Pick<Details, "isCutShort">> {
  if (claims.some(({ result }) => result.report !== undefined && result.verdict !== "altered")) return {};
  const [revisionLength] = claims.flatMap(({ result }) => result.revisionLength ?? []);
  return (await readPdf((pdf) => isPdfCutShort(pdf, revisionLength))) ? { isCutShort: true } : {};
}

/** Judges a file inside the content. The context's `rehash` is of the outer file. */
function createInnerJudge(context: JudgeContext): (exhibit: Exhibit) => Promise<JudgedContent> {
  return (exhibit) => judgeContent(exhibit, { ...context, rehash: undefined });
}

/** A caller who requires a holder's signature must not get a passing verdict without one, whatever the content is. */
function gatherChallenge({ claims }: Gathered, { nonce, audience }: Exhibit): Partial<Gathered> {
  // A signature that failed has its own check.
  const isSigned = claims.some(
    ({ result: { credential, reason, verdict } }) =>
      credential?.binding === "shown" ||
      credential?.binding === "fresh" ||
      (reason?.name === "credential" && verdict === "invalid"),
  );
  if ((nonce ?? audience) === undefined || isSigned) return {};
  const detail = "You asked for the signature of a credential's holder, and there is none.";
  return { limits: [incompleteLimit("credential", detail)] };
}
