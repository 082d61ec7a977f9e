import assert from "node:assert/strict";
import { test } from "node:test";
import { Command } from "commander";
import { runEach, temporaryHome } from "../test-kit/program.ts";
import { commonOptions } from "./common-options.ts";
import { addNotesHelp } from "./help.ts";
import { addCommand, commands } from "./program.ts";

const listOptions = (help: string): string[] => help.match(/(?<=^ {2}(?:-\w, )?)--[a-z-]+/gm) ?? [];

/** Each command and subcommand, with the words that follow `attestry`. */
function listCommands(parent: Command, path: readonly string[] = []): [name: string, command: Command][] {
  return parent.commands.flatMap((command) => {
    const words = [...path, command.name()];
    return [[words.join(" "), command], ...listCommands(command, words)];
  });
}

test("the main help fits on one screen, and points to the full list", async (t) => {
  const [short, ...same] = await runEach([["--help"], [], ["help"], ["-h"]], { home: temporaryHome(t) });
  const help = short?.stdout ?? "";

  assert.deepEqual(same, [short, short, short]);
  assert.ok(help.trim().split(/\s+/).length <= 250);
  assert.ok(help.trimEnd().split("\n").length <= 30);
  assert.doesNotMatch(help, /^.{81}/m);
  assert.equal(
    help.match(/(?<=^ {2})\w+(?= {2})/gm)?.join(" "),
    "demo init up notarize seal verify revoke record register doctor backup network mirror guard",
  );
  assert.match(help, /Run "attestry --help --all" for all \d+ commands.*\n$/);
});

test("a command's short help has its common options and their examples, and --all has the rest", async (t) => {
  const [short, viaHelp, viaLetter, full, fullViaHelp] = await runEach(
    [
      ["notarize", "--help"],
      ["help", "notarize"],
      ["notarize", "-h"],
      ["notarize", "--help", "--all"],
      ["help", "notarize", "--all"],
    ],
    { home: temporaryHome(t) },
  );
  const [shortHelp, fullHelp] = [short?.stdout ?? "", full?.stdout ?? ""];

  assert.deepEqual([viaHelp, viaLetter, fullViaHelp], [short, short, full]);
  for (const rare of [/^ {2}--list /m, /^ {2}attestry notarize .*--list /m, /^Notes:/m]) {
    assert.doesNotMatch(shortHelp, rare);
    assert.match(fullHelp, rare);
  }
  assert.match(shortHelp, /\nRun "attestry notarize --help --all" for all options and notes\.\n$/);
  assert.doesNotMatch(fullHelp, /--help --all/);
});

test("the short help of each main command has at most 250 words", async (t) => {
  const names = ["init", "up", "notarize", "verify", "record", "register"];
  const helps = await runEach(
    names.map((name) => [name, "--help"]),
    { home: temporaryHome(t) },
  );

  for (const [at, { code, stdout }] of helps.entries()) {
    const wordCount = stdout.trim().split(/\s+/).length;
    assert.equal(code, 0, `${names[at]} failed`);
    assert.ok(wordCount <= 250, `${names[at]} has ${wordCount} words`);
  }
});

test("--all has the subcommands and the preview labels that the short help condenses", async (t) => {
  const [register, fullRegister, up, fullUp] = await runEach(
    ["register", "up"].flatMap((name) => [
      [name, "--help"],
      [name, "--help", "--all"],
    ]),
    { home: temporaryHome(t) },
  );

  assert.doesNotMatch(register?.stdout ?? "", /^ {2}day-book /m);
  assert.match(register?.stdout ?? "", /^ {2}show .*--help --all" for all \d+ commands and notes\.\n$/ms);
  assert.match(fullRegister?.stdout ?? "", /^ {2}day-book /m);
  assert.match(up?.stdout ?? "", /ATTESTRY_DATABASE\)\s+\(includes\s+previews\)/);
  assert.match(fullUp?.stdout ?? "", /ATTESTRY_DATABASE\)\s+Preview: /);
});

test("a command that has its own --all option has both lengths of help", async (t) => {
  const [short, full] = await runEach(
    [
      ["register", "erase", "--help"],
      ["register", "erase", "--help", "--all"],
    ],
    { home: temporaryHome(t) },
  );

  assert.ok(listOptions(short?.stdout ?? "").includes("--all"));
  assert.match(short?.stdout ?? "", /--help --all" for all options and notes\.\n$/);
  assert.match(full?.stdout ?? "", /^Notes:/m);
});

test("a mistyped option gets a suggestion, even if the short help leaves that option out", async (t) => {
  const [mistyped] = await runEach([["up", "--anchor-evry", "5"]], { home: temporaryHome(t) });
  assert.match(mistyped?.stderr ?? "", /Did you mean --anchor-every\?/);
});

test("each command with more than twelve options has a short help with its required options and an example", async (t) => {
  const program = new Command("attestry");
  for (const entry of commands) await addCommand(program, entry);
  const longCommands = listCommands(program).filter(
    ([, { options }]) => options.filter(({ hidden }) => !hidden).length > 12,
  );
  assert.deepEqual(longCommands.map(([name]) => name).toSorted(), Object.keys(commonOptions).toSorted());

  const helps = await runEach(
    longCommands.map(([name]) => [...name.split(" "), "--help"]),
    { home: temporaryHome(t) },
  );
  for (const [at, [name, command]] of longCommands.entries()) {
    const help = helps[at]?.stdout ?? "";
    const shown = listOptions(help);
    assert.deepEqual(shown.toSorted(), `${commonOptions[name]} --help`.split(" ").toSorted(), name);
    assert.match(help, /\nExamples:\n {2}\S/, name);
    for (const { long = "", mandatory } of command.options) assert.ok(!mandatory || shown.includes(long), long);
  }
});

test("addNotesHelp prints each note whole and within 80 columns", () => {
  const notes = ["A short note.", `${"It is a long note. ".repeat(20)}It ends here.`];
  let help = "";
  const command = new Command("example").configureOutput({
    writeOut: (text: string): void => {
      help += text;
    },
    getOutHelpWidth: (): number => 80,
  });
  addNotesHelp(command, notes);
  command.outputHelp();

  const [, list = ""] = help.split("\nNotes:\n");
  const printedNotes = list.split(/^ {2}\* /m).slice(1);
  assert.deepEqual(
    printedNotes.map((note) => note.replace(/\s+/g, " ").trim()),
    notes,
  );
  assert.doesNotMatch(list, /^.{81}/m);
});
