/** Reads the QR code on a PDF's page with independent tools, as a scanner of 150 dpi would see it. */
import { execFileSync, spawnSync } from "node:child_process";

export const noScanner: string | false =
  ["pdftoppm", "zbarimg"].some((program) => spawnSync(program, ["-h"]).error !== undefined) &&
  "needs pdftoppm and zbarimg: apt-get install poppler-utils zbar-tools";

/** @throws when the page has no code that can be read */
export function scan(pdf: Uint8Array, page = 1): string {
  const picture = execFileSync("pdftoppm", ["-r", "150", "-gray", "-f", String(page), "-l", String(page), "-"], {
    input: pdf,
    maxBuffer: 2 ** 24,
  });
  const options = ["--quiet", "--raw", "--nodbus", "-Sdisable", "-Sqrcode.enable", "pgm:-"];
  return execFileSync("zbarimg", options, { input: picture, encoding: "utf8" }).trim();
}
