/** Draws the county's seal: `node packages/demo/samples/make-seal.ts`. It needs ffmpeg with librsvg. The result is committed. */
import { execFileSync } from "node:child_process";
import { mkdtempDisposableSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

/** librsvg cannot set text on a path, so each letter is turned by itself. A negative step reads along the bottom. */
function arc(text: string, degreesPerLetter: number, y: number): string {
  const angleOf = (index: number): number => (index - (text.length - 1) / 2) * degreesPerLetter;
  return [...text]
    .map((letter, index) => `<text y="${y}" transform="rotate(${angleOf(index)})">${letter}</text>`)
    .join("");
}

function blossom(x: number, y: number, size: number): string {
  const petals = [0, 72, 144, 216, 288].map((angle) => `<ellipse cy="-8" rx="5" ry="7" transform="rotate(${angle})"/>`);
  return `<g transform="translate(${x} ${y}) scale(${size})" fill="#4a50c4">${petals.join("")}<circle r="3.5" fill="#fff"/></g>`;
}

const blossoms = [
  [-15, 12, 1],
  [15, 2, 1],
  [-11, -16, 0.85],
  [10, -26, 0.75],
  [-4, -41, 0.6],
  [2, -54, 0.4],
] as const;

const seal = `<svg xmlns="http://www.w3.org/2000/svg" width="256" height="256" viewBox="-128 -128 256 256">
  <circle r="124" fill="#162e51" stroke="#c2850c" stroke-width="6"/><circle r="78" fill="#faf3d1" stroke="#c2850c" stroke-width="4"/>
  <g font-family="DejaVu Serif" font-weight="bold" text-anchor="middle" fill="#fff">
    <g font-size="25">${arc("LARKSPUR COUNTY", 13.2, -90)}</g><g font-size="18">${arc("★ INVENTED ★", -9.5, 106)}</g></g>
  <path d="M0 62V-50" stroke="#3f7d46" stroke-width="4"/>
  <path d="M0 58Q-34 56-44 28Q-12 30 0 58Q34 56 44 28Q12 30 0 58" fill="#3f7d46"/>
  ${blossoms.map(([x, y, size]) => blossom(x, y, size)).join("")}</svg>`;

using folder = mkdtempDisposableSync(join(tmpdir(), "seal-"));
const source = join(folder.path, "seal.svg");
writeFileSync(source, seal);
execFileSync("ffmpeg", ["-y", "-v", "error", "-i", source, join(import.meta.dirname, "seal.png")]);
