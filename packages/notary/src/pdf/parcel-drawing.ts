/** A parcel's boundary on a paper, with a scale bar in feet. */
import { formatNumber } from "@attestry/core/internal/format";
import { metresPerFoot, type Outline, roundScaleLength } from "@attestry/core/internal/outline";
import type { CertificateLanguage } from "./localization.ts";
import { paperMessages } from "./paper-messages.ts";
import { colour, contentWidth, pageSize, type StructureElement, type TaggedPdfWriter } from "./pdf-document.ts";

/** Points. */
export const parcelDrawingHeight = 84;
const maxDrawingWidth = 220;

export function drawParcel(
  { doc, drawTagged, ensureSpace }: TaggedPdfWriter,
  section: StructureElement,
  { path, width, height }: Omit<Outline, "project">,
  language: CertificateLanguage,
): void {
  const messages = paperMessages[language].parcel;
  const formatFeet = (feet: number): string =>
    `${formatNumber(feet, language, { maximumSignificantDigits: 2 })} ${messages.feet}`;
  ensureSpace(parcelDrawingHeight + 6);
  const top = doc.y + 6;
  const pointsPerMetre = Math.min(maxDrawingWidth / width, parcelDrawingHeight / height);
  const barFeet = roundScaleLength(Math.max(width, height) / metresPerFoot / 2);
  const legendLeft = pageSize.left + width * pointsPerMetre + 24;
  const textOptions = { width: pageSize.left + contentWidth - legendLeft };
  const draw = (): void => {
    doc
      .save()
      .translate(pageSize.left + 1, top)
      .scale(pointsPerMetre);
    doc
      .path(path)
      .lineWidth(1 / pointsPerMetre)
      .lineJoin("round")
      .fillAndStroke("#d9e8f6", colour.navy, "even-odd");
    doc.restore();
    doc.rect(legendLeft, top + 2, barFeet * metresPerFoot * pointsPerMetre, 2).fill(colour.ink);
    doc
      .font("regular")
      .fontSize(8.2)
      .text(formatFeet(barFeet), legendLeft, top + 7, textOptions);
  };
  const alt = messages.alt(formatFeet(width / metresPerFoot), formatFeet(height / metresPerFoot));
  drawTagged(section, "Figure", draw, { alt });
  drawTagged(section, "P", () => doc.fillColor(colour.muted).text(messages.note, legendLeft, doc.y + 4, textOptions));
  doc.y = Math.max(doc.y, top + height * pointsPerMetre);
}
