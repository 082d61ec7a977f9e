// What the commands say about held cases, beyond promises.test.ts.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import { createVaultClient } from "@attestry/core/client";
import { randomContent, startVaultServer } from "../../../server/test-kit/http/vault.ts";
import { run, temporaryHome } from "../../test-kit/program.ts";

const daySeconds = 86_400;

async function startOffice(t: TestContext) {
  const home = temporaryHome(t);
  const server = await startVaultServer(t);
  const vault = createVaultClient({ url: server.url, token: server.token });
  return {
    home,
    vault,
    async storeInCase(subject: string, number: string): Promise<string> {
      const { id } = await server.store(randomContent(10), { subject });
      await vault.addCase(id, number);
      return id;
    },
    async expectSuccess(...args: string[]): Promise<string> {
      const env = { ATTESTRY_TOKEN: server.token };
      const { code, stderr } = await run([...args, "--server", server.url], { home, env });
      assert.equal(code, 0, stderr);
      return stderr;
    },
  };
}

test("the disposal of named exhibits warns once that an order holds only a part of their case", async (t) => {
  const { vault, storeInCase, expectSuccess } = await startOffice(t);
  await vault.hold(await storeInCase("A", "42"), "order 7", "suit");
  const laterIds = [await storeInCase("B", "42"), await storeInCase("C", "42")];
  await vault.setCase("42", { isOpen: false });

  const notes = await expectSuccess("vault", "dispose", ...laterIds, "--purpose", "schedule 4");
  assert.equal(notes.match(/"order 7" holds single exhibits of case 42/g)?.length, 1, notes);
});

test("an export describes a file with its case's hold and its lengthened period", async (t) => {
  const { home, vault, storeInCase, expectSuccess } = await startOffice(t);
  const id = await storeInCase("A", "42");
  await vault.holdCase("42", "order 7", "suit");
  await vault.setRecordClass({ name: "general", retention: 730 * daySeconds });

  await expectSuccess("export", "out");
  const about = JSON.parse(readFileSync(join(home, "out/vault/files", id.slice(-2), `${id}.about.json`), "utf8"));
  assert.deepEqual(about.holds, ["order 7"]);
  assert.equal(Date.parse(about.retainUntil) - Date.parse(about.storedAt), 730 * daySeconds * 1000);
});

test("describe and reclassify change each exhibit of a case", async (t) => {
  const { vault, storeInCase, expectSuccess } = await startOffice(t);
  const ids = [await storeInCase("A", "42"), await storeInCase("B", "42")];
  await vault.setRecordClass({ name: "felony", retention: "forever" });

  await expectSuccess("vault", "describe", "--case", "42", "--officer", "R. Diaz");
  await expectSuccess("vault", "reclassify", "--case", "42", "--class", "felony", "--purpose", "new charge");
  for (const id of ids) {
    assert.equal((await vault.label(id)).notes?.officer, "R. Diaz");
    assert.equal((await vault.object(id)).recordClass, "felony");
  }
});
