/** Checks the variants of the camera example that no test can run, since they need hardware, Azure or a network. */
import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { Command } from "commander";
import { temporaryFolder } from "../../files/test-kit/folder.ts";
import { copyCameraExample, readCameraBlocks } from "../test-kit/camera-example.ts";
import { commands } from "./program.ts";
import { readRecorderSettings } from "./recording/recorder-settings.ts";

/** The commands to which the example passes each list of options. */
const commandsByList: Readonly<Record<string, readonly string[]>> = {
  keyOptions: ["devices enroll", "record"],
  attestOptions: ["record", "doctor"],
  ledgerOptions: ["up"],
  databaseOptions: ["up"],
};

test("each line of the page replaces one of the example, and the commands take its options", async (t) => {
  const lines = readCameraBlocks("js");
  for (const block of lines) copyCameraExample(t, block);
  const lists = [...lines.join("").matchAll(/^const (\w+Options) = (.+);$/gm)];
  assert.deepEqual(new Set(lists.map(([, name]) => name)), new Set(Object.keys(commandsByList)));
  for (const [line, list = "", options = ""] of lists)
    for (const [name, subcommand] of commandsByList[list]!.map((words) => words.split(" "))) {
      const parent = new Command(name);
      (await commands.find((one) => one.name === name)!.load()).configure(parent);
      const command = parent.commands.find((one) => one.name() === subcommand) ?? parent;
      assert.deepEqual(command.parseOptions(JSON.parse(options)), { operands: [], unknown: [] }, line);
    }
});

test("the recorder reads the page's settings for an enclave", (t) => {
  const folder = temporaryFolder(t);
  writeFileSync(join(folder, "recorder.json"), readCameraBlocks("json", "SGX").join(""));
  const { outFolder, sources } = readRecorderSettings(join(folder, "recorder.json"));
  assert.equal(outFolder, join(folder, "recordings"));
  assert.equal(sources[0]?.source, join(folder, "sources"));
});
