/** The other programs that drills need: where they are, how to get them, and how they are run. */
import { type ChildProcess, type SpawnOptions, spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { closeSync, existsSync, openSync, readFileSync } from "node:fs";
import { delimiter, join } from "node:path";
import { findBinaries } from "../../packages/platform/test-kit/postgres/server.ts";
import { weedPath } from "../../packages/platform/test-kit/s3/seaweedfs.ts";
import { cheapestChromiumPath } from "../../packages/portal/test-kit/chromium.ts";

export type Program = "postgres" | "patroni" | "etcd" | "haproxy" | "openssl" | "pgrep" | "chromium" | "weed";

const debianPackages: Readonly<Record<Exclude<Program, "weed">, string>> = {
  postgres: "postgresql",
  patroni: "patroni python3-etcd",
  etcd: "etcd-server",
  haproxy: "haproxy",
  openssl: "openssl",
  pgrep: "procps",
  chromium: "chromium",
};

/** Empty if it is not installed. For PostgreSQL, the folder of its programs. */
export function findProgramPath(program: Program): string {
  if (program === "postgres") return findBinaries() ?? "";
  if (program === "chromium") return cheapestChromiumPath() ?? "";
  if (program === "weed") return weedPath ?? "";
  const folders = [...(process.env["PATH"] ?? "").split(delimiter), "/usr/sbin"];
  return folders.map((folder) => join(folder, program)).find(existsSync) ?? "";
}

/** The commands that install the missing programs. */
export function listInstallCommands(programs: readonly Program[]): string[] {
  const missing = programs.filter((program) => findProgramPath(program) === "");
  const packages = missing.flatMap((program) => (program === "weed" ? [] : debianPackages[program]));
  const debian = `sudo apt-get install --no-install-recommends ${packages.join(" ")}   # on Debian; their services need not run`;
  const seaweed = "micromamba create -y -p .nodes/seaweedfs -c conda-forge seaweedfs   # or put weed on the PATH";
  return [...(packages.length > 0 ? [debian] : []), ...(missing.includes("weed") ? [seaweed] : [])];
}

/** Starts a server with its output in a file. Its environment has only PATH and the given variables. */
export function startLogged(
  logPath: string,
  program: Program,
  args: readonly string[],
  options: SpawnOptions = {},
): ChildProcess {
  const output = openSync(logPath, "a");
  const env = { PATH: `${findProgramPath("postgres")}${delimiter}${process.env["PATH"]}`, ...options.env };
  const child = spawn(findProgramPath(program), args, { ...options, env, stdio: ["ignore", output, output] });
  closeSync(output);
  return child;
}

/** Kills the process, and resolves when it has ended. */
export async function killProcess(child: ChildProcess): Promise<void> {
  if (child.kill("SIGKILL")) await once(child, "exit");
}

/** Kills a process and its children at one moment, as a power failure does. */
export function killProcessTree(pid: number): void {
  process.kill(pid, "SIGSTOP");
  const children =
    spawnSync(findProgramPath("pgrep"), ["-P", String(pid)], { encoding: "utf8" }).stdout.match(/\d+/g) ?? [];
  for (const processId of [...children.map(Number), pid]) process.kill(processId, "SIGKILL");
}

/** A file of deploy/cluster/ with this machine's paths and addresses. @throws when it lacks a text that is to be replaced */
export function fillTemplate(name: string, replacements: Iterable<readonly [string, string]>): string {
  let text = readFileSync(join(import.meta.dirname, "../../deploy/cluster", name), "utf8");
  for (const [templateText, replacement] of replacements) {
    if (!text.includes(templateText)) throw new Error(`deploy/cluster/${name} no longer has "${templateText}"`);
    text = text.replaceAll(templateText, replacement);
  }
  return text;
}
