/** The papers that the counter hands out: a stamped instrument, a certified copy, a receipt, a notice of rejection. */

import { AttestryError, sealPdf, sha256 } from "@attestry/core";
import type { HiddenArea, InstrumentVersion, LaterInstrument } from "@attestry/core/client";
import { type CopySource, copySubjects, withOpening } from "@attestry/core/internal/proofs";
import { billFor, describeVoid } from "@attestry/core/internal/register";
import { v } from "@attestry/core/internal/schema";
import { formatLocalDay } from "@attestry/core/internal/time-zone";
import { closedSubject, logSubjectOf } from "@attestry/core/register";
import type { Notary } from "@attestry/notary/internal/notary";
import { withTranslation } from "@attestry/notary/internal/pdf";
import { type CertificateLanguage, officeLanguage } from "@attestry/notary/internal/pdf-text";
import { createScanError, createUndrawableError, isUndrawable, type ParsedScan } from "@attestry/notary/internal/scans";
import { parseStoredJson } from "@attestry/platform/internal/system";
import { publicVoidSubjects, revokeAsVoid } from "../records/voiding-order.ts";
import { hideClaims } from "../store/state/hidden-papers.ts";
import { findCopySources } from "./copy-sources.ts";
import { toLocalTimeText } from "./counter-steps.ts";
import { describeCopy } from "./describe-copy.ts";
import { describeReceipt, type IndexLine } from "./describe-receipt.ts";
import {
  describeCorrections,
  describeStamp,
  stampedFeeOf,
  stampedValuesOf,
  stampFormatMark,
} from "./describe-stamp.ts";
import { parseKeptPages } from "./instrument-versions.ts";
import { type PaperInput, portalLinkOf } from "./paper-input.ts";
import type { PdfWorker } from "./pdf-worker.ts";
import type { CounterContext } from "./record-instrument.ts";
import type { RedrawnScans } from "./redrawn-scans.ts";
import { recordKeyOf } from "./scan-memory.ts";
import type { ScanStore } from "./scan-store.ts";
import { encodeStampFacts, stampSubjectOf } from "./stamp-facts.ts";

export type PaperKind = "stamped" | "certified" | "receipt";
export type PaperNotary = Pick<Notary, "agency" | "origin" | "signPdf" | "proofFile">;

export type PaperRequest = CounterContext &
  PaperInput & {
    readonly notary: PaperNotary;
    readonly scans: ScanStore;
    readonly redrawnScans: RedrawnScans;
    readonly pdfWorker: PdfWorker;
    /** The record's. */
    readonly version: number;
    /** The values before any correction. */
    readonly recordedValues: PaperInput["fieldValues"];
    /** The scans and bills that it has had. */
    readonly versions: readonly InstrumentVersion[];
    /** The lines of the index that anybody may see, since a receipt goes to whoever brought the paper. */
    listPublicParties(): Promise<readonly IndexLine[]>;
    /** For a certified copy: those that anybody may see. */
    readonly laterInstruments?: readonly LaterInstrument[];
  };

/** @throws NOT_FOUND if the record has no such paper, POLICY_FORBIDDEN for a public copy that is withheld */
export async function renderPaper(request: PaperRequest, kind: PaperKind): Promise<Uint8Array> {
  const { context, rules, notary, pdfWorker, number, version } = request;
  const asStamped = {
    ...request,
    fieldValues: stampedValuesOf(request.recordedValues, request.fieldValues, request.versions),
  };
  if (kind === "receipt") {
    const parties = await request.listPublicParties();
    const describe = (language: CertificateLanguage) =>
      describeReceipt({ ...asStamped, language }, request.versions, parties);
    return pdfWorker.run("paper", withTranslation(request.language, describe));
  }
  const recordedScan = await loadRecordedScan(request, kind);
  const { scanId, receivedScan, hiddenAreas } = recordedScan;
  const isRedacted = hiddenAreas.length > 0;
  const shown = isRedacted ? undefined : await rebuildRecordedScan(request, recordedScan);
  const scan = await drawAsRecorded(request, {
    ...recordedScan,
    receivedScan: { ...receivedScan, ...(shown && { pdf: shown.pdf }) },
  });
  const marks = [
    ...describeCorrections(request, request.versions),
    ...(request.voidedBy === undefined ? [] : [describeVoid(request.voidedBy, officeLanguage)]),
  ];
  const { laterInstruments = [] } = request;
  const copyFacts = { version, pages: scan.pages, isRedacted, issuedAt: context.now(), laterInstruments };
  const describeIn = (language: CertificateLanguage) => describeCopy({ ...request, language }, copyFacts);
  const copy = kind === "certified" ? describeIn(officeLanguage) : undefined;
  const certificate = copy && {
    ...copy,
    cover: await pdfWorker.run(
      "paper",
      withTranslation(request.language, (language) => describeIn(language).cover),
    ),
  };
  const address = (copy?.cover.code ?? portalLinkOf({ ...request, language: officeLanguage }, "records"))?.link;
  const endorsement = { ...describeStamp(asStamped, scan.pages, marks), address };
  const stamp = async (pdf: Uint8Array) => {
    const recording =
      kind === "stamped" ? describeRecording(request, stampedFeeOf(asStamped)?.amount, pdf.length) : undefined;
    const stampedPdf = await pdfWorker.run("stamp", pdf, { ...endorsement, recording }, certificate);
    return stampedPdf && { stampedPdf, recording };
  };
  // The filer gets back the very file that was handed in, if that file holds nothing but its pages.
  const original =
    kind === "stamped" && shown?.isOriginalBare && (await arrangeAsRecorded(request, scanId, receivedScan));
  const { stampedPdf, recording } = (original && (await stamp(original.pdf))) || (await stamp(scan.pdf)) || {};
  if (stampedPdf === undefined) throw createScanError("damaged");
  const sources = findCopySources(receivedScan.pdf, notary.origin);
  const signedPdf = await notary.signPdf(stampedPdf);
  const digest = sha256(signedPdf);
  const subjectsWith = (namedSources: readonly CopySource[]): string[] => [
    ...copySubjects(digest, namedSources),
    ...publicVoidSubjects(rules, request.voidedBy, digest),
    ...(recording === undefined ? [] : [stampSubjectOf(recording)]),
  ];
  const claims = { subject: logSubjectOf(rules, number), also: subjectsWith(sources) };
  // A source's entry has a record number, so it would show which record of a closed register was copied.
  const isHidden = claims.subject === closedSubject && sources.some((source) => source !== "elsewhere");
  const hidden = isHidden ? await hideClaims(context, claims, subjectsWith(["elsewhere"])) : undefined;
  const signedClaims = { contentType: "application/pdf", ...(hidden?.signedClaims ?? claims) };
  const { index, leafHash } = await context.issuer.register(signedPdf, signedClaims);
  if (request.voidedBy !== undefined)
    await revokeAsVoid(context, rules, { subject: claims.subject, leafHash, order: request.voidedBy });
  return sealPdf(signedPdf, withOpening(await notary.proofFile(index), hidden?.opening));
}

/** What it takes to record the instrument again if a restore loses it. A void one must not come back in force. */
function describeRecording(
  request: PaperRequest,
  paid: number | undefined,
  scanLength: number,
): Uint8Array | undefined {
  const { register, number, recordedValues, fieldValues, voidedBy } = request;
  const { recorded } = recordedValues;
  if (recorded === undefined || voidedBy !== undefined) return undefined;
  const isWithheld = fieldValues["copy"] !== "whole" || recordedValues["copy"] !== "whole";
  return encodeStampFacts({ register, number, recorded, scanLength, paid, isWithheld });
}

/** A page of the certified copy as a PNG, without its stamp. Nothing is issued. @throws as `renderPaper` */
export async function renderPublicPage(request: PaperRequest, page: number): Promise<Uint8Array> {
  const { pdf } = await drawAsRecorded(request, await loadRecordedScan(request, "certified"));
  const png = await request.pdfWorker.run("picture", pdf, page);
  if (png === undefined) throw new AttestryError("NOT_FOUND", `${request.number} has no page ${page}.`);
  return png;
}

interface RecordedScan {
  readonly scanId: string;
  readonly receivedScan: ParsedScan;
  readonly hiddenAreas: readonly HiddenArea[];
}

async function loadRecordedScan(request: PaperRequest, kind: PaperKind): Promise<RecordedScan> {
  const { register, number, fieldValues, pdfWorker } = request;
  const scanId = fieldValues["counter-scan"];
  if (scanId === undefined)
    throw new AttestryError("NOT_FOUND", `The index has no image of ${number}. Ask the agency for a copy.`);
  const hiddenAreas = kind === "certified" ? hiddenAreasOf(request) : [];
  const receivedScan = await request.scans.load(register, scanId, request.clerk, pdfWorker, number);
  return { scanId, receivedScan, hiddenAreas };
}

function rebuildRecordedScan(
  { redrawnScans, pdfWorker, number }: PaperRequest,
  { scanId, receivedScan }: RecordedScan,
) {
  return redrawnScans.rebuild(scanId, receivedScan, pdfWorker).catch((error: unknown) => {
    throw isUndrawable(error) ? createUndrawableError(number, error) : error;
  });
}

/** The pages as they were recorded. With hidden areas, they are pictures in which those areas are black. */
async function drawAsRecorded(
  request: PaperRequest,
  { scanId, receivedScan, hiddenAreas }: RecordedScan,
): Promise<ParsedScan> {
  const scan = await arrangeAsRecorded(request, scanId, receivedScan);
  if (hiddenAreas.length === 0) return scan;
  const key = `${scanId} ${request.fieldValues["counter-pages"]}`;
  return { ...scan, pdf: await redrawScan(request, key, scan, hiddenAreas) };
}

/** @param key names the scan and its pages within the record */
function redrawScan(request: PaperRequest, key: string, scan: ParsedScan, hiddenAreas: readonly HiddenArea[]) {
  const { redrawnScans, register, number, pdfWorker } = request;
  return redrawnScans.redraw(recordKeyOf(register, number) + key, scan, hiddenAreas, pdfWorker);
}

/** The receipt for an instrument of three pages, under the stamp that the instrument would get. It is not signed. */
export async function renderSpecimen(
  specimenInput: Omit<PaperInput, "fieldValues" | "baseUrl" | "officer"> & Pick<PaperRequest, "pdfWorker">,
  fields: Record<string, string>,
): Promise<Uint8Array> {
  const { profile, pdfWorker, context } = specimenInput;
  const day = formatLocalDay(context.now(), context.timeZone ?? "UTC");
  const bill = JSON.stringify({
    ...billFor(profile, { day, price: 10_000_000, pages: 3, lines: [], fieldValues: fields }),
    ...stampFormatMark,
  });
  const recorded = toLocalTimeText(context.now(), context.timeZone);
  const fieldValues = { ...fields, pages: "3", recorded, "counter-bill": bill };
  const input = { ...specimenInput, fieldValues, baseUrl: undefined, officer: undefined };
  const receipt = await pdfWorker.run(
    "paper",
    withTranslation(input.language, (language) => describeReceipt({ ...input, language })),
  );
  return (await pdfWorker.run("stamp", receipt, describeStamp(input, 3, ["SPECIMEN"]))) as Uint8Array;
}

const numberSchema = v.number();
const hiddenAreasSchema = v.array(
  v.object({ page: numberSchema, left: numberSchema, top: numberSchema, width: numberSchema, height: numberSchema }),
);

/** A value that was erased must not uncover anything, so only the two public states give a copy. */
function hiddenAreasOf({ number, fieldValues }: PaperRequest): HiddenArea[] {
  const copy = fieldValues["copy"];
  const hiddenJson = fieldValues["counter-hidden"];
  if (copy === "whole") return [];
  if (copy === "redacted" && hiddenJson !== undefined)
    return parseStoredJson(hiddenJson, hiddenAreasSchema, `The redaction of ${number}`);
  throw new AttestryError("POLICY_FORBIDDEN", `The image of ${number} is not public. Ask the agency for a copy.`);
}

/** The pages that the clerk has kept, turned as they were recorded. The vault has the scan as it arrived. */
async function arrangeAsRecorded(request: PaperRequest, scanId: string, scan: ParsedScan): Promise<ParsedScan> {
  const { number, fieldValues, pdfWorker } = request;
  const pagesJson = fieldValues["counter-pages"];
  if (pagesJson === undefined) {
    if (Object.hasOwn(fieldValues, "counter-pages"))
      throw new AttestryError("POLICY_ERASED", `Which pages of the scan belong to ${number} was erased.`);
    return scan;
  }
  const keptPages = parseKeptPages(pagesJson, number);
  const pdf = await pdfWorker.run("arrangePages", scan, keptPages);
  if (pdf !== undefined) return { pdf, pages: keptPages.length, hasSeparatePages: scan.hasSeparatePages };
  const redrawnPdf = await redrawScan(request, `${scanId} as received`, scan, []);
  return arrangeAsRecorded(request, scanId, { pdf: redrawnPdf, pages: scan.pages, hasSeparatePages: true });
}
