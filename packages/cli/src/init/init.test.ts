import assert from "node:assert/strict";
import { readdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { loadSettings } from "@attestry/platform/internal/settings-file";
import { settingsByName } from "@attestry/platform/internal/settings-schema";
import { formatSettings } from "@attestry/server/internal/set-up";
import { run, temporaryHome } from "../../test-kit/program.ts";
import type { Prompt } from "../terminal/prompts.ts";
import { completeAnswers, deriveSettings } from "./init-questions.ts";

test("init refuses a wrong answer with its cure, before it makes anything", async (t) => {
  const home = temporaryHome(t);
  const refusals: [string[], RegExp][] = [
    [["--time-zone", "PST"], /IANA name/],
    [["--registers", "land,dogs"], /no register "dogs"/],
    [["--public-url", "https://10.0.0.5"], /--public-url: /],
    [["--public-url", "a.example/notary"], /without a path/],
    [["--name", "A\nport: 1"], /one line/],
    [["--backup-to", "d/backups"], /in the data folder/],
    [["--passphrase-file", "d/passphrase"], /in the data folder/],
    [["--port", "http"], /--port: it is not a whole number/],
    [["--mail-server", "mail.example"], /--mail-to: it is not an address/],
    [["--mail-to", "a@b.example"], /requires --mail-server/],
    [["--mail-server", "m.example", "--mail-to", "a@b.example", "--mail-user", "a"], /--mail-password-file/],
    [["--tls-pfx", "lost.pfx"], /lost\.pfx/],
  ];
  for (const [args, message] of refusals) {
    const { code, stderr } = await run(["init", "--data", "d", "--yes", ...args], { home });
    assert.deepEqual([code, message.test(stderr), readdirSync(home)], [2, true, []], stderr);
  }
  assert.match((await run(["init", "--data", "d"], { home })).stderr, /no terminal.*--yes/);
});

test("init asks only what no option answers, and takes answers as people type them", async (t) => {
  const [data, asked] = [join(temporaryHome(t), "d"), [] as string[]];
  const typed = [
    "Records.Example.gov",
    "",
    "america/denver",
    "Land births",
    `"${data} b"`,
    "mail.example:465",
    "a@b.example",
  ];
  const ask: Prompt = async (question, usual) => typed[asked.push(question) - 1] || usual;
  const answers = await completeAnswers({ name: "Kent County" }, data, true, ask);
  assert.deepEqual(answers, {
    name: "Kent County",
    publicUrl: "https://records.example.gov",
    timeZone: "America/Denver",
    registers: "land, births",
    backupTo: `${data} b`,
    mailServer: "smtps://mail.example:465",
    mailTo: "a@b.example",
    mailFrom: "a@b.example",
    publicTimeStamps: true,
  });
  assert.deepEqual([asked.length, asked.includes("")], [10, false]);
  assert.equal(deriveSettings(answers, true)["trustProxy"], "127.0.0.1");
});

test("the written file gives back any text, and each of its examples can be turned on", (t) => {
  const folder = temporaryHome(t);
  const read = (text: string) => {
    writeFileSync(join(folder, "settings.yaml"), text);
    return loadSettings(folder);
  };
  for (const text of [
    "O'Brien: #1",
    "*a",
    "!file x",
    "“A”",
    "a:",
    "- b",
    "[c]",
    String.raw`\\a\b`,
    "Doña",
    '"',
    "no",
  ]) {
    const file = read(
      formatSettings({ values: { member: text, contract: [text] }, sectionValues: { "agency.name": text } }),
    );
    assert.deepEqual([file?.readAllValues(), file?.textAt("agency.name")], [{ member: text, contract: [text] }, text]);
  }
  const all = read(formatSettings({ values: {}, sectionValues: {} }).replace(/^#(?=( {2})*\w+:)/gm, ""));
  assert.deepEqual(all?.listNames().sort(), [...settingsByName.keys(), "agency", "notices"].sort());
});

test("only a person's answer or the option turns on public time stamps", async (t) => {
  const data = join(temporaryHome(t), "d");
  const answering =
    (answer: string): Prompt =>
    async (question, usual) =>
      (question.includes("only a hash leaves the agency") && answer) || usual;
  const choose = async (prompt?: Prompt, options = {}, earlier = {}) =>
    (await completeAnswers(options, data, true, prompt, earlier))["publicTimeStamps"];
  assert.equal(await choose(), undefined);
  assert.equal(await choose(undefined, { publicTimeStamps: true }), true);
  assert.equal(await choose(undefined, {}, { publicTimeStamps: true }), true);
  assert.equal(await choose(answering("")), true);
  assert.equal(await choose(answering("No")), undefined);
  assert.equal(await choose(answering("no"), {}, { publicTimeStamps: true }), undefined);
  assert.equal(await choose(answering(""), {}, { timeZone: "UTC" }), undefined);
  await assert.rejects(choose(answering("maybe")), /yes or no/);
});
