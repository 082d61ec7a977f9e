// `npm run accessibility [-- FILE…]`: runs the portal's tests in a browser, and writes docs/reference/accessibility.md from what they checked.
import { spawnSync } from "node:child_process";
import { globSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { basename, join, resolve } from "node:path";
import type { Observation } from "../../packages/portal/test-kit/conformance.ts";
import { formatReport } from "./format-report.ts";

process.chdir(join(import.meta.dirname, "../.."));
const testFiles = process.argv.slice(2);
const observations = runTests(
  testFiles.length > 0
    ? testFiles
    : globSync(["packages/portal/src/**/*.test.ts", "extensions/*/src/pages/**/*.test.ts"]),
);
const scope =
  testFiles.length > 0
    ? `these of the portal's tests: ${testFiles.map((file) => basename(file, ".test.ts")).join(", ")}`
    : "all tests of the portal";
writeFileSync("docs/reference/accessibility.md", formatReport(observations, scope));

function runTests(files: readonly string[]): Observation[] {
  const path = resolve(".tmp/accessibility.jsonl");
  mkdirSync(".tmp", { recursive: true });
  writeFileSync(path, "");
  const env = { ...process.env, ACCESSIBILITY_OBSERVATIONS: path };
  const { status } = spawnSync(process.execPath, ["scripts/test/main.ts", ...files], { env, stdio: "inherit" });
  const lines = readFileSync(path, "utf8").split("\n").filter(Boolean);
  if (status === 0 && lines.length > 0) return lines.map((line) => JSON.parse(line));
  console.error("No report was written: a test failed, or none opened a page.");
  process.exit(1);
}
