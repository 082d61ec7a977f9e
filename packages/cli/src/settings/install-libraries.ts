/** Installs an add-on's libraries beside this program, with npm. */
import { spawnSync } from "node:child_process";
import { accessSync, constants } from "node:fs";
import { fileURLToPath } from "node:url";
import { AttestryError } from "@attestry/core";
import { type AddOnName, addOns } from "@attestry/platform/internal/add-ons";

/** @returns the folder that the add-on's libraries were installed in */
export function installLibraries(name: AddOnName): string {
  const folder = fileURLToPath(addOns[name].folder);
  try {
    accessSync(folder, constants.W_OK);
  } catch (cause) {
    const message = `${folder} cannot be written to. Run this as the user who installed Attestry.`;
    throw new AttestryError("USAGE", message, { cause });
  }
  installWithNpm(name, ["ci", "--omit=dev"], folder);
  return folder;
}

/** @param name What is installed, for the error's message. */
export function installWithNpm(name: string, args: readonly string[], folder: string, env = process.env): void {
  const { status, error } = runNpm([...args, "--no-audit", "--no-fund", "--loglevel=error"], folder, env);
  if (error !== undefined) throw new AttestryError("USAGE", "npm was not found. It is part of Node.", { cause: error });
  if (status !== 0)
    throw new AttestryError(
      "UNAVAILABLE_SERVER",
      `npm could not install ${name} (see above). Check the network, then try again.`,
    );
}

function runNpm(
  args: readonly string[],
  cwd: string,
  env: NodeJS.ProcessEnv,
): { status: number | null; error?: Error } {
  const npmPath = process.env["npm_execpath"]; // set when npm itself started this program
  // npm's output is for people; standard output is for the result.
  const options = { cwd, env, stdio: ["ignore", 2, 2] as ("ignore" | number)[] };
  if (npmPath?.endsWith("npm-cli.js")) return spawnSync(process.execPath, [npmPath, ...args], options);
  // On Windows npm is a batch file. A shell takes one line, and Node warns of separate arguments.
  if (process.platform === "win32") return spawnSync(["npm", ...args].join(" "), { ...options, shell: true });
  return spawnSync("npm", args, options);
}
