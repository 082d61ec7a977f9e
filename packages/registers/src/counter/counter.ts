/**
 * The counter of a register whose profile has a stamp and fees: it takes in scans, records them in the order of their
 * arrival, and hands out stamped copies.
 */

import { AttestryError, isAttestryError } from "@attestry/core";
import type {
  CounterAnswer,
  FeeCorrection,
  ImageRelease,
  IndexCorrection,
  InstrumentVersions,
  LaterInstrument,
  NewInstrument,
  NewRejection,
  Rescan,
  ScanAnswer,
  Shielding,
  UnshieldedInstruments,
} from "@attestry/core/client";
import { fallbackIf } from "@attestry/core/internal/fallback";
import { findVoidingOrder, hasCounter, hasPublicCopies } from "@attestry/core/internal/register";
import { createKeyedLock } from "@attestry/core/lock";
import { type Hash, isGranted, type RecordState } from "@attestry/core/register";
import { readTrustDraft } from "@attestry/notary/internal/access-store";
import type { Notary } from "@attestry/notary/internal/notary";
import type { CertificateLanguage } from "@attestry/notary/internal/pdf-text";
import type { DocumentVault } from "../applications/application-documents.ts";
import type { ReadScanHash } from "../model/register-kind.ts";
import type { Viewer } from "../model/viewer.ts";
import { imageFacts, readVisibility } from "../records/audience/read-visibility.ts";
import { anonymousViewer } from "../records/audience/viewer.ts";
import { checkNotWithdrawn, isUnderReview } from "../records/audience/withdrawals.ts";
import { readFieldValues, readNamedValues } from "../records/field-values.ts";
import { findRecordCancellation } from "../records/withdrawn-documents.ts";
import { type ReadContext, type RegisterContext, requireRecord } from "../store/state/register-context.ts";
import { createRegisterView } from "../views/register-view.ts";
import { correctIndex } from "./change-instrument.ts";
import { correctFee } from "./correct-fee.ts";
import { readRecordedValues } from "./counter-steps.ts";
import { findUnshielded } from "./find-unshielded.ts";
import { readBilling } from "./instrument-billing.ts";
import { findScanOwner } from "./instrument-numbers.ts";
import { readInstrumentVersions } from "./instrument-versions.ts";
import { createPdfWorker } from "./pdf-worker.ts";
import { createProtectedNames } from "./protected-names.ts";
import { claimsLostNumber, receiveStampedCopy, recordAgain } from "./record-again.ts";
import { type CounterContext, recordInstrument, rejectPaper, type SharesNumbers } from "./record-instrument.ts";
import { createRedrawnScans } from "./redrawn-scans.ts";
import { type PaperKind, type PaperRequest, renderPaper, renderPublicPage } from "./render-paper.ts";
import { rescanInstrument } from "./rescan-instrument.ts";
import { createScanMemory, type RecordChanges } from "./scan-memory.ts";
import { createScanStore, type Scan } from "./scan-store.ts";
import { releaseImage, shieldNames } from "./shield-instrument.ts";
import { createStoredScans, type StoredScans } from "./stored-scans.ts";

/** Who makes a request, and at which register's counter. */
export interface CounterRequest {
  readonly register: string;
  readonly viewer: Viewer;
  /** The name of their account. */
  readonly accountName: string | undefined;
  /** The notary's public address, for a paper's QR code. */
  readonly baseUrl?: string | undefined;
}

/**
 * Every method throws NOT_FOUND for a register without a counter. All but the certified copy and its pages are for
 * those who may see whole records.
 */
export interface Counter {
  /**
   * The stamped copy of a lost instrument is recognized, so that it can be recorded again.
   * @param isStampedCopy refuses any other file
   * @throws MALFORMED_REQUEST
   */
  uploadScan(request: CounterRequest, file: Uint8Array, isStampedCopy?: boolean): Promise<ScanAnswer>;
  /** A page of a scan, as a PNG. @param turns quarter turns, clockwise */
  renderPage(request: CounterRequest, scan: Hash, page: number, turns?: number): Promise<Uint8Array>;
  recordInstrument(request: CounterRequest, instrument: NewInstrument): Promise<CounterAnswer>;
  reject(request: CounterRequest, rejection: NewRejection): Promise<CounterAnswer>;
  correctIndex(request: CounterRequest, number: string, correction: IndexCorrection): Promise<void>;
  rescan(request: CounterRequest, number: string, rescan: Rescan): Promise<void>;
  correctFee(request: CounterRequest, number: string, correction: FeeCorrection): Promise<void>;
  /** The scans and bills that an instrument has had, the oldest first, and the fees by which it is corrected. */
  listVersions(request: CounterRequest, number: string): Promise<InstrumentVersions>;
  /** The instruments that still show one of these names. */
  findUnshielded(request: CounterRequest, names: readonly string[]): Promise<UnshieldedInstruments>;
  shieldNames(request: CounterRequest, number: string, shielding: Shielding): Promise<void>;
  releaseImage(request: CounterRequest, number: string, release: ImageRelease): Promise<void>;
  renderPaper(
    request: CounterRequest,
    number: string,
    kind: PaperKind,
    language: CertificateLanguage,
  ): Promise<Uint8Array>;
  /** A page as a PNG, as a certified copy shows it, for whoever may have one. */
  renderPublicPage(request: CounterRequest, number: string, page: number): Promise<Uint8Array>;
  /** The SHA-256 of an instrument's scan, for the notary's own use. */
  readonly readScanHash: ReadScanHash;
  /** The caller has checked that the user may read the stored file. */
  readonly storedScans: StoredScans;
  close(): Promise<void>;
}

async function readPaperValues(
  context: RegisterContext,
  viewer: Viewer,
  record: RecordState,
): Promise<Record<string, string | undefined>> {
  const values = await readFieldValues(context, record);
  const { image } = await readVisibility(context, viewer, record, imageFacts);
  if (image === "withheld") return { ...values, copy: "withheld" };
  if (image === "as-recorded" || record.fields.some(({ name }) => name === "protected")) return values;
  return { ...values, copy: values["counter-hidden"] === "[]" ? "whole" : "redacted" };
}

export function createCounter(
  context: RegisterContext,
  notary: Notary,
  vault: DocumentVault,
  recordChanges: RecordChanges,
  sharesNumbers: SharesNumbers,
  listLaterInstruments: (context: ReadContext, register: string, number: string) => Promise<LaterInstrument[]>,
): Counter {
  // The public has a thread of its own, so that no clerk waits for its copies.
  const staffWorker = createPdfWorker(32);
  const publicWorker = createPdfWorker(8);
  const memory = createScanMemory(vault, recordChanges);
  const scans = createScanStore(context, vault, staffWorker, memory);
  const redrawnScans = createRedrawnScans(memory);
  const protectedNames = createProtectedNames(context);
  const storeLock = createKeyedLock();

  async function loadCounterContext({
    register,
    accountName = "a member of the public",
  }: CounterRequest): Promise<CounterContext> {
    const profile = await context.profiles.readParsed(register);
    if (hasCounter(profile)) return { context, register, profile, clerk: accountName, protectedNames, sharesNumbers };
    const message = `The register "${register}" has no recording desk, since its profile lacks a stamp or fees.`;
    throw new AttestryError("NOT_FOUND", message);
  }

  async function asStaff<T>(request: CounterRequest, action: (counter: CounterContext) => Promise<T>): Promise<T> {
    const counter = await loadCounterContext(request);
    return createRegisterView(context, request.register, request.viewer).readWholeRecords(() => action(counter));
  }

  const loadScan = ({ register, clerk }: CounterContext, id: Hash) => scans.load(register, id, clerk, staffWorker);

  /** A scan gets no number unless its copy can be made. */
  async function loadCopyableScan(counter: CounterContext, id: Hash): Promise<Scan> {
    const scan = await loadScan(counter, id);
    await redrawnScans.rebuild(id, scan, staffWorker);
    return scan;
  }

  /** Draws something of a record, for whoever may have that kind of paper. */
  async function drawRecord(
    request: CounterRequest,
    { number, kind, language }: { number: string; kind: PaperKind; language: CertificateLanguage },
    draw: (paperRequest: PaperRequest) => Promise<Uint8Array>,
    readLatest = () => context.reader.readRecord(request.register, number),
  ): Promise<Uint8Array> {
    const { register, viewer, accountName, baseUrl } = request;
    const isClerk = viewer.roles.includes("officers") && accountName !== undefined;
    const officer = isClerk ? ({ act: "issued", name: accountName } as const) : undefined;
    const view = createRegisterView(context, register, viewer);
    const buildPaper = async (counter: CounterContext): Promise<Uint8Array> => {
      const storedRecord = await view.requireVisibleRecord(number);
      if (findRecordCancellation(await context.reader.readSteps(register, number)))
        throw new AttestryError("NOT_FOUND", `${number} was recorded in error, so it has no copy and no receipt.`);
      const checkCopy = async (): Promise<void> => {
        if (kind === "certified")
          await checkNotWithdrawn(context, storedRecord, viewer.roles.length > 0 && isGranted(view.grants, "field"));
      };
      await checkCopy();
      const fieldValues = await readPaperValues(context, viewer, storedRecord);
      const pdfWorker = viewer.roles.length > 0 ? staffWorker : publicWorker;
      const voidedBy = findVoidingOrder(storedRecord.links, fieldValues["counter-wrong"]);
      const record = { rules: view.rules, number, version: storedRecord.version, fieldValues, voidedBy };
      const paper = await draw({
        ...counter,
        ...record,
        isUnderReview: await isUnderReview(context, storedRecord),
        recordedValues: await readRecordedValues(context, storedRecord),
        versions: await readInstrumentVersions(context, storedRecord),
        laterInstruments: kind === "certified" ? await listLaterInstruments(context, register, number) : [],
        listPublicParties: async () =>
          (await createRegisterView(context, register, anonymousViewer).showRecord(storedRecord))?.entries ?? [],
        notary,
        scans,
        redrawnScans,
        pdfWorker,
        language,
        baseUrl,
        officer,
      });
      // Drawing takes seconds, in which a clerk may have shielded a name, or a feed raised an alarm.
      await checkCopy();
      const isCurrent = (await readLatest())?.version === storedRecord.version;
      return isCurrent ? paper : buildPaper(counter);
    };
    return kind === "certified" && hasPublicCopies(view.rules)
      ? buildPaper(await loadCounterContext(request))
      : asStaff(request, buildPaper);
  }

  return {
    uploadScan: (request, file, isStampedCopy = false) =>
      asStaff(request, async (counter) => {
        const { register, clerk } = counter;
        const store = (scan: Uint8Array) =>
          storeLock.run([`${register} ${scan.length}`], () => scans.store(register, scan, clerk));
        if (isStampedCopy || (await claimsLostNumber(counter, file))) {
          const receive = async () =>
            receiveStampedCopy(counter, file, (await readTrustDraft(notary, undefined)).text, store);
          // Another county may have the same number, and its copy is recorded like any paper.
          const isForeign = (error: unknown) =>
            !isStampedCopy && isAttestryError(error) && error.data["fault"] === "copy_foreign";
          const answer = await receive().catch(fallbackIf(isForeign, undefined));
          if (answer !== undefined) return answer;
        }
        const { id, saltedHash, ...scan } = await store(file);
        const { hasUnseenContent } = await redrawnScans.rebuild(id, scan, staffWorker);
        const number = await findScanOwner(context, register, saltedHash);
        return {
          scan: id,
          pages: scan.pages,
          ...(number !== undefined && { number }),
          ...(hasUnseenContent && { hasUnseenContent }),
        };
      }),
    renderPage: (request, scan, page, turns) =>
      asStaff(request, async (counter) => {
        const { pdf } = await loadScan(counter, scan);
        const png = await staffWorker.run("picture", pdf, page, turns);
        if (png === undefined) throw new AttestryError("NOT_FOUND", `The scan has no page ${page}.`);
        return png;
      }),
    recordInstrument: (request, instrument) =>
      asStaff(request, async (counter) => {
        const scan = await loadCopyableScan(counter, instrument.scan);
        const { lostTicket } = instrument;
        return lostTicket === undefined
          ? recordInstrument(counter, instrument, scan)
          : recordAgain(counter, instrument, lostTicket, scan);
      }),
    reject: (request, rejection) => asStaff(request, (counter) => rejectPaper(counter, rejection)),
    correctIndex: (request, number, correction) =>
      asStaff(request, (counter) => correctIndex(counter, number, correction)),
    rescan: (request, number, rescan) =>
      asStaff(request, async (counter) =>
        rescanInstrument(counter, number, rescan, await loadCopyableScan(counter, rescan.scan)),
      ),
    correctFee: (request, number, correction) => asStaff(request, (counter) => correctFee(counter, number, correction)),
    listVersions: (request, number) =>
      asStaff(request, async ({ register }) => {
        const record = await requireRecord(context, register, number);
        const billing = await readBilling(context, record);
        const versions = await readInstrumentVersions(context, record);
        return { versions, ...(billing && { fees: { ...billing.profile.fees } }) };
      }),
    findUnshielded: (request, names) => asStaff(request, (counter) => findUnshielded(counter, names)),
    shieldNames: (request, number, shielding) => asStaff(request, (counter) => shieldNames(counter, number, shielding)),
    releaseImage: (request, number, release) => asStaff(request, (counter) => releaseImage(counter, number, release)),
    renderPaper: (request, number, kind, language) =>
      drawRecord(
        request,
        { number, kind, language },
        (paperRequest) => renderPaper(paperRequest, kind),
        // Under the lock, since a step that is under way may have listed the copies to supersede without this one.
        () => context.transact((tx) => tx.reader.readRecord(request.register, number)),
      ),
    renderPublicPage: (request, number, page) =>
      drawRecord(request, { number, kind: "certified", language: "en" }, (paperRequest) =>
        renderPublicPage(paperRequest, page),
      ),
    async readScanHash(record) {
      const id = (await readNamedValues(context, record, ["counter-scan"]))["counter-scan"];
      return id === undefined ? undefined : scans.readHash(record.register, id);
    },
    storedScans: createStoredScans(context, vault, staffWorker, memory),
    close: async () => void (await Promise.all([staffWorker.close(), publicWorker.close(), memory.close()])),
  };
}
