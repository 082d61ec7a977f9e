import assert from "node:assert/strict";
import { generateKeyPairSync } from "node:crypto";
import { globSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { partyOf, signApproval } from "@attestry/core/register";
import { createPeople } from "../../../registers/test-kit/county.ts";
import { vitalOfficeAt } from "../../../registers/test-kit/vital.ts";
import { signerOf, startTestServer } from "../../../server/test-kit/notary.ts";
import { ownedPapersRegisters, storeOwnedPapers } from "../../../vault/test-kit/owned-papers.ts";
import { run, temporaryHome } from "../../test-kit/program.ts";

test("an adoption's decree is exported only with the court's key, and leaves the export once it is erased", async (t) => {
  const home = temporaryHome(t);
  const { privateKey } = generateKeyPairSync("ec", { namedCurve: "P-256" });
  const signer = signerOf(privateKey);
  const judge = { party: partyOf(signer.publicKey), sign: (hash: string) => signApproval(hash, signer) };
  const server = await startTestServer(t, { registers: ownedPapersRegisters });
  const { ids, people } = await storeOwnedPapers(server, async () => {}, { ...createPeople(), judge });
  await vitalOfficeAt(server, people).take({ about: ["births", "B1", "open-original"] }, people.clerk, judge);
  const files = {
    "judge.pem": privateKey.export({ type: "pkcs8", format: "pem" }),
    token: server.token,
    order: "Erase it.",
  };
  for (const [name, text] of Object.entries(files)) writeFileSync(join(home, name), text, { mode: 0o600 });
  async function expectExit(code: number, command: string): Promise<string> {
    const result = await run([...command.split(" "), "--server", server.url, "--token-file", "token"], { home });
    assert.equal(result.code, code, result.stdout + result.stderr);
    return result.stderr;
  }
  const countDecrees = (): number => globSync(`out/**/${ids.adopted}.pdf`, { cwd: home }).length;

  await expectExit(1, "export out");
  assert.equal(countDecrees(), 0);
  await expectExit(0, "export out --key judge.pem");
  assert.equal(countDecrees(), 1);
  assert.match(await expectExit(2, `vault erase ${ids.adopted} --order 1 --purpose ordered`), /Add --yes/);
  await expectExit(0, "register erase births B1 --paper all --order order --reason ordered --yes");
  await expectExit(1, "export out");
  assert.equal(countDecrees(), 0);
});
