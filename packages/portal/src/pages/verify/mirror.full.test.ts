/** A mirror's verify page in a real Chromium: served from a subpath of a plain web server, with the notary stopped. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { createNotaryClient } from "@attestry/core/client";
import { serveFolder } from "../../../../cli/test-kit/mirror.ts";
import { runJson } from "../../../../cli/test-kit/program.ts";
import { createIssuer, temporaryFolder } from "../../../../server/test-kit/notary.ts";
import { openPage, screenshot, startPortal } from "../../../test-kit/browser.ts";
import { register, relationTo } from "../../../test-kit/records.ts";

test("a mirror's page gives verdicts, says how old the mirror is, and needs only the mirror's own files", async (t) => {
  const server = await startPortal(t);
  const [good, revoked] = [await register(server), await register(server)];
  await register(server, { claims: { relation: relationTo(revoked, "revokes", "issued in error") } });
  const issuer = createIssuer();
  const { id } = await server.notary.issuers.addKey(issuer.signer.publicKey);
  const stolen = await register(server, { issuer });
  await createNotaryClient({ url: server.url, token: server.token }).revokeIssuer(
    id,
    "theft",
    new Date(Date.now() - 60_000),
  );
  const home = temporaryFolder(t);
  const [{ asOf }] = (await runJson(["mirror", server.url, "--to", "."], { home })).values;
  await server.close();
  const missing: string[] = [];
  const url = await serveFolder(t, home, (path) => missing.push(path));
  const page = await openPage(t, url);
  if (page === undefined) return;
  const age = page.locator("p", { hasText: "This is a mirror" }).locator("time");
  assert.equal(Date.parse((await age.getAttribute("datetime")) ?? ""), Date.parse(asOf));
  await screenshot(page, "mirror-front");

  await page.locator(".verify > .file-drop input").setInputFiles([revoked.file, revoked.proof]);
  await page.locator(".verdict-with-notes", { hasText: "issued in error" }).waitFor();
  assert.equal(Date.parse((await age.getAttribute("datetime")) ?? ""), Date.parse(asOf));
  await screenshot(page, "mirror-revoked");
  const links = await page.locator("a[href]").evaluateAll((all) => all.map((one) => (one as HTMLAnchorElement).href));
  assert.deepEqual(
    links.filter((link) => !link.startsWith(url) && !link.startsWith("blob:")),
    [],
  );

  await page.getByRole("button", { name: "Start over" }).click();
  await page.locator(".verify > .file-drop input").setInputFiles(good.file);
  await page.locator(".verdict", { hasText: "Current as of" }).waitFor();

  await page.getByRole("button", { name: "Start over" }).click();
  await page.locator(".verify > .file-drop input").setInputFiles([stolen.file, stolen.proof]);
  const verdict = await page.locator(".verdict-with-notes", { hasText: "Signer no longer accepted" }).innerText();
  assert.doesNotMatch(verdict, /may lack some registrations/);
  assert.deepEqual(missing, []);
});
