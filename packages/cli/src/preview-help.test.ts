/** The help and the guides label each preview as the table of features does. */
import assert from "node:assert/strict";
import { globSync, readFileSync } from "node:fs";
import { test } from "node:test";
import { features, formatPreviewLabel, listPreviews } from "@attestry/core/internal/features";
import { Command } from "commander";
import { addCommand, commands } from "./program.ts";

const docs = new URL("../../../docs/", import.meta.url);

const program = new Command("attestry");
for (const entry of commands) await addCommand(program, entry);

/** The help of a command such as "feed set", as one line. For an option, the text between its flags and the next option. */
function readHelp(place: string): string {
  const [path = "", option] = place.split(/ (?=--)/);
  let command = program;
  for (const name of path.split(" "))
    command = command.commands.find((child) => child.name() === name) ?? assert.fail(`There is no command ${path}.`);

  const help = command.helpInformation();
  const text = option === undefined ? help : help.split(/^ {2}(?=-)/m).find((part) => part.startsWith(`${option} `));
  return (text ?? assert.fail(`There is no option ${place}.`)).replace(/\s+/g, " ");
}

/** The text directly below a heading or a page's title, as one line without links and emphasis. */
function readSection(place: string): string {
  const [page = "", anchor] = place.split("#");
  const sections = readFileSync(new URL(page, docs), "utf8").split(/^#+ /m).slice(1);
  const anchorOf = (section: string): string =>
    section
      .replace(/\n.*/s, "")
      .toLowerCase()
      .replace(/[^\w -]/g, "")
      .replaceAll(" ", "-");

  const section = anchor === undefined ? sections[0] : sections.find((text) => anchorOf(text) === anchor);
  return (section ?? assert.fail(`There is no section ${place}.`)).replace(/\]\(.*?\)|[[*]/g, "").replace(/\s+/g, " ");
}

test("each preview has its label in its help and its guides", () => {
  for (const preview of listPreviews()) {
    const label = formatPreviewLabel(preview);
    assert.notEqual(preview.guides.length, 0, preview.name);
    for (const place of preview.help) assert.ok(readHelp(place).includes(label), `attestry ${place}: ${label}`);
    for (const place of preview.guides) assert.ok(readSection(place).includes(label), `docs/${place}: ${label}`);
  }
});

test("a preview's subcommands have its label, and stable commands and options have none", () => {
  assert.ok(readHelp("feed take").includes(formatPreviewLabel(features.feeds)));
  for (const place of ["verify", "register", "register show", "up --port"])
    assert.doesNotMatch(readHelp(place), /Preview:/, place);
});

test("the guides have no other preview label than those in the table", () => {
  const labeledPages = globSync("**/*.md", { cwd: docs }).flatMap((page) => {
    const labels = readFileSync(new URL(page, docs), "utf8").match(/\*\*\[Preview\]/g) ?? [];
    return labels.map(() => page.replaceAll("\\", "/"));
  });
  const listedPages = listPreviews().flatMap(({ guides }) => guides.map((place) => place.replace(/#.*/, "")));
  assert.deepEqual(labeledPages.toSorted(), listedPages.toSorted());
});

test("the page on what was tested lists exactly the features of the table", () => {
  const rows = Object.values(features).map(
    (feature) => `| ${feature.name} | ${feature.status} |${feature.status === "preview" ? ` ${feature.reason}` : ""} |`,
  );
  const table = /\|---\|---\|---\| (.*) $/.exec(readSection("reference/tested.md#stable-features-and-previews"))?.[1];
  assert.equal(table, rows.join(" "));
});
