/** A trial's project: the user's own copy of `examples/contract`. */
import { existsSync, globSync } from "node:fs";
import { readFile, rm, symlink } from "node:fs/promises";
import { delimiter, dirname, join } from "node:path";
import { AttestryError } from "@attestry/core";
import { writeAtomically } from "@attestry/files";
import { checkEmpty } from "@attestry/network";
import { installWithNpm } from "../../settings/install-libraries.ts";
import { isInside } from "../../settings/is-inside.ts";
import { isPacked, programRoot } from "../../settings/program-paths.ts";
import type { Output } from "../../terminal/output.ts";

const example = join(programRoot, "examples/contract");

/** The register that the example's contract reads. */
export async function readExampleRegister(): Promise<string> {
  return JSON.parse(await readFile(join(example, "package.json"), "utf8")).config.ledgerRegister;
}

/** Accepts an empty folder, or an unconnected project such as a clone. */
export async function checkProject(project: string): Promise<void> {
  if (!existsSync(join(project, "scripts/trial.js"))) return checkEmpty(project);
  const file = join(project, "ledger/connection.json");
  if (existsSync(file))
    throw new AttestryError("CONFLICT_EXISTS", `${file} names another ledger. For a new trial, delete that file.`);
}

/** Never replaces a file. `package.json` is written last, and so marks a complete copy. */
export async function createProject(project: string): Promise<void> {
  if (existsSync(join(project, "package.json"))) return;

  const write = async (name: string, content: string | Uint8Array): Promise<void> => {
    if (!existsSync(join(project, name))) await writeAtomically(join(project, name), content, { folderMode: 0o755 });
  };
  for (const name of globSync(["{contracts,scripts,ignition/modules}/*", "*.js"], { cwd: example }))
    await write(name, await readFile(join(example, name)));
  await write(".gitignore", "artifacts/\ncache/\nledger/\nnode_modules/\nsamples/\n");
  await write("package.json", await readFile(join(example, "package.json")));
}

/** The project uses Attestry's own Node, since the system's Node may be too old for Hardhat and the library. */
export async function installProject(project: string, output: Output): Promise<void> {
  const modules = join(project, "node_modules");
  // npm's link to Attestry holds only while both folders stay where they are.
  const folders = `${project}\n${programRoot}\n`;
  const doneFile = join(modules, ".attestry-installed");
  const isInstalled = existsSync(doneFile) && (await readFile(doneFile, "utf8")) === folders;
  if (!isInstalled && !isInside(modules, programRoot)) {
    output.note("Installing the project's libraries with npm.");
    await rm(modules, { recursive: true, force: true }); // it may be incomplete
    await setAttestryDependency(join(project, "package.json"));
    const PATH = [dirname(process.execPath), process.env["PATH"]].join(delimiter);
    installWithNpm("Hardhat", ["install", "--include=dev", "--ignore-scripts"], project, { ...process.env, PATH });
    await writeAtomically(doneFile, folders);
  }
  if (process.platform === "win32") return;

  await linkProgram(process.execPath, join(modules, ".bin/node"));
  if (!isPacked) await linkProgram(join(programRoot, "packages/cli/bin/attestry"), join(modules, ".bin/attestry"));
}

async function setAttestryDependency(file: string): Promise<void> {
  const manifest = JSON.parse(await readFile(file, "utf8")) as { dependencies?: object };
  manifest.dependencies = { ...manifest.dependencies, attestry: `file:${programRoot}` };
  await writeAtomically(file, `${JSON.stringify(manifest, undefined, 2)}\n`);
}

async function linkProgram(program: string, link: string): Promise<void> {
  await rm(link, { force: true });
  await symlink(program, link);
}
