// The page that comes in a package, opened from disk without a network; and a link that is handed over.
import assert from "node:assert/strict";
import { appendFileSync, cpSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { encodeBase64Url, encodeHex, encodeUtf8, keyThumbprint, sha256 } from "@attestry/core";
import { draftTrustFile, formatTrustFile, trustSourcesFromStatus } from "@attestry/core/internal/trust-draft";
import { manifestContentType } from "@attestry/core/manifest";
import { run } from "../../../../cli/test-kit/program.ts";
import { startDiscloser, wishFor } from "../../../../evidence/test-kit/disclosure.ts";
import { describeStatus } from "../../../../notary/src/notary/routes/status-routes.ts";
import { startTestServer, temporaryFolder } from "../../../../server/test-kit/notary.ts";
import { builtPortal, look, openBrowser, openPage } from "../../../test-kit/browser.ts";
import { checkFolder, disclose, openFromDisk, unzip } from "../../../test-kit/disclosure.ts";
import { openPhone } from "../../../test-kit/passkeys.ts";
import { sessionOf } from "../../../test-kit/staff.ts";

test("a package for a court", async (t) => {
  if ((await openBrowser(t)) === undefined) return;
  const server = await startDiscloser(t, { portal: await builtPortal() });
  const { id } = await server.store(encodeUtf8("the statement"), { subject: "statement", type: "text/plain" });
  async function exported(): Promise<string> {
    const { key, exhibits, purpose } = wishFor([id]);
    const made = await server.sender.export({ key, exhibits, purpose });
    return unzip(t, await (await server.ask("GET", `/v1/packages/${made.id}`)).bytes());
  }
  const [original, exhibit] = [await exported(), "exhibit-001/001-statement.txt"];
  const page = await openFromDisk(t, original);
  function copy(edit: (at: (path: string) => string) => unknown): string {
    const folder = join(temporaryFolder(t), "package");
    cpSync(original, folder, { recursive: true });
    edit((path) => join(folder, path));
    return folder;
  }
  const verify = (folder: string) =>
    run(["verify", folder, "--manifest", "--offline", "--trust", join(original, "trust.json")], {
      home: temporaryFolder(t),
    });

  await t.test("the page and the command name what is missing, added or changed", async () => {
    const littered = copy((at) => writeFileSync(at("desktop.ini"), "[.ShellClassInfo]"));
    assert.deepEqual([await checkFolder(page, join(littered, "..")), (await verify(littered)).code], [["whole"], 0]);
    await page.getByText("but not a forgery of the whole package").waitFor();
    const folder = copy((at) => {
      for (const path of [exhibit, `${exhibit}.proof`]) rmSync(at(path));
      writeFileSync(at("exhibit-001/planted.txt"), "planted");
      appendFileSync(at("index.html"), "!");
    });
    const named = [`Missing: ${exhibit}`, "Added: exhibit-001/planted.txt", "Changed: index.html"];
    assert.deepEqual(await checkFolder(page, folder), ["differs", ...named]);
    await look(page, "package-differs");
    const { code, stdout } = await verify(folder);
    assert.equal(code, 1);
    for (const line of named) assert.match(stdout, new RegExp(line.replace(": ", ".*"), "i"));

    const proofs = copy((at) => {
      cpSync(at("index.html.proof"), at("stray.proof"));
      cpSync(at("index.html.proof"), at(`${exhibit}.proof`));
      rmSync(at("declaration.html.proof"));
    });
    const ofProofs = ["Missing: declaration.html.proof", "Added: stray.proof", `Changed: ${exhibit}.proof`];
    assert.deepEqual(await checkFolder(page, proofs), ["differs", ...ofProofs]);
    assert.deepEqual(
      await checkFolder(
        page,
        copy((at) => rmSync(at("trust.json"))),
      ),
      ["differs", "Missing: trust.json"],
    );
    assert.deepEqual(
      await checkFolder(
        page,
        copy((at) => writeFileSync(at("trust.json"), "{")),
      ),
      ["failed"],
    );
    assert.equal((await checkFolder(page, join(original, "exhibit-001")))[0], "none");
  });

  await t.test("a list that another signer has registered, or another notary's keys, prove nothing", async () => {
    const folder = copy((at) => rmSync(at("declaration.html")));
    const path = join(folder, "attestry-manifest.txt");
    const list = encodeUtf8(readFileSync(path, "utf8").replace(/.*declaration.html\n/, ""));
    writeFileSync(path, list);
    const { entries } = await server.batch([
      await server.issuer.statement({ digest: sha256(list), contentType: manifestContentType }),
    ]);
    writeFileSync(`${path}.proof`, await server.notary.proofFile(entries[0]?.get("index") as number));
    assert.deepEqual(await checkFolder(page, folder), ["unproven"]);

    const other = join(temporaryFolder(t), "trust.json");
    const status = describeStatus((await startTestServer(t)).notary);
    const text = formatTrustFile(await draftTrustFile(status, trustSourcesFromStatus(status)));
    writeFileSync(other, text);
    assert.deepEqual(await checkFolder(page, original, other), ["unproven"]);
    await page.getByText(encodeHex(sha256(encodeUtf8(text)))).waitFor();
  });

  await t.test("a link that is handed over opens with a new passkey, also on a phone", async (t) => {
    const custodian = await openPage(t, `${server.url}/vault/${id}`, await sessionOf(server, "R. Diaz", "custodian"));
    assert.ok(custodian);
    await disclose(custodian, { "Recipient’s name": "D. Counsel", "Days until": "0" });
    await custodian.getByText("Enter a number from 1 to 365.").waitFor();
    await custodian.getByText("This system sends no email").waitFor();
    await look(custodian, "disclose-form");
    await custodian.getByLabel("Days until").fill("7");
    await custodian.getByLabel("What it is for").fill("Discovery");
    await custodian.keyboard.press("Enter");
    const phone = await openPhone(t, await custodian.locator(".hand-over__link").innerText());
    await phone.getByRole("button", { name: "Create a passkey" }).click();
    const save = phone.getByRole("button", { name: "Save 001-statement.txt" });
    const [saved] = await Promise.all([phone.waitForEvent("download"), save.click()]);
    assert.equal(readFileSync(await saved.path(), "utf8"), "the statement");
    await look(phone, "receive-phone");
    await phone.context().clearCookies();
    await phone.reload();
    await phone.getByRole("button", { name: "Use my passkey" }).click();
    await save.waitFor();
  });

  await t.test("the papers and the page warn of a signer who is no longer accepted", async () => {
    const signer = encodeBase64Url(keyThumbprint(server.issuer.signer.publicKey));
    const body = { reason: "the camera was lost", since: new Date(Date.now() - 3600_000).toISOString() };
    const revoked = await server.ask("POST", `/v1/issuers/${signer}/revoke`, { body });
    assert.equal(revoked.status, 200, await revoked.text());
    const folder = await exported();
    assert.deepEqual(await checkFolder(page, folder), ["noted"]);
    await page.getByText("does not accept its signer").waitFor();
    for (const name of ["index.html", "declaration.html"])
      assert.match(readFileSync(join(folder, name), "utf8"), /no longer accepts its signer/);
  });
});
