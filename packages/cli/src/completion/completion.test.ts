import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { existsSync, writeFileSync } from "node:fs";
import { delimiter, join } from "node:path";
import { test } from "node:test";
import { Command } from "commander";
import { environment, run, temporaryHome } from "../../test-kit/program.ts";
import { addCommand, commands } from "../program.ts";
import { suggestWords } from "./suggest-words.ts";

const program = new Command("attestry").helpCommand(false);
for (const entry of commands) await addCommand(program, entry);

function suggest(line: string) {
  const words = line.split(" ");
  return suggestWords(program, words.slice(0, -1), words.at(-1) ?? "");
}

test("each command and each option that the help lists is suggested", () => {
  let count = 0;
  function visit(command: Command, line: string) {
    const help = command.createHelp();
    for (const { long = "" } of help.visibleOptions(command))
      assert.ok(suggest(`${line}--`).includes(long), line + long);
    for (const subcommand of help.visibleCommands(command)) {
      assert.ok(suggest(line).includes(subcommand.name()), line + subcommand.name());
      count += 1;
      visit(subcommand, `${line}${subcommand.name()} `);
    }
  }
  visit(program, "");
  assert.ok(count > 150);
});

for (const [line, expected] of Object.entries({
  "key replace l": ["log"],
  "notarise --supers": ["--supersedes"],
  "verify deed.pdf --offline --in-f": ["--in-force"],
  "completion p": ["powershell"],
  "completion bash ": [],
  "completion bash --sug": [],
  "verify ": [],
  "verify -- --off": [],
  "witness --data ": [],
  "witness --data add ad": ["add"],
  "frob ver": [],
}))
  test(`"attestry ${line}" is completed with ${expected.join() || "file names"}`, () => {
    assert.deepEqual(suggest(line), expected);
  });

const hasBash = spawnSync("bash", ["-c", "true"]).status === 0;

test("bash completes a subcommand, and runs nothing that was typed", { skip: !hasBash && "needs bash" }, async (t) => {
  const home = temporaryHome(t);
  writeFileSync(join(home, "script"), (await run(["completion", "bash"], { home })).stdout);
  const typed = `COMP_WORDS=(attestry witness --data '$(touch ran)' ad later); COMP_CWORD=4`;
  const PATH = join(import.meta.dirname, "../../bin") + delimiter + process.env["PATH"];
  const { stdout } = spawnSync("bash", ["-c", `. ./script; ${typed}; _attestry; echo "\${COMPREPLY[@]}"`], {
    cwd: home,
    env: environment({ home, env: { PATH } }),
    encoding: "utf8",
  });
  assert.equal(stdout, "add\n");
  assert.equal(existsSync(join(home, "ran")), false);
});
