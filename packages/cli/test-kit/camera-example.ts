/** Runs the example of a camera by the lines of docs/start/camera.md, and of its variants in the reference. */
import assert from "node:assert/strict";
import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { cpSync, existsSync, mkdirSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { TestContext } from "node:test";
import { temporaryFolder } from "../../files/test-kit/folder.ts";
import { toOutputPattern } from "./follow-page.ts";

const root = join(import.meta.dirname, "../../..");
const guide = readFileSync(join(import.meta.dirname, "../../../docs/start/camera.md"), "utf8");
const reference = readFileSync(join(import.meta.dirname, "../../../docs/reference/recordings-reference.md"), "utf8");
const page =
  guide + (reference.split(/^## /m).find((part) => part.startsWith("Variants of the camera example\n")) ?? "");

/** The code blocks of one language in the guide and its variants; with a heading, only those of that section. */
export function readCameraBlocks(language: string, heading?: string): string[] {
  const text = heading === undefined ? page : page.split(/^#+ /m).find((part) => part.startsWith(`${heading}\n`));
  const blocks = [...(text ?? "").matchAll(/^```(\w+)\n(.*?)^```/gms)].filter(([, name]) => name === language);
  assert.ok(blocks.length > 0, `The example's pages have no ${language} block under ${heading ?? "any heading"}`);
  return blocks.map(([, , code = ""]) => code);
}

/** The arguments for Node of the page's command that begins with these words. A script of npm is looked up. */
export function readCameraCommand(start: "node " | "npm run "): string[] {
  const line = readCameraBlocks("sh").find((block) => block.startsWith(start)) ?? assert.fail(`no "${start}" line`);
  const { scripts } = JSON.parse(readFileSync(join(root, "package.json"), "utf8"));
  const command: string = start === "node " ? line : scripts[line.slice(start.length).trim()];
  return command.trim().split(" ").slice(1);
}

/** Makes a project with a copy of the example, in which each `const` of `lines` replaces the one of the same name. */
export function copyCameraExample(t: TestContext, lines: string): string {
  const project = temporaryFolder(t);
  cpSync(join(import.meta.dirname, "../../../examples/camera"), project, { recursive: true });
  mkdirSync(join(project, "node_modules"));
  symlinkSync(root, join(project, "node_modules/attestry"), "junction");
  let source = readFileSync(join(project, "main.mjs"), "utf8");
  for (const statement of lines.split(/^(?=const )/m)) {
    const original = new RegExp(`^const ${statement.split(" ")[1]} = .*\n`, "m");
    assert.match(source, original);
    source = source.replace(original, () => statement);
  }
  writeFileSync(join(project, "main.mjs"), source);
  return project;
}

export interface CameraRun {
  /** It leads a process group of its own. */
  readonly child: ChildProcess;
  readonly ended: Promise<{ readonly code: number | null; readonly stdout: string; readonly stderr: string }>;
}

/** Starts the example. Its result is refused if any of its Node programs tried to reach another machine. */
export function startCameraExample(t: TestContext, cwd: string, args: string[], env: NodeJS.ProcessEnv): CameraRun {
  const folder = temporaryFolder(t);
  const guard = `--require ${JSON.stringify(join(import.meta.dirname, "deployments/loopback-only.cjs"))}`;
  const child = spawn(process.execPath, args, {
    cwd,
    detached: true,
    env: { ...env, TMPDIR: folder, ROOT: folder, NODE_OPTIONS: `${env["NODE_OPTIONS"] ?? ""} ${guard}` },
  });
  t.after(() => void child.kill());
  const output = { stdout: "", stderr: "" };
  for (const name of ["stdout", "stderr"] as const)
    child[name].setEncoding("utf8").on("data", (text: string) => (output[name] += text));
  const ended = once(child, "close").then(([code]) => {
    const attempts = join(folder, "unexpected");
    assert.equal(existsSync(attempts) ? readFileSync(attempts, "utf8") : "", "");
    return { code, ...output };
  });
  return { child, ended };
}

/** Runs the unchanged example, and compares what it prints with the page. It finds no program on its PATH. */
export async function checkCameraStory(
  t: TestContext,
  cwd: string,
  args: string[],
  env: NodeJS.ProcessEnv,
): Promise<void> {
  const { code, stdout, stderr } = await startCameraExample(t, cwd, args, { ...env, PATH: temporaryFolder(t) }).ended;
  assert.equal(code, 0, stdout + stderr);
  assert.match(stdout, toOutputPattern(readCameraBlocks("text").join("")));
}
