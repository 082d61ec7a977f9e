/** Turns a line of text into a path of PDF operators (ISO 32000-1 §8.5.2), in Public Sans. */
import { fileURLToPath } from "node:url";
import PDFDocument from "pdfkit";

/** The part of fontkit's glyph that is used here. */
interface OutlineGlyph {
  readonly advanceWidth: number;
  readonly path: { readonly commands: readonly { readonly command: string; readonly args: readonly number[] }[] };
}

interface Font {
  readonly unitsPerEm: number;
  glyphsForString(text: string): OutlineGlyph[];
}

const fontPath = fileURLToPath(import.meta.resolve("@uswds/uswds/fonts/public-sans/PublicSans-Regular.ttf"));
/** pdfkit opens the font, and stores it in a member that is missing from its type declarations. */
const { font } = (new PDFDocument({ font: fontPath, autoFirstPage: false }) as unknown as { _font: { font: Font } })
  ._font;
const operatorByCommand: Readonly<Record<string, string>> = { moveTo: "m", lineTo: "l", closePath: "h" };

const glyphPaths = new WeakMap<OutlineGlyph, string>();

/** The operators that fill the letters, and the line's length; both for a font size of 1. */
export function outlineText(text: string): { operators: string; length: number } {
  const unit = (1 / font.unitsPerEm).toFixed(8);
  const glyphs = font.glyphsForString(text);
  const letters = glyphs.map((glyph) => {
    const path = glyphPaths.get(glyph) ?? toFillOperators(glyph);
    glyphPaths.set(glyph, path);
    return `${path} 1 0 0 1 ${glyph.advanceWidth} 0 cm`;
  });
  const length = glyphs.reduce((sum, { advanceWidth }) => sum + advanceWidth, 0) / font.unitsPerEm;
  return { operators: `q ${unit} 0 0 ${unit} 0 0 cm\n${letters.join("\n")}\nQ`, length };
}

/** The widths of Latin-1's characters from the space on, in thousandths of the font's size. */
export function listLatin1Widths(): number[] {
  const characters = Array.from({ length: 256 - 32 }, (_, index) => String.fromCharCode(32 + index));
  return font.glyphsForString(characters.join("")).map(({ advanceWidth }) => (1000 * advanceWidth) / font.unitsPerEm);
}

/** The PDF operators that fill a glyph's outline, in the font's units. Empty for a space. */
function toFillOperators({ path }: OutlineGlyph): string {
  let currentPoint: readonly number[] = [];
  const pathSegments = path.commands.map(({ command, args }) => {
    const points = command === "quadraticCurveTo" ? toCubic([...currentPoint, ...args]) : args;
    currentPoint = args.slice(-2);
    return [...points.map(Math.round), operatorByCommand[command] ?? "c"].join(" ");
  });
  return pathSegments.length === 0 ? "" : `${pathSegments.join("\n")} f`;
}

/** Converts a quadratic curve to a cubic one, the only kind that PDF has. */
function toCubic([x0 = 0, y0 = 0, cx = 0, cy = 0, x = 0, y = 0]: readonly number[]): number[] {
  return [(x0 + 2 * cx) / 3, (y0 + 2 * cy) / 3, (x + 2 * cx) / 3, (y + 2 * cy) / 3, x, y];
}
