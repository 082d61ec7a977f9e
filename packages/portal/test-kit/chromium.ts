/** Finds this machine's Chromium. The project never downloads one. */
import { accessSync, constants } from "node:fs";

const candidates = [
  "/usr/bin/chromium",
  "/usr/bin/chromium-browser",
  "/usr/bin/google-chrome",
  "/usr/bin/google-chrome-stable",
  "/Applications/Google Chrome.app/Contents/MacOS/Google Chrome",
  "/Applications/Chromium.app/Contents/MacOS/Chromium",
  "C:\\Program Files\\Google\\Chrome\\Application\\chrome.exe",
];

/** CHROMIUM_PATH, or the usual installation path; undefined if this machine has no Chromium. */
export function chromiumPath(): string | undefined {
  const named = process.env["CHROMIUM_PATH"];
  return (named === undefined || named === "" ? candidates : [named]).find(isExecutable);
}

/** As `chromiumPath`, but prefers the headless shell: the same engine without windows, at two thirds of the cost. */
export function cheapestChromiumPath(): string | undefined {
  const shell = "/usr/bin/chromium-headless-shell";
  return !process.env["CHROMIUM_PATH"] && isExecutable(shell) ? shell : chromiumPath();
}

function isExecutable(path: string): boolean {
  try {
    accessSync(path, constants.X_OK);
    return true;
  } catch {
    return false;
  }
}
