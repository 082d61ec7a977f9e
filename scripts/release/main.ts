/**
 * `npm run release [-- --out FOLDER]`: writes the packages `attestry` and `@attestry/core`, their SBOMs and `SHA256SUMS`
 * into `release/`. It publishes and tags nothing. contributing/releasing.md has the steps.
 */
import { hash } from "node:crypto";
import { mkdirSync, mkdtempDisposableSync, realpathSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { parseArgs } from "node:util";
import { readPins } from "../node-pins/pins.ts";
import { listPinWarnings } from "../node-pins/registry.ts";
import { buildRelease } from "./build-release.ts";
import { checkReleasable, ReleaseError } from "./check-releasable.ts";

const root = join(import.meta.dirname, "../..");

function writeRelease(out: string): void {
  const release = checkReleasable(root);
  for (const warning of listPinWarnings(readPins(root))) console.error(`Warning: ${warning}`);
  console.error(`Building ${release.version} from commit ${release.commit}. That takes a few minutes.`);
  using workFolder = mkdtempDisposableSync(join(realpathSync(tmpdir()), "attestry-release-"));
  const files = buildRelease(root, release, workFolder.path);
  mkdirSync(out, { recursive: true });
  for (const [name, bytes] of files) writeFileSync(join(out, name), bytes);
  const checksums = [...files].map(([name, bytes]) => `${hash("sha256", bytes)}  ${name}\n`).join("");
  writeFileSync(join(out, "SHA256SUMS"), checksums);
  process.stdout.write(checksums);
  console.error(`These files and SHA256SUMS are in ${out}.`);
  if (release.version.endsWith("-dev")) console.error("This was a trial. For a release, set a version without -dev.");
  else if (!release.isTagged) console.error(`The commit has no tag yet: git tag --annotate v${release.version}`);
}

function parseOutFolder(): string {
  try {
    const { out } = parseArgs({ options: { out: { type: "string" } } }).values;
    return out === undefined ? join(root, "release") : resolve(process.env["INIT_CWD"] ?? ".", out);
  } catch (cause) {
    throw new ReleaseError("Usage: npm run release [-- --out FOLDER]", { cause });
  }
}

try {
  writeRelease(parseOutFolder());
} catch (error) {
  if (!(error instanceof ReleaseError)) throw error;
  console.error(`No release. ${error.message}`);
  process.exitCode = 1;
}
