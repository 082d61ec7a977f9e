/**
 * The certified copy of a court's order: the pages of the judge's document behind a certificate. Its entry in the log names no
 * record, and no later step supersedes it. So the log shows nothing of the order, and an extension does not make the
 * copy look void. Only the register says whether the order holds.
 */

import { AttestryError, sealPdf, sha256 } from "@attestry/core";
import { copySubjects } from "@attestry/core/internal/proofs";
import { encodeOrderCode, namesFile, orderCodeSubject } from "@attestry/core/internal/register";
import { closedSubject, type Hash, type RecordState } from "@attestry/core/register";
import { withTranslation } from "@attestry/notary/internal/pdf";
import { type CertificateLanguage, officeLanguage } from "@attestry/notary/internal/pdf-text";
import { createScanError } from "@attestry/notary/internal/scans";
import { type DocumentVault, documentsOf, readDocument } from "../../applications/application-documents.ts";
import { portalLinkOf } from "../../counter/paper-input.ts";
import type { PdfWorker } from "../../counter/pdf-worker.ts";
import { rebuildScan } from "../../counter/redrawn-scans.ts";
import type { PaperNotary } from "../../counter/render-paper.ts";
import { correctHistory } from "../../model/corrected-history.ts";
import type { HistoryStep } from "../../model/history-step.ts";
import { visibilityWithoutValues } from "../../records/audience/read-visibility.ts";
import { anonymousViewer } from "../../records/audience/viewer.ts";
import { checkNotWithdrawn, isUnderReview } from "../../records/audience/withdrawals.ts";
import { findRecordCancellation } from "../../records/withdrawn-documents.ts";
import { type RegisterContext, requireRecord } from "../../store/state/register-context.ts";
import { describeOrderCopy } from "./describe-order-copy.ts";
import { computeOrderKey } from "./order-holder.ts";
import { isAncillary, type OrderPaper, readCaption, readOrderOutcome } from "./order-status.ts";

export interface OrderCopyRequest {
  readonly register: string;
  readonly number: string;
  /** SHA-256 of one of the order's documents. Default: the newest with its terms that the office has stored. */
  readonly document?: Hash | undefined;
  readonly language: CertificateLanguage;
  readonly baseUrl: string;
  /** The name of the account that asks. */
  readonly clerk: string;
}

const noStamp = { corner: "top-right", width: 0, height: 0, linesByPage: [] } as const;

interface OrderCopyDeps {
  readonly context: RegisterContext;
  readonly notary: PaperNotary;
  readonly vault: DocumentVault;
  readonly pdfWorker: PdfWorker;
}

/** @throws NOT_FOUND, POLICY_FORBIDDEN, POLICY_ERASED, MALFORMED_REQUEST for a document that is no PDF or TIFF */
export async function issueOrderCopy(deps: OrderCopyDeps, request: OrderCopyRequest): Promise<Uint8Array> {
  const { context, notary, pdfWorker } = deps;
  const { register, number, baseUrl, clerk } = request;
  const { rules } = context.ruleBook.current(register);
  if (rules.kind !== "court") {
    const message = `The rules of "${register}" have no certified copies of orders. If it is a court's register, its officers can approve the new rules.`;
    throw new AttestryError("POLICY_FORBIDDEN", message);
  }
  const record = await requireRecord(context, register, number);
  if (visibilityWithoutValues(context, anonymousViewer, record).secrecy === "expunged")
    throw new AttestryError("POLICY_ERASED", `${number} is expunged.`);
  await checkNotWithdrawn(context, record, true); // only those who see whole records get here
  const steps = await context.reader.readSteps(register, number);
  const { paper, hash, content } = await readOrderDocument(deps, record, steps, request);
  const scan = await pdfWorker.run("read", content);
  const code = {
    hash,
    key: await computeOrderKey(context, register, hash, { number, issuedAfter: steps.at(-1)?.entry }),
  };
  const facts = {
    profile: await context.profiles.readParsed(register),
    number,
    caption: await readCaption(context, paper),
    outcome: await readOrderOutcome(context, paper),
    isAncillary: isAncillary(rules, paper.history[paper.index] as HistoryStep),
    isUnderReview: await isUnderReview(context, record),
    pages: scan.pages,
    timeZone: context.timeZone,
    agency: notary.agency,
    officer: { act: "issued", name: clerk },
    issuedAt: context.now(),
  } as const;
  const describeIn = (language: CertificateLanguage) => {
    const link = portalLinkOf({ baseUrl, rules, number, language }, "copies", { order: encodeOrderCode(code) });
    return describeOrderCopy({ ...facts, language, code: link });
  };
  const cover = withTranslation(request.language, (language) => describeIn(language).cover);
  const { footersByPage } = describeIn(officeLanguage);
  const certificate = { cover: await pdfWorker.run("paper", cover), footersByPage };
  const copy = await pdfWorker.run("stamp", (await rebuildScan(scan, pdfWorker)).pdf, noStamp, certificate);
  if (copy === undefined) throw createScanError("damaged");
  const signedPdf = await notary.signPdf(copy);
  const digest = sha256(signedPdf);
  const also = [...copySubjects(digest, []), orderCodeSubject(code, digest)];
  const claims = { contentType: "application/pdf", subject: closedSubject, also };
  const { index } = await context.issuer.register(signedPdf, claims);
  return sealPdf(signedPdf, await notary.proofFile(index));
}

async function readOrderDocument(
  { context: { reader, ruleBook }, vault }: OrderCopyDeps,
  record: RecordState,
  steps: readonly HistoryStep[],
  { register, number, document, clerk }: OrderCopyRequest,
): Promise<{ readonly paper: OrderPaper; readonly hash: Hash; readonly content: Uint8Array }> {
  const history = correctHistory(steps);
  const hasDocument = ({ documents }: HistoryStep): boolean => documents.includes(document ?? "");
  if (findRecordCancellation(steps) !== undefined || (steps.some(hasDocument) && !history.some(hasDocument)))
    throw new AttestryError(
      "POLICY_FORBIDDEN",
      `The document was recorded in ${number} in error, so it cannot be certified.`,
    );

  for (const [index, step] of [...history.entries()].reverse()) {
    if (document === undefined && isAncillary(ruleBook.current(register).rules, step)) continue;
    for (const source of [step, ...step.corrections]) {
      const application = await reader.readApplication(register, source.number);
      const note =
        application &&
        documentsOf(application).find(({ hash }) => namesFile(step, hash) && hash === (document ?? hash));
      if (application === undefined || note === undefined) continue;
      const { hash, size, object } = note;
      const content = await readDocument(vault, application, { sha256: hash, size, object }, clerk);
      return { paper: { record, history, index }, hash, content };
    }
  }
  const message = `The agency has not stored the judge's document of ${number}. Add it to the order, with the change "file-order".`;
  throw new AttestryError("NOT_FOUND", message);
}
