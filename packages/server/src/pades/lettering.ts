/** Turns a line of text into a path of PDF operators (ISO 32000-1 §8.5.2), in Public Sans. */
import { fileURLToPath } from "node:url";
import PDFDocument from "pdfkit";

/** As much of fontkit's font as is used here. */
interface Font {
  readonly unitsPerEm: number;
  glyphsForString(text: string): {
    readonly advanceWidth: number;
    readonly path: { readonly commands: readonly { readonly command: string; readonly args: readonly number[] }[] };
  }[];
}

const file = fileURLToPath(import.meta.resolve("@uswds/uswds/fonts/public-sans/PublicSans-Regular.ttf"));
/** pdfkit opens the font, in a member that its types lack. */
const { font } = (new PDFDocument({ font: file, autoFirstPage: false }) as unknown as { _font: { font: Font } })._font;
const operators: Readonly<Record<string, string>> = { moveTo: "m", lineTo: "l", closePath: "h" };

/** The path, to be filled, and the line's length; both for a font size of 1. */
export function outlineOf(text: string): { path: string; length: number } {
  const lines: string[] = [];
  let start = 0;
  for (const { path, advanceWidth } of font.glyphsForString(text)) {
    let pen: readonly number[] = [];
    for (const { command, args } of path.commands) {
      const points = command === "quadraticCurveTo" ? asCubic([...pen, ...args]) : args;
      const placed = points.map((value, at) => ((at % 2 === 0 ? start + value : value) / font.unitsPerEm).toFixed(3));
      lines.push([...placed, operators[command] ?? "c"].join(" "));
      pen = args.slice(-2);
    }
    start += advanceWidth;
  }
  return { path: lines.join("\n"), length: start / font.unitsPerEm };
}

/** PDF has only cubic curves. */
function asCubic([x0 = 0, y0 = 0, cx = 0, cy = 0, x = 0, y = 0]: readonly number[]): number[] {
  return [(x0 + 2 * cx) / 3, (y0 + 2 * cy) / 3, (x + 2 * cx) / 3, (y + 2 * cy) / 3, x, y];
}
