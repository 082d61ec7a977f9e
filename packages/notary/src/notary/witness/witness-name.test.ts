import assert from "node:assert/strict";
import { rmSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { startTestServer, temporaryFolder } from "../../../../server/test-kit/notary.ts";
import { startWitness } from "./start-witness.ts";

test("a witness keeps its name, also one that only an earlier version's checkpoints show", async (t) => {
  const data = temporaryFolder(t);
  const server = await startTestServer(t, { witnessWait: 20_000 });
  const options = { data, logs: server.notary.verifierKeys, port: 0 };
  async function restartedName(name?: string): Promise<string | undefined> {
    const restarted = await startWitness({ ...options, ...(name !== undefined && { name }) });
    await restarted.close();
    return restarted.witness.verifierKeys[0]?.name;
  }
  const first = await startWitness({ ...options, name: "witness.example.org" });
  t.after(first.close);
  const verifierKeys = first.witness.verifierKeys.map(({ text }) => text);
  await server.notary.replaceWitnesses([{ url: first.url, verifierKeys }]);
  await server.batch([await server.issuer.statement()]);
  await first.close();

  assert.equal(await restartedName(), "witness.example.org");
  rmSync(join(data, "witness.name"));
  assert.equal(await restartedName(), "witness.example.org");
  await assert.rejects(restartedName("two words"), { code: "MALFORMED_KEY" });
  assert.equal(await restartedName(), "witness.example.org");
  assert.equal(await restartedName("other.example.org"), "other.example.org");
  assert.equal(await restartedName(), "other.example.org");
});
