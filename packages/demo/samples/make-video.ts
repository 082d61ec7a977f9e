/**
 * Draws the body cameras' videos and their small pictures: `node packages/demo/samples/make-video.ts`. It needs
 * ffmpeg with librsvg and libx264. The results are committed, so the demo needs neither.
 */
import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

const seconds = 20;
const rate = 12;
/** The second at which the red car hits the mailbox. */
const crash = 9.8;
const between = (from: number, to: number, time: number): number =>
  Math.min(1, Math.max(0, (time - from) / (to - from)));

function house(x: number, wall: string, roof: string): string {
  return `<g transform="translate(${x} 92)"><rect y="42" width="130" height="78" fill="${wall}"/>
    <path d="M-12 44 65-4l77 48z" fill="${roof}"/><rect x="53" y="74" width="24" height="46" fill="${roof}"/>
    <path d="M14 64h26v26H14zM90 64h26v26H90z" fill="#d9eefc" stroke="#fff" stroke-width="3"/></g>`;
}

function tree(x: number): string {
  return `<g transform="translate(${x} 150)"><rect x="-4" y="10" width="8" height="54" fill="#6b4a2f"/>
    <circle r="30" fill="#3f7d46"/><circle cx="-14" cy="10" r="20" fill="#4c9153"/></g>`;
}

function car(x: number, y: number, colour: string, direction = 1): string {
  const wheel = (at: number): string =>
    `<circle cx="${at}" r="14" fill="#1b1b1b" /><circle cx="${at}" r="6" fill="#ccc"/>`;
  return `<g transform="translate(${x} ${y}) scale(${direction} 1)">
    <path d="M-78 0v-26l20-5 18-25h58l26 25 34 7V0z" fill="${colour}"/>
    <path d="m-48-32 13-18h22v18zm41 0v-18h22l19 18z" fill="#d9eefc"/>${wheel(-46)}${wheel(46)}</g>`;
}

/** The second camera stands nearer to the mailbox, and starts after the crash. */
const secondCamera = { from: 12, seconds: 6, zoom: "scale(2.2) translate(-270 -160)" };

function frame(time: number, camera = 12, zoom = ""): string {
  const swerve = Math.exp(-(((time - crash) / 0.7) ** 2));
  const sway = `translate(${3 * Math.sin(time * 1.3)} ${2 * Math.sin(time * 2.1)})`;
  const clock = `14:32:${String(Math.floor(time)).padStart(2, "0")}`;
  return `<svg xmlns="http://www.w3.org/2000/svg" width="640" height="360"><g transform="${sway} ${zoom}">
    <path d="M-9-9h660v230H-9z" fill="#a9d6f5"/>
    <g fill="#fff" transform="translate(${time * 2})"><ellipse cx="150" cy="72" rx="52" ry="13"/><ellipse cx="440" cy="60" rx="64" ry="14"/></g>
    <path d="M-9 200h660v50H-9z" fill="#7fb069"/>${tree(205)}${tree(440)}
    ${house(30, "#f3e2c0", "#8b4a3a")}${house(255, "#fff", "#3d5a80")}${house(485, "#e9c9b5", "#56514d")}
    <path d="M-9 240h660v18H-9z" fill="#d7d4cc"/><path d="M-9 258h660v120H-9z" fill="#565c65"/>
    <path d="M-9 312h660" stroke="#ffe396" stroke-width="4" stroke-dasharray="36 28"/>
    <g transform="translate(392 246) rotate(${84 * between(crash, crash + 0.4, time)})"><rect x="-4" y="-48" width="8" height="48" fill="#6b4a2f"/>
      <rect x="-22" y="-74" width="44" height="28" rx="10" fill="#005ea2"/><path d="M12-66v-20h13v9h-9v11z" fill="#d83933"/></g>
    ${car(-110 + 880 * between(8.2, 11.6, time), 296 - 44 * swerve, "#d83933")}
    ${car(760 - 880 * between(1, 6, time), 346, "#f0f0f0", -1)}${car(760 - 880 * between(14, 19, time), 346, "#ffbe2e", -1)}
    </g><path d="M0 0h640v34H0z" fill="#000" opacity=".6"/><circle cx="20" cy="17" r="7" fill="#ff5a4f"/>
    <g font-family="DejaVu Sans Mono" font-weight="bold" font-size="18" fill="#fff"><text x="36" y="24">CAMERA ${camera} · DEMO</text>
    <text x="626" y="24" text-anchor="end">${clock}</text></g></svg>`;
}

const folder = mkdtempSync(join(tmpdir(), "frames-"));
const ffmpeg = (input: string[], options: string, out: string): void =>
  void execFileSync("ffmpeg", ["-y", "-v", "error", ...input, ...options.split(" "), join(import.meta.dirname, out)]);
try {
  for (let at = 0; at < seconds * rate; at++) writeFileSync(join(folder, `${at}.svg`), frame(at / rate));
  const codec = `-c:v libx264 -profile:v baseline -pix_fmt yuv420p -crf 31 -g ${rate} -sc_threshold 0`;
  const fragments = "-movflags frag_keyframe+empty_moov+default_base_moof+skip_trailer";
  ffmpeg(["-framerate", String(rate), "-i", join(folder, "%d.svg")], `${codec} ${fragments}`, "body-camera.mp4");
  const strip = `-vf select=eq(mod(n\\,${2 * rate})\\,${1.5 * rate}),crop=360:270:200:90,scale=128:96,tile=${seconds / 2}x1 -frames:v 1 -q:v 4`;
  ffmpeg(["-i", join(import.meta.dirname, "body-camera.mp4")], strip, "../public/strip.jpg");
  for (let at = 0; at < secondCamera.seconds * rate; at++)
    writeFileSync(join(folder, `second-${at}.svg`), frame(secondCamera.from + at / rate, 14, secondCamera.zoom));
  ffmpeg(
    ["-framerate", String(rate), "-i", join(folder, "second-%d.svg")],
    `${codec} ${fragments}`,
    "second-camera.mp4",
  );
  for (const name of ["body-camera", "second-camera"])
    ffmpeg(["-i", join(import.meta.dirname, `${name}.mp4`)], "-vf scale=240:-2 -frames:v 1 -q:v 6", `${name}.jpg`);
} finally {
  rmSync(folder, { recursive: true });
}
