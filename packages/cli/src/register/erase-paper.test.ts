import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { createCounterClient, createVaultClient } from "@attestry/core/client";
import { testPdf } from "../../../core/test-kit/pdf.ts";
import { tokenWith } from "../../../registers/test-kit/register.ts";
import { startVaultServer } from "../../../server/test-kit/http/vault.ts";
import { run, temporaryHome } from "../../test-kit/program.ts";

test("a paper stays while its case is held, and its erasure says how to find an exhibit with the same content", async (t) => {
  const home = temporaryHome(t);
  writeFileSync(join(home, "order.txt"), "Erase it.");
  const server = await startVaultServer(t, { registers: ["land", "instruments"] });
  const { url, token } = server;
  const vault = createVaultClient({ url, token });
  const clerk = createCounterClient("instruments", { url, token: await tokenWith(server, "registrar") });

  const content = testPdf("Deed");
  const { scan } = await clerk.storeScan(content);
  const lines = [
    { role: "grantor", name: "OAK, BEN" },
    { role: "grantee", name: "KENT BANK" },
  ];
  const { number } = await clerk.record({ scan, values: { kind: "deed" }, lines });
  const paper = (await vault.find({})).objects[0] ?? assert.fail();
  const exhibit = await server.store(content, { subject: "deed.pdf" });
  writeFileSync(join(home, "deed.pdf"), content);
  const command = (...args: string[]) => run([...args, "--server", url], { home, env: { ATTESTRY_TOKEN: token } });
  const args = ["register", "erase", "instruments", number, "--paper", "all", "--order", "order.txt"];
  const erase = () => command(...args, "--reason", "ordered", "--yes");

  await vault.addCase(paper.id, "42");
  await vault.setCase("42", { isOpen: false });
  await vault.holdCase("42", "order 7", "suit");
  assert.match((await erase()).stderr, /A legal hold prevents erasure: order 7/);

  await vault.releaseCase("42", "order 7", "settled");
  const advice = /that copy is not erased\. Look for it with attestry vault list FILE/;
  assert.match((await command("vault", "erase", paper.id, "--order", "9", "--purpose", "ordered")).stderr, advice);
  const { code, stderr } = await erase();
  assert.equal(code, 0, stderr);
  assert.match(stderr, advice);
  assert.ok((await command("vault", "list", "deed.pdf")).stdout.includes(exhibit.id));
});
