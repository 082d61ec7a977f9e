/** A folder in which a deployment's own scripts run: with harmless tools and stand-ins only, and no way off the loopback. */
import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { existsSync, mkdirSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { get } from "node:https";
import { delimiter, join } from "node:path";
import { text } from "node:stream/consumers";
import { findPort } from "../../../network/src/free-ports.ts";
import { environment, type Scope, temporaryHome } from "../program.ts";

export interface Outcome {
  readonly ok: boolean;
  readonly output: string;
}

export interface Sandbox {
  readonly root: string;
  /** The notary's. */
  readonly port: number;
  readonly env: Readonly<Record<string, string>>;
  /** Writes an executable file. */
  write(path: string, content: string): void;
  /** Empty if there is no such file. */
  read(path: string): string;
  run(command: readonly string[], env?: Readonly<Record<string, string>>): Promise<Outcome>;
  /** The notary's answer; undefined unless it is a success. */
  get(path: string): Promise<string | undefined>;
}

const tools =
  `base64 bash cat chmod cmp cp cut date dirname env find getconf grep gunzip gzip install jq ln ls mkdir mktemp mv
  printenv readlink rm rmdir sed sh sha256sum tail tar tee touch tr`.split(/\s+/);

export const findTool = (name: string): string | undefined =>
  (process.env["PATH"] ?? "")
    .split(delimiter)
    .map((folder) => join(folder, name))
    .find(existsSync);

const missingTools = [...tools, "curl", "sleep"].filter((name) => findTool(name) === undefined);
export const noSandbox: string | false =
  (process.platform !== "linux" || missingTools.length > 0) &&
  `needs Linux, with jq and curl ${missingTools.join(" ")}`;

export async function createSandbox(t: Scope): Promise<Sandbox> {
  const root = temporaryHome(t);
  const port = await findPort();
  for (const folder of ["bin", "tmp"]) mkdirSync(join(root, folder));
  for (const name of tools) symlinkSync(String(findTool(name)), join(root, "bin", name));
  symlinkSync(process.execPath, join(root, "bin/node"));
  const env = {
    PATH: join(root, "bin"),
    HOME: root,
    TMPDIR: join(root, "tmp"),
    ROOT: root,
    PORT: String(port),
    // The runner's options and TEST_PROGRAMS make the program start from its bundle.
    NODE_OPTIONS: `${process.env["NODE_OPTIONS"] ?? ""} --require ${JSON.stringify(join(import.meta.dirname, "loopback-only.cjs"))}`,
    TEST_PROGRAMS: process.env["TEST_PROGRAMS"] ?? "",
    NODE_COMPILE_CACHE: String(environment({ home: root })["NODE_COMPILE_CACHE"]),
    NODE_USE_SYSTEM_CA: "0",
  };
  const sandbox: Sandbox = {
    root,
    port,
    env,
    write(path, content) {
      mkdirSync(join(root, path, ".."), { recursive: true });
      writeFileSync(join(root, path), content, { mode: 0o700 });
    },
    read: (path) => (existsSync(join(root, path)) ? readFileSync(join(root, path), "utf8") : ""),
    async run([program = "", ...args], moreEnv = {}) {
      const options = { cwd: root, env: { ...env, ...moreEnv }, timeout: 400_000 };
      const outcome = await new Promise<Outcome>((resolve) => {
        execFile(program, args, options, (error, stdout, stderr) =>
          resolve({ ok: !error, output: stdout + stderr }),
        ).stdin?.end();
      });
      assert.equal(sandbox.read("unexpected"), "");
      assert.doesNotMatch(outcome.output, /: (command )?not found$/m);
      return outcome;
    },
    get: (path) =>
      new Promise((resolve) => {
        get({ host: "127.0.0.1", port, path, rejectUnauthorized: false, agent: false }, (response) =>
          resolve(text(response).then((body) => (response.statusCode === 200 ? body : undefined))),
        ).on("error", () => resolve(undefined));
      }),
  };
  sandbox.write("bin/sleep", `#!/bin/sh\n[ "$1" -lt 10 ] || systemctl tick\nexec ${findTool("sleep")} 0.2\n`);
  for (const name of ["sync", "chown"]) sandbox.write(`bin/${name}`, "#!/bin/sh\n");
  return sandbox;
}

/** Fails if a script names a path that is neither in the sandbox, nor one of these. */
export function checkPaths(script: string, { root }: Sandbox, allowed: RegExp): void {
  const paths = script.match(/(?<=(?:^|[\s=:(<>])['"]?)\/[a-z][\w./-]*/gm) ?? [];
  const isSafe = (path: string): boolean =>
    path.startsWith(`${root}/`) || /^\/(dev\/null|bin\/(ba)?sh)$/.test(path) || allowed.test(path);
  assert.deepEqual(
    paths.filter((path) => !isSafe(path)),
    [],
  );
}
