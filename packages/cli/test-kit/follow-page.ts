/**
 * Follows a page of the manual as a reader does: runs each `sh` block, and compares its output with the `text` block
 * that follows.
 */
import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { promisify } from "node:util";

const root = join(import.meta.dirname, "../../..");
const separator = "--- next block ---\n";

/**
 * The pages run one after the other in one shell. In expected output, `…` stands for any text within a line. After a
 * `--dry-run`, the reader runs the line with which it ends.
 * @param notes All that the commands print on standard error.
 * @param endHeading The reader stops here.
 */
export async function followPages(
  pages: readonly string[],
  env: NodeJS.ProcessEnv,
  notes: RegExp = /^$/,
  endHeading?: string,
): Promise<void> {
  const steps = pages.flatMap((page) => {
    const [text = ""] = endHeading === undefined ? [readPage(page)] : readPage(page).split(endHeading);
    const found = [...text.matchAll(/^```sh\n(.*?)^```\n(?:\n```text\n(.*?)^```)?/gms)];
    assert.ok(found.length > 0, `${page} has no commands`);
    return found.map(([, commands = "", expected = ""]) => ({ commands, expected }));
  });
  const script = steps.map(({ commands }) => `${withPrintedCommands(commands)}printf -- '${separator}'\n`).join("");
  const { stdout, stderr } = await promisify(execFile)("sh", ["-c", script], { cwd: env["HOME"], env });
  assert.match(stderr, notes);
  const outputs = stdout.split(separator);
  for (const [at, { commands, expected }] of steps.entries())
    assert.match(outputs[at] ?? "", toOutputPattern(expected), `${commands}printed:\n${outputs[at]}`);
}

/** Matches output that has these lines in this order, with any others between them. */
export function toOutputPattern(expected: string): RegExp {
  const lines = expected.split("\n").filter(Boolean);
  const patterns = lines.map((line) => `^${line.split("…").map(literally).join(".*")}$`);
  return new RegExp(patterns.join("[^]*"), "m");
}

function withPrintedCommands(commands: string): string {
  return commands.replace(
    /^attestry register .* --dry-run$/gm,
    (line) => `shown=$(${line}); printf '%s\\n' "$shown"; eval "$(printf '%s\\n' "$shown" | tail -n 1)"`,
  );
}

/** The data folder with which the tutorial's reader starts the notary in another terminal. */
export function tutorialData(home: string): string {
  const [, folder] = /^attestry up --data ~\/(\S+)$/m.exec(readPage("docs/start/tutorial.md")) ?? [];
  return join(home, folder ?? assert.fail("the tutorial starts no notary"));
}

function readPage(page: string): string {
  return readFileSync(join(root, page), "utf8");
}

function literally(text: string): string {
  return text.replace(/[\\^$.*+?()[\]{}|]/g, "\\$&");
}
