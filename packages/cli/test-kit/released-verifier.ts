/** Runs the verifier of a released package. */
import { execFile, execFileSync } from "node:child_process";
import { mkdirSync } from "node:fs";
import { basename, join } from "node:path";
import { findSamples } from "../../core/test-kit/samples.ts";
import { environment, type Json } from "./program.ts";

const releases = findSamples("released");

/** The packages of the oldest safe verifier (SECURITY.md), and of every later release. */
export const safeReleases = {
  skip: releases.skip,
  list: (): string[] => releases.list().filter((archive) => !/^attestry-0\.[1-6]\./.test(basename(archive))),
};

/** By each path: the verdicts of the file, or of all that is in it. */
export type Verdicts = Record<string, string>;

/** Unpacks a released package. The returned function runs its `verify`, with today's trust file. */
export function installVerifier(
  archive: string,
  home: string,
): (paths: string[], ...options: string[]) => Promise<Verdicts> {
  const folder = join(home, basename(archive, ".tgz"));
  mkdirSync(folder);
  execFileSync("tar", ["xzf", archive, "-C", folder]);
  const command = [join(folder, "package/dist/start.js"), "verify", "--trust", "trust.json", "--json"];
  return async (paths, ...options) => {
    const args = [...command, "--data", join(folder, "empty"), ...options, ...paths];
    const { stdout, stderr } = await new Promise<{ stdout: string; stderr: string }>((resolve) => {
      const settings = { cwd: home, env: environment({ home }), maxBuffer: 2 ** 26 };
      execFile(process.execPath, args, settings, (_exit, stdout, stderr) => resolve({ stdout, stderr }));
    });
    const reports: Json[] = stdout.split("\n").flatMap((line) => (line === "" ? [] : JSON.parse(line)));
    const verdictsOf = (path: string): string => {
      const own = reports.filter(({ file }) => `${file}/`.startsWith(`${path}/`));
      return [...new Set(own.map(({ verdict }) => verdict))].join() || `none: ${stdout.slice(0, 300)}${stderr}`;
    };
    return Object.fromEntries(paths.map((path) => [path, verdictsOf(path)]));
  };
}
