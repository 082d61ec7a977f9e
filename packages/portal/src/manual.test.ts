import assert from "node:assert/strict";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { test } from "node:test";
import { temporaryFolder } from "../../server/test-kit/notary.ts";
import { updateManual } from "../manual.ts";
import { filesPath, findElements, type ManualPage, pageHref } from "./pages/manual/manual-content.ts";
import { searchManual } from "./pages/manual/search-manual.ts";

test("a changed document appears in the manual and its search; markup and scripts in it stay text", async (t) => {
  const [root, portal] = [temporaryFolder(t), temporaryFolder(t)];
  mkdirSync(join(root, "docs"));
  const built = async (text: string): Promise<ManualPage[]> => {
    writeFileSync(join(root, "docs", "fees.md"), text);
    await updateManual(root, portal);
    return JSON.parse(readFileSync(join(portal, filesPath, "pages.json"), "utf8"));
  };
  assert.deepEqual(await built("# Fees\n\n<b>[Pay](javascript:pay) & [see](../secret.txt)<!-- hidden -->"), [
    {
      name: "fees",
      file: "docs/fees.md",
      title: "Fees",
      blocks: [
        [
          "p",
          {},
          "<b>",
          ["span", { title: "javascript:pay" }, "Pay"],
          " & ",
          ["span", { title: "../secret.txt" }, "see"],
        ],
      ],
    },
  ]);
  const pages = await built("# Fees\n\n## Deeds & `liens`\n\n| what | fee |\n|---|---|\n| a mortgage | 30 |");
  assert.deepEqual(searchManual(pages, "fee mortg"), [
    { href: "/manual/fees#deeds--liens", title: "Fees › Deeds & liens", excerpt: "what fee a mortgage 30" },
  ]);
  for (const query of ["What do I pay for mortgages?", "morgage"])
    assert.equal(searchManual(pages, query).length, 1, query);
  assert.deepEqual(searchManual(pages, "what is a parcel"), []);
});

test("the upgrade notes hide neither the first page nor the guide, in addresses or in the search", async (t) => {
  const [root, portal] = [temporaryFolder(t), temporaryFolder(t)];
  for (const [file, text] of Object.entries({
    "docs/README.md": "# Contents",
    "docs/operate/upgrade.md": "# Guide\n\nMigrate the shared database as its owner. [Notes](../upgrade/README.md)",
    "docs/upgrade/README.md": "# Notes\n\n[0.6](0.6.md#steps)",
    "docs/upgrade/0.6.md": "# Steps\n\nMigrate the database.",
  })) {
    mkdirSync(dirname(join(root, file)), { recursive: true });
    writeFileSync(join(root, file), text);
  }
  await updateManual(root, portal);
  const pages: ManualPage[] = JSON.parse(readFileSync(join(portal, filesPath, "pages.json"), "utf8"));
  assert.deepEqual(
    pages.map(({ name }) => name),
    ["", "upgrade", "upgrade-notes/0.6", "upgrade-notes"],
  );
  assert.deepEqual(
    pages.flatMap(({ blocks }) => findElements(blocks, "a")).map(([, { href }]) => href),
    ["/manual/upgrade-notes", "/manual/upgrade-notes/0.6#steps"],
  );
  assert.deepEqual(
    searchManual(pages, "migrate").map(({ href }) => href),
    ["/manual/upgrade", "/manual/upgrade-notes/0.6"],
  );
});

test("the search puts a guide before its reference page, and that page before the lists of names", () => {
  const pages = ["reference/library-reference", "reference/recovery", "operate/restore"].map(
    (path): ManualPage => ({ name: path, file: `docs/${path}.md`, title: "Title", blocks: [["p", {}, "A snapshot."]] }),
  );
  assert.deepEqual(
    searchManual(pages, "snapshot").map(({ href }) => href),
    ["/manual/operate/restore", "/manual/reference/recovery", "/manual/reference/library-reference"],
  );
});

test("the manual's search understands phrases, irregular forms, synonyms and typing errors", () => {
  const page = (name: string, heading: string, text: string, folder = "operate"): ManualPage => ({
    name,
    file: `docs/${folder}/page.md`,
    title: heading,
    blocks: [["p", {}, text]],
  });
  const pages: ManualPage[] = [
    page("log", "The log", "The log only grows. Sign a statement, and it is in the log."),
    page("sign-in", "Sign in", "Use your passkey."),
    page("staff", "When an employee leaves", "Their roles end."),
    page("tls", "Renew the certificate", "Replace it on the server."),
    page("format/tls", "Renew the certificate", "Replace it.", "format"),
    page("commands", "Renew the certificate", "Replace it.", "reference"),
    page("doctor", "Ask the doctor", "It suggests a cure."),
    {
      name: "operate",
      file: "docs/operate/operate.md",
      title: "Operate",
      blocks: [["a", { href: "/manual/doctor" }, "Diagnose"]],
    },
  ];
  const found = (query: string): string[] => searchManual(pages, query).map(({ href }) => href);
  for (const [query, name] of [
    ["How do I log in?", "sign-in"],
    ["what is the log", "log"],
    ["someone left", "staff"],
    ["a coworker quit", "staff"],
    ["certficate", "tls"],
    ["rnew", "tls"],
    ["Commands", "commands"],
    ["docotr", "doctor"],
    ["pasword", "sign-in"],
  ] as const)
    assert.equal(found(query)[0], pageHref(name), query);
  assert.ok(found("diagnose").includes("/manual/doctor"), "a link's label counts for its target");
  for (const query of ["", "how do I", "?!", "constructor"]) assert.deepEqual(found(query), [], query);
});
