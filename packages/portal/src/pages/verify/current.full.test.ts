/**
 * Tests in a real Chromium how the portal shows whether a file, a paper extract or a folder is current and complete.
 */

import assert from "node:assert/strict";
import { globSync, mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { encodeHex, sha256, withStatusProof } from "@attestry/core";
import { createRegisterClient, createVaultClient } from "@attestry/core/client";
import type { Page } from "playwright-core";
import { run } from "../../../../cli/test-kit/program.ts";
import { testZip } from "../../../../core/test-kit/containers.ts";
import { noScanner, scan } from "../../../../notary/test-kit/scan.ts";
import type { TestServer } from "../../../../server/test-kit/notary.ts";
import { temporaryFolder } from "../../../../server/test-kit/notary.ts";
import { openPage, screenshot, startPortal } from "../../../test-kit/browser.ts";
import { dropPaths } from "../../../test-kit/drag.ts";
import { register, testFile } from "../../../test-kit/records.ts";

test("the verdict and an extract's page show the time at which the log proves the record current", async (t) => {
  const server = await startPortal(t);
  const page = await openPage(t, server.url);
  if (page === undefined) return;
  const { index, file, proof } = await register(server);
  const refreshed = withStatusProof(proof.buffer, await server.notary.statusProof(index, 10));
  const { statement } = await server.notary.entry(server.notary.status.head.size - 1);
  await page.locator(".verify > .file-drop input").setInputFiles([file, testFile(proof.name, refreshed)] as never);
  const shown = page.locator(".verdict p", { hasText: "Current as of" }).locator("time");
  assert.equal(await shown.getAttribute("datetime"), new Date((statement.issuedAt ?? 0) * 1000).toISOString());
  await screenshot(page, "verify-current");

  const home = temporaryFolder(t);
  writeFileSync(join(home, "titles.csv"), "number,holder,share\nKT4711,Ana Moreau,1\n");
  await run(["register", "import", "land", "titles.csv", "--server", server.url, "--data", server.data], { home });
  await page.goto(`${server.url}/registers/land/extracts/KT4711?version=1`);
  await page.getByText(/^Current as of .* this device has checked the proof\.$/).waitFor();
  await page.getByText("this page cannot confirm any name on the document").waitFor();

  await t.test(
    "a stranger's phone shows the facts in the QR code, and sends no name",
    { skip: noScanner },
    async () => {
      const registrar = createRegisterClient({ url: server.url, token: server.token });
      const fields = { name: "Nguyễn Thị Hồng", "date-of-birth": "2020-03-04", mother: "<b>Mara</b> Diaz" };
      await registrar.importRecords("births", { records: [{ number: "B1", holders: [], fields }] });
      const address = scan((await registrar.extract("births", "B1")).pdf);
      const [link = "", fragment = ""] = address.split("#");
      const sent: string[] = [];
      page.on("request", (request) => sent.push(JSON.stringify([request.headers(), request.postData()])));
      await page.setViewportSize({ width: 390, height: 800 });
      await page.goto(address);
      const facts = page.getByRole("region", { name: "Compare with your document" });
      await page.getByRole("heading", { name: "This certificate is still current" }).waitFor();
      assert.deepEqual(await facts.locator("dd").allTextContents(), [
        "Registered",
        fields.name,
        "March 4, 2020",
        fields.mother,
      ]);
      assert.ok(sent.length > 0 && !sent.join().includes(fragment.slice(-40)));
      await screenshot(page, "extract-paper-phone");

      await page.goto(`${link}#${fragment.slice(0, -4)}`);
      await page.getByRole("heading", { name: "Do not rely on this document" }).waitFor();
      assert.deepEqual([await facts.count(), await page.getByText("still current").count()], [0, 0]);
      await screenshot(page, "extract-forged-phone");
    },
  );

  await page.goto(server.url);
  await t.test("in a dropped folder or archive, both a removed file and an added one are reported", () =>
    compareFolder(page, server, home),
  );
  await t.test("a stored, revoked paper is an exhibit only if the folder's manifest lists it", () =>
    dropStoredPapers(page, server, home),
  );
});

async function dropStoredPapers(page: Page, server: TestServer, home: string): Promise<void> {
  const at = (name: string): string => join(home, "bundle", name);
  async function attestry(...args: string[]): Promise<void> {
    const { code, stderr } = await run([...args, "--server", server.url, "--data", server.data], { home });
    assert.equal(code, 0, stderr);
  }
  const permit = Buffer.from("A permit");
  mkdirSync(at("package"), { recursive: true });
  writeFileSync(at("package/a-listed.txt"), permit);
  writeFileSync(at("loose.txt"), permit);
  await attestry("notarize", at("package"), "--manifest");
  await attestry("revoke", at("package/a-listed.txt.proof"), "--reason", "a mistake");
  const vault = createVaultClient({
    url: server.url,
    token: readFileSync(join(server.data, "admin.token"), "utf8").trim(),
  });
  const id = await vault.beginUpload({ size: permit.length, recordClass: "general" });
  await vault.append(id, 0, permit);
  await vault.labelUpload(id, { file: { name: "permit.txt" } });
  const { entryIndex } = await vault.storeUpload(id, { sha256: encodeHex(sha256(permit)) });
  for (const name of ["package/a-listed.txt", "loose.txt"])
    writeFileSync(at(`${name}.proof`), await server.notary.proofFile(entryIndex));

  await page.goto(server.url);
  await dropPaths(page.locator(".verify > .file-drop"), [at("")]);
  const rowOf = (name: string): Promise<string> => page.getByRole("listitem").filter({ hasText: name }).innerText();
  assert.match(await rowOf("a-listed.txt"), /Stored, not certified/);
  assert.match(await rowOf("loose.txt"), /revoked/i);
  const iconOf = (name: string) => page.getByRole("listitem").filter({ hasText: name }).locator("svg").innerHTML();
  assert.notEqual(await iconOf("a-listed.txt"), await iconOf("loose.txt"), "a sound stored file has no warning sign");
  await screenshot(page, "verify-stored-in-package");
}

async function compareFolder(page: Page, server: TestServer, home: string): Promise<void> {
  const at = (name: string): string => join(home, name);
  mkdirSync(at("case/photos"), { recursive: true });
  for (const name of ["case/deed.txt", "case/photos/4.jpg"]) writeFileSync(at(name), name);
  const notarized = await run(["notarize", "case", "--manifest", "--server", server.url, "--data", server.data], {
    home,
  });
  assert.equal(notarized.code, 0, notarized.stderr);
  const drop = async (name: string, heading: string): Promise<string[]> => {
    await dropPaths(page.locator(".verify > .file-drop"), [at(name)]);
    await page.getByRole("heading", { name: heading }).waitFor();
    await screenshot(page, `verify-${name}`);
    const differences = await page.locator(".contents__difference").allTextContents();
    await page.getByRole("button", { name: "Start over" }).click();
    return differences;
  };
  const remove = (name: string): void => {
    for (const one of [name, `${name}.proof`]) rmSync(at(one));
  };
  const differs = "The folder differs from its signed list";
  assert.deepEqual(await drop("case", "Documents verified: 3 of 3"), []);

  remove("case/photos/4.jpg");
  const files = globSync("case/*.*", { cwd: home }).map((name) => [name, readFileSync(at(name))] as const);
  writeFileSync(at("case.zip"), testZip([...files, ["case/note.txt", "added"], ["case/~$a.pdf", "added"]]));
  assert.deepEqual(await drop("case.zip", differs), ["Missing: photos/4.jpg", "Added: note.txt", "Added: ~$a.pdf"]);
  remove("case/deed.txt");
  mkdirSync(at("case/.git"));
  const hidden = ["x.proof.1", "~$a.pdf", ".git/a.pdf"];
  for (const name of hidden) writeFileSync(at(`case/${name}`), name);
  assert.deepEqual(await drop("case", differs), [
    "Missing: deed.txt",
    "Missing: photos/4.jpg",
    ...hidden.map((name) => `Added: ${name}`),
  ]);
}
