/** Recognizable words that the simulation plants in names and papers, and their search in whatever a notary answers. */
import { execFileSync, spawnSync } from "node:child_process";
import { constants, inflateSync } from "node:zlib";
import { parseZip } from "../../../../core/src/document/parse-zip.ts";
import type { Dice } from "../dice.ts";

const letters = "BCDFGHJKLMNPRSTVW";

/** Long enough that no random data contains it. */
export function createWord(dice: Dice): string {
  return `ZQ${Array.from({ length: 10 }, () => letters[dice.below(letters.length)]).join("")}`;
}

/** What looks like a planted word: as text, in base64, in a ZIP's files, or in a PDF's text, streams and QR codes. */
export async function findWords(content: Uint8Array): Promise<Set<string>> {
  const text = (await readTexts(Buffer.from(content))).join("\n");
  const decoded = (text.match(/[\w+/-]{24,}/g) ?? []).map((base64) => Buffer.from(base64, "base64").toString("latin1"));
  const matches = [text, ...decoded].join("\n").matchAll(/z(?=(q[a-z]{10}))/gi);
  return new Set(matches.map(([, rest = ""]) => `Z${rest.toUpperCase()}`));
}

async function readTexts(content: Buffer): Promise<string[]> {
  const raw = content.toString("latin1");
  if (raw.startsWith("PK\x03\x04"))
    return [
      raw,
      ...(await Array.fromAsync(parseZip(content), async ({ read }) => readTexts(Buffer.from(await read())))).flat(),
    ];
  if (raw.startsWith("%PDF-")) return [raw, ...readPdf(content, raw)];
  if (raw.startsWith("\x89PNG")) return [raw, scanCodes(content, "png")];
  return [raw];
}

const imagePattern = /\/Subtype\s*\/Image/;

function readPdf(pdf: Buffer, raw: string): string[] {
  const text = execFileSync("pdftotext", ["-", "-"], { input: pdf, encoding: "utf8" });
  // A page with a blacked-out area is a picture, which has no text. So the papers also have each word as a QR code.
  if (!imagePattern.test(raw)) return [text, ...inflateStreams(pdf, raw)];
  const pages = execFileSync("pdftoppm", ["-r", "90", "-gray", "-"], { input: pdf, maxBuffer: 2 ** 26 });
  return [text, ...inflateStreams(pdf, raw), scanCodes(pages, "pgm")];
}

function inflateStreams(pdf: Buffer, raw: string): string[] {
  const deflated = [...raw.matchAll(/<<([^<]*\/FlateDecode[^>]*)>>\s*stream\r?\n(?=x)/g)];
  return deflated
    .filter(([, dictionary]) => !imagePattern.test(dictionary ?? ""))
    .map((match) => pdf.subarray(match.index + match[0].length))
    .map((stream) => inflateSync(stream, { finishFlush: constants.Z_SYNC_FLUSH }).toString("latin1"));
}

/** The exit code of zbarimg for a picture without a code. */
const noCodeStatus = 4;

function scanCodes(picture: Buffer, format: string): string {
  const options = ["--quiet", "--raw", "--nodbus", "-Sdisable", "-Sqrcode.enable", `${format}:-`];
  const { status, stdout, stderr } = spawnSync("zbarimg", options, { input: picture, encoding: "utf8" });
  if (status !== 0 && status !== noCodeStatus) throw new Error(`zbarimg has failed: ${stderr}`);
  return stdout;
}
