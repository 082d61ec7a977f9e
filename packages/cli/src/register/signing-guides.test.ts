import assert from "node:assert/strict";
import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";

const root = join(import.meta.dirname, "../../../..");
const signingCommand =
  /^ *attestry (register (apply|approve|identify|object|withdraw|order|(refuse|rules) .*--key)|ledger approve-rules) .*/gm;

test("the manual and the commands' examples sign only after a dry run", () => {
  const unread = globSync(["README.md", "docs/**/*.md", "examples/README.md"], { cwd: root }).flatMap((page) => {
    const text = readFileSync(join(root, page), "utf8").replace(/^ *```text\n.*?^ *```/gms, "");
    const commands = text.replaceAll("\\\n", "").match(signingCommand) ?? [];
    return commands.filter((command) => !command.includes("--dry-run")).map((command) => `${page}: ${command}`);
  });
  assert.deepEqual(unread, []);
});
