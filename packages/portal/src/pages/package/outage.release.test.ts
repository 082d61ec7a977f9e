// A package and a disclosure that are made while the only partner is silent.
import assert from "node:assert/strict";
import { appendFileSync, cpSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { pathToFileURL } from "node:url";
import { encodeUtf8 } from "@attestry/core";
import { run } from "../../../../cli/test-kit/program.ts";
import { startDiscloser, wishFor } from "../../../../evidence/test-kit/disclosure.ts";
import { waitUntil } from "../../../../platform/test-kit/postgres/until.ts";
import { temporaryFolder } from "../../../../server/test-kit/notary.ts";
import { pairOffices, startOffice } from "../../../../server/test-kit/pairing.ts";
import { builtPortal, look, openBrowser, openPage } from "../../../test-kit/browser.ts";
import { checkFolder, unzip } from "../../../test-kit/disclosure.ts";

test("a package from a partner's outage names what is missing, and verifies once the partner is back", async (t) => {
  if ((await openBrowser(t)) === undefined) return;
  const [partner, office] = [await startOffice(t, "Birch County"), await startOffice(t, "Alder County")];
  await pairOffices(partner, office, false);
  await office.close();
  const port = Number(new URL(office.url).port);
  const options = {
    data: office.data,
    port,
    portal: await builtPortal(),
    alertNetworks: ["127.0.0.1"],
    witnessWait: 1,
  };
  const server = await startDiscloser(t, options);
  const { id } = await server.store(encodeUtf8("the statement"), { subject: "statement", type: "text/plain" });
  await waitUntil(() => server.notary.status.witnesses[0]?.lastSize === server.notary.status.head.size);
  const request = { exhibits: [id], purpose: "Discovery" };
  assert.equal((await server.sender.export({ ...request, key: "before the outage" })).unconfirmedBy, undefined);

  await partner.close();
  const late = await server.store(encodeUtf8("the photo"), { subject: "photo", type: "text/plain" });
  const made = await server.sender.export({ ...request, exhibits: [id, late.id], key: "in the outage" });
  assert.deepEqual(made.unconfirmedBy, ["Birch County"]);
  assert.deepEqual((await server.sender.disclose(wishFor([id]))).unconfirmedBy, ["Birch County"]);
  const folder = unzip(t, await (await server.ask("GET", `/v1/packages/${made.id}`)).bytes());
  assert.match(readFileSync(join(folder, "index.html"), "utf8"), /confirmation of Birch County was still missing/);
  const home = temporaryFolder(t);
  const verify = (...args: string[]) =>
    run(["verify", folder, "--manifest", "--trust", join(folder, "trust.json"), ...args], { home });
  assert.equal((await verify("--server", server.url)).code, 3);
  const guessed = await fetch(`${server.url}/v1/entries/0/proof?leafHash=00`);
  assert.equal(guessed.headers.get("access-control-allow-origin"), null);

  const page =
    (await openPage(t, pathToFileURL(join(folder, "verify.html")).href, {
      offline: true,
      width: "phone",
      allowedOrigin: `http://localhost:${port}`,
    })) ?? assert.fail();
  const edited = temporaryFolder(t);
  cpSync(folder, edited, { recursive: true });
  appendFileSync(join(edited, "index.html"), "!");
  assert.deepEqual(await checkFolder(page, edited), ["differs", "Changed: index.html"]);
  assert.deepEqual(await checkFolder(page, folder), ["unconfirmed"]);
  await page.getByText("the confirmation of Birch County was missing").waitFor();
  assert.equal(await page.locator('[data-verdict="unconfirmed"]').count(), 1);
  await look(page, "package-unconfirmed");
  const ask = page.getByRole("button", { name: "Get the confirmation" });
  await ask.click();
  await page.getByText("did not provide the confirmation").waitFor();
  await page.context().setOffline(false);
  await ask.click();
  await page.getByText("has no confirmation yet").waitFor();

  // The restart spares the pause after the failed requests.
  await partner.restart();
  await server.close();
  const { notary, url } = await startDiscloser(t, options);
  await waitUntil(() => notary.status.witnesses[0]?.lastSize === notary.status.head.size);
  assert.deepEqual(await checkFolder(page, folder), ["unconfirmed"], "the page asks nobody by itself");
  await ask.click();
  await page.locator('.checked[data-outcome="whole"]').waitFor();
  const online = await verify("--server", url);
  assert.equal(online.code, 0, online.stdout);
  const refresh = await run(["proof", "refresh", folder, "--server", url], { home });
  assert.equal(refresh.code, 0, refresh.stderr);
  assert.equal((await verify("--offline")).code, 0);
});
