/** Asks npm's registry for later releases of the pinned Node. */
import { spawnSync } from "node:child_process";
import { mkdtempDisposableSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { NodePins } from "./pins.ts";

type ListVersions = (name: string) => readonly string[];

function listPublishedVersions(name: string): string[] {
  const npm = process.env["npm_execpath"];
  if (npm === undefined) throw new Error("this script was not started by npm");
  // npm answers from its cache when the registry is down, so it gets an empty one.
  using cache = mkdtempDisposableSync(join(tmpdir(), "attestry-npm-"));
  const options = ["--json", `--cache=${cache.path}`, "--fetch-retries=0", "--fetch-timeout=20000"];
  const { status, stdout, stderr } = spawnSync(process.execPath, [npm, "view", name, "versions", ...options], {
    encoding: "utf8",
  });
  if (status !== 0) throw new Error(/code \w+/.exec(stderr)?.[0] ?? `npm ended with ${status}`);
  return [JSON.parse(stdout)].flat(2);
}

/**
 * The package's newest release of the pinned major version.
 * @throws if the registry cannot be asked, or does not know even the pinned version
 */
export function findNewestVersion(
  name: string,
  pinned: string,
  listVersions: ListVersions = listPublishedVersions,
): string {
  const releasePattern = new RegExp(`^${Number.parseInt(pinned, 10)}\\.\\d+\\.\\d+$`);
  const releases = listVersions(name).filter((version) => releasePattern.test(version));
  if (!releases.includes(pinned)) throw new Error(`it does not list ${pinned}`);
  return releases.reduce((a, b) => (a.localeCompare(b, "en", { numeric: true }) < 0 ? b : a));
}

/** A warning for each pin that is not known to be the newest. */
export function listPinWarnings(pins: NodePins, listVersions?: ListVersions): string[] {
  return Object.entries(pins).flatMap(([name, pinned]) => {
    try {
      const newest = findNewestVersion(name, pinned, listVersions);
      return newest === pinned ? [] : `${name} is pinned at ${pinned}, but ${newest} is out. Run: npm run update-node`;
    } catch (error) {
      return `The registry did not say whether ${name} ${pinned} is the newest: ${(error as Error).message}.`;
    }
  });
}
