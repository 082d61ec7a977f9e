/** A trial's project: the user's own copy of `examples/contract`. */
import { existsSync, globSync } from "node:fs";
import { readFile, rm, symlink } from "node:fs/promises";
import { delimiter, dirname, join } from "node:path";
import { writeAtomically } from "@attestry/files";
import { installWithNpm } from "../../settings/install-libraries.ts";
import { isPacked, programRoot } from "../../settings/program-paths.ts";
import type { Output } from "../../terminal/output.ts";

const example = join(programRoot, "examples/contract");

/** Never replaces a file. `package.json` is written last, and so marks a complete copy. */
export async function createProject(project: string): Promise<void> {
  const manifestFile = join(project, "package.json");
  if (existsSync(manifestFile)) return;

  const write = async (name: string, content: string | Uint8Array): Promise<void> => {
    if (!existsSync(join(project, name))) await writeAtomically(join(project, name), content, { folderMode: 0o755 });
  };
  for (const name of globSync(["{contracts,scripts,ignition/modules}/*", "*.js"], { cwd: example }))
    await write(name, await readFile(join(example, name)));
  await write(".gitignore", "artifacts/\ncache/\nnode_modules/\nsamples/\n");

  const manifest = JSON.parse(await readFile(join(example, "package.json"), "utf8")) as object;
  const dependencies = { attestry: `file:${programRoot}` };
  await write("package.json", `${JSON.stringify({ ...manifest, dependencies }, undefined, 2)}\n`);
}

/** The project uses Attestry's own Node, since the system's Node may be too old for Hardhat and the library. */
export async function installProject(project: string, output: Output): Promise<void> {
  const modules = join(project, "node_modules");
  // npm writes this file last. An interrupted installation may have left incomplete packages.
  if (!existsSync(join(modules, ".package-lock.json"))) {
    output.note("Installing the project's libraries with npm.");
    await rm(modules, { recursive: true, force: true });
    const PATH = [dirname(process.execPath), process.env["PATH"]].join(delimiter);
    installWithNpm("Hardhat", ["install", "--include=dev", "--ignore-scripts"], project, { ...process.env, PATH });
  }
  if (process.platform === "win32") return;

  await linkProgram(process.execPath, join(modules, ".bin/node"));
  if (!isPacked) await linkProgram(join(programRoot, "packages/cli/bin/attestry"), join(modules, ".bin/attestry"));
}

async function linkProgram(program: string, link: string): Promise<void> {
  await rm(link, { force: true });
  await symlink(program, link);
}
