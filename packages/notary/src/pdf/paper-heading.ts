/** The top of a paper: the agency and its seal, the title, what the reader must notice, and facts in large type. */
import {
  colour,
  contentWidth,
  drawRule,
  pageSize,
  type StructureElement,
  type TaggedPdfWriter,
  type Tone,
} from "./pdf-document.ts";
import { toPrintableImage } from "./printable-image.ts";
import { standardCharacters } from "./type/typesetter.ts";

/** The agency that issues a paper. */
export interface Letterhead {
  readonly name: string;
  readonly seal?: { readonly type: string; readonly bytes: Uint8Array } | undefined;
  /** A rehearsal signs with the office's keys, so its papers must say that they are for practice. */
  readonly isRehearsal?: boolean;
}

export interface PaperHeading {
  readonly agency: Letterhead | undefined;
  readonly title: string;
  readonly subtitle: string;
}

/** A colored box, such as "Revoked". */
export interface PaperNotice {
  readonly tone: Tone;
  readonly heading: string;
  readonly text: string;
}

/** A few facts, centered, as on a birth certificate. */
export interface PaperLead {
  readonly intro?: string | undefined;
  readonly headline: readonly string[];
  readonly facts: readonly (readonly [label: string, value: string])[];
  readonly notes: readonly string[];
}

interface CenteredLine {
  readonly tag?: "H1" | "H2" | "P";
  readonly text: string;
  readonly size: number;
  readonly textColour?: string;
  readonly gapBelow: number;
}

const sealSide = 46;

function drawCentered(
  { doc, drawTagged, ensureSpace }: TaggedPdfWriter,
  root: StructureElement,
  { tag = "P", text, size, textColour = colour.ink, gapBelow }: CenteredLine,
): void {
  // The fonts for other characters have no bold form, and a name must not be half bold.
  doc.font(tag !== "P" && standardCharacters.test(text) ? "bold" : "regular").fontSize(size);
  ensureSpace(doc.heightOfString(text, { width: contentWidth }));
  drawTagged(root, tag, () =>
    doc.fillColor(textColour).text(text, pageSize.left, doc.y, { width: contentWidth, align: "center" }),
  );
  doc.y += gapBelow;
}

export function drawHeading(
  writer: TaggedPdfWriter,
  root: StructureElement,
  { agency, title, subtitle }: PaperHeading,
): void {
  const { doc, drawArtifact } = writer;
  const seal = agency?.seal && toPrintableImage(doc, agency.seal.bytes);
  if (seal !== undefined) {
    const [x, y] = [(pageSize.width - sealSide) / 2, pageSize.top - 8];
    // On dark blue, as in the portal, for which the agency has chosen it.
    drawArtifact(() => {
      doc.roundedRect(x, y, sealSide, sealSide, 6).fill(colour.navy);
      doc.image(seal, x + 3, y + 3, { fit: [sealSide - 6, sealSide - 6], align: "center", valign: "center" });
    });
    doc.y = y + sealSide + 6;
  }
  const textColour = colour.navy;
  if (agency !== undefined) drawCentered(writer, root, { text: agency.name, size: 14, textColour, gapBelow: 4 });
  drawCentered(writer, root, { tag: "H1", text: title, size: title.length > 28 ? 20 : 26, textColour, gapBelow: 2 });
  drawCentered(writer, root, { text: subtitle, size: 10.5, textColour: colour.muted, gapBelow: 8 });
  drawRule(writer, colour.navyLine, 0.6);
  doc.y += 12;
}

export function drawLead(
  writer: TaggedPdfWriter,
  root: StructureElement,
  { intro, headline, facts, notes }: PaperLead,
): void {
  const { doc, drawArtifact } = writer;
  const draw = (line: CenteredLine): void => drawCentered(writer, root, line);
  const room = doc.page.maxY() - doc.y;
  const rosette = buildRosettePath(pageSize.width / 2, doc.y + room / 2, Math.min(170, room / 2));
  drawArtifact(() => doc.path(rosette).lineWidth(0.4).stroke("#e4ebf4"));
  const factHeight = 33;
  const usualHeight = 22 + headline.length * 34 + facts.length * factHeight + notes.length * 14;
  const hasRoomForLabels = usualHeight <= room;
  // Less than half of what is left, since a long value takes a second line.
  doc.y += Math.max(0, room - usualHeight) * 0.4;
  if (intro !== undefined) draw({ text: intro, size: 10.5, gapBelow: 6 });
  for (const text of headline) draw({ tag: "H2", text, size: 22, gapBelow: headline.length > 1 ? 5 : 10 });
  for (const [label, value] of facts)
    if (hasRoomForLabels) {
      draw({ text: label, size: 8.5, textColour: colour.muted, gapBelow: 0 });
      draw({ text: value, size: 13, gapBelow: 7 });
    } else draw({ text: `${label}: ${value}`, size: 11, gapBelow: 4 });
  for (const text of notes) draw({ text, size: 9.5, textColour: colour.muted, gapBelow: 2 });
  doc.y += 8;
}

/** A guilloche, as on banknotes: a closed curve that winds around a circle. SVG path data. */
function buildRosettePath(x: number, y: number, radius: number): string {
  const points = Array.from({ length: 1800 }, (_, index) => {
    const angle = (index / 1800) * 2 * Math.PI * 13;
    const distance = radius * (0.62 + 0.3 * Math.cos((angle * 17) / 13) + 0.08 * Math.sin((angle * 51) / 13));
    return `${(x + distance * Math.cos(angle)).toFixed(2)} ${(y + distance * Math.sin(angle)).toFixed(2)}`;
  });
  return `M${points.join("L")}Z`;
}

export function drawNotice(
  { doc, drawArtifact, drawTagged, ensureSpace }: TaggedPdfWriter,
  root: StructureElement,
  { tone, heading, text }: PaperNotice,
): void {
  const { edge, background, text: textColour } = colour[tone];
  const x = pageSize.left + 14;
  const textOptions = { width: contentWidth - 24, lineGap: 1 };
  const headingHeight = doc.font("bold").fontSize(11).heightOfString(heading, textOptions);
  const height = 12 + headingHeight + doc.font("regular").fontSize(9).heightOfString(text, textOptions);
  ensureSpace(height);
  const top = doc.y;
  drawArtifact(() => {
    doc.rect(pageSize.left, top, contentWidth, height).fill(background);
    doc.rect(pageSize.left, top, 5, height).fill(edge);
  });
  doc.fillColor(textColour);
  drawTagged(root, "P", () =>
    doc
      .font("bold")
      .fontSize(11)
      .text(heading, x, top + 6, textOptions),
  );
  drawTagged(root, "P", () => doc.font("regular").fontSize(9).text(text, x, doc.y, textOptions));
  doc.y += 13;
}
