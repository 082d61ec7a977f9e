/**
 * The frame of every paper that the agency issues. A feature describes its paper as data, and draws nothing itself.
 *
 * The first page has the agency and its seal, the facts, and at its foot the certification with the QR code. Facts that
 * do not fit go on. Hashes, keys and commands are only for `technical`, which comes last, and never on the first page.
 */
import { type CertificateLanguage, officeLanguage } from "./localization.ts";
import { layOutCertification, type PaperCertification } from "./paper-certification.ts";
import {
  drawHeading,
  drawLead,
  drawNotice,
  type PaperHeading,
  type PaperLead,
  type PaperNotice,
} from "./paper-heading.ts";
import { paperMessages } from "./paper-messages.ts";
import { drawSection, type PaperSection } from "./paper-sections.ts";
import {
  colour,
  contentWidth,
  createPdfDocument,
  createTaggedWriter,
  finishDocument,
  pageSize,
  type StructureElement,
  type TaggedPdfWriter,
} from "./pdf-document.ts";

export interface Paper extends PaperHeading, PaperCertification {
  readonly notices?: readonly PaperNotice[];
  readonly lead?: PaperLead;
  readonly sections?: readonly PaperSection[];
  readonly technical?: readonly PaperSection[];
  /** Set for a certificate that goes before other pages, which have numbers of their own. */
  readonly isCover?: boolean;
}

/** A paper as it is issued: in the office's language, and perhaps once more in the reader's. */
export interface IssuedPaper {
  readonly original: Paper;
  readonly translation?: Paper;
}

/** @param readerLanguage the language that was asked for. Its pages follow those in the office's language. */
export function withTranslation(
  readerLanguage: CertificateLanguage,
  describe: (language: CertificateLanguage) => Paper,
): IssuedPaper {
  const original = describe(officeLanguage);
  return readerLanguage === officeLanguage ? { original } : { original, translation: describe(readerLanguage) };
}

/** @throws UNAVAILABLE_FONT */
export async function createPaper({ original, translation }: IssuedPaper): Promise<Uint8Array> {
  const { agency, title, subtitle, language, issuedAt } = original;
  const doc = await createPdfDocument({
    title: `${title}, ${subtitle}`,
    language,
    subject: subtitle,
    author: agency?.name ?? "Attestry",
    createdAt: new Date(issuedAt * 1000),
  });
  const root = doc.struct("Document");
  doc.addStructure(root);
  const writer = createTaggedWriter(doc);
  drawPaper(writer, root, original);
  const originalPages = doc.bufferedPageRange().count;
  if (translation !== undefined) {
    doc.addPage();
    const part = doc.struct("Part", { lang: translation.language });
    root.add(part);
    const remark = paperMessages[translation.language].translation;
    drawPaper(writer, part, { ...translation, subtitle: `${translation.subtitle}\n${remark}` });
    part.end();
  }
  root.end();
  drawBordersAndFooters(writer, (pageIndex) => (translation && pageIndex >= originalPages ? translation : original));
  return finishDocument(doc);
}

/** Begins on the document's last page, which must be empty. */
function drawPaper(writer: TaggedPdfWriter, root: StructureElement, paper: Paper): void {
  const { doc } = writer;
  const { language, notices = [], lead, sections = [], technical = [] } = paper;
  const firstPage = doc.bufferedPageRange().count - 1;
  const certification = layOutCertification(writer, paper);
  const certificationTop = doc.page.maxY() - certification.height;
  doc.page.margins.bottom += certification.height + 4;

  drawHeading(writer, root, paper);
  if (paper.agency?.isRehearsal) drawNotice(writer, root, { tone: "bad", ...paperMessages[language].rehearsal });
  for (const notice of notices) drawNotice(writer, root, notice);
  if (lead !== undefined) drawLead(writer, root, lead);
  for (const section of sections) drawSection(writer, root, section, language);

  const [factPages, factsBottom] = [doc.bufferedPageRange().count, doc.y];
  doc.switchToPage(firstPage);
  doc.page.margins.bottom = 0; // otherwise text below the margin would start a new page
  doc.y = certificationTop;
  certification.draw(root);

  if (technical.length > 0) {
    if (factPages === firstPage + 1) doc.addPage();
    else {
      doc.switchToPage(factPages - 1);
      doc.y = factsBottom + 24;
    }
    const { heading, remark } = paperMessages[language].technical;
    for (const section of [{ heading, remark }, ...technical]) drawSection(writer, root, section, language);
  }
}

function drawBordersAndFooters({ doc, drawArtifact }: TaggedPdfWriter, paperOn: (pageIndex: number) => Paper): void {
  const { count } = doc.bufferedPageRange();
  const drawBorder = (inset: number, lineWidth: number, lineColour: string): void =>
    void doc
      .rect(inset, inset, pageSize.width - 2 * inset, pageSize.height - 2 * inset)
      .lineWidth(lineWidth)
      .stroke(lineColour);
  for (let index = 0; index < count; index++) {
    const paper = paperOn(index);
    doc.switchToPage(index);
    doc.page.margins.bottom = 0;
    drawArtifact(() => {
      drawBorder(24, 3, colour.navy);
      drawBorder(30, 0.6, colour.navyLine);
      if (paper.isCover) return;
      const y = pageSize.height - 48;
      doc.font("regular").fontSize(7.5).fillColor(colour.muted);
      const name = [paper.agency?.name, paper.subtitle].filter(Boolean).join(" · ");
      doc.text(name, pageSize.left, y, { width: contentWidth - 90, height: 10, ellipsis: true });
      const pageNumber = paperMessages[paper.language].page(index + 1, count);
      doc.text(pageNumber, pageSize.left, y, { width: contentWidth, align: "right", lineBreak: false });
    });
  }
}
