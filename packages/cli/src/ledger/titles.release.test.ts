// A land register on real nodes of geth, with four members: who must approve its officers, who confirms a title, and
// what an owner can learn once the notary is gone.
import assert from "node:assert/strict";
import { mkdirSync, readFileSync, renameSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { createRegisterClient } from "@attestry/core/client";
import { eventually } from "../../../ledger/test-kit/chain.ts";
import { noGeth } from "../../../ledger/test-kit/geth.ts";
import { awaitLedger, moveTitle, partiesOfSale } from "../../../registers/test-kit/register-sale.ts";
import { type Json, run, runJson, type Scope, startNotary, temporaryHome } from "../../test-kit/program.ts";
import { installVerifier, safeReleases } from "../../test-kit/released-verifier.ts";

test("a title is confirmed by the other members, and a node tells of its sale while the notary is stopped", {
  skip: noGeth,
  timeout: 900_000,
}, async (t) => {
  const cleanups: (() => void | Promise<void>)[] = [];
  const scope: Scope = { after: (done) => void cleanups.push(done) };
  t.after(async () => {
    for (const done of cleanups.reverse()) await done(); // the nodes stop before their folder is removed
  });
  const home = temporaryHome(scope);
  const attestry = async (...args: string[]): Promise<string> => {
    const { code, stdout, stderr } = await run(args, { home });
    assert.equal(code, 0, `${args.join(" ")}: ${stdout}${stderr}`);
    t.diagnostic(`attestry ${args.join(" ")}\n${stdout}`);
    return stdout;
  };
  scope.after(() => run(["network", "down", "n"], { home }).then(() => {}));
  await attestry("network", "new", "n", "--kind", "ethereum", "--members", "county,court,health,police");
  const [, nodeUrl = ""] = /^police-1 +(\S+)/m.exec(await attestry("network", "up", "n")) ?? [];
  const options = ["--network", join(home, "n"), "--member", "county", "--ledger-registers", "land"];
  const notary = await startNotary(scope, home, options);
  const server = ["--server", notary.url, "--data", notary.data];
  await awaitLedger(notary.url);
  // The log is registered by now. From here on the other members keep their keys to themselves.
  mkdirSync(join(home, "others"));
  for (const member of ["court", "health", "police"])
    renameSync(join(home, "n", "keys", member), join(home, "others", member));

  const client = createRegisterClient({
    url: notary.url,
    token: readFileSync(join(notary.data, "admin.token"), "utf8").trim(),
  });
  const { ana, ben, officer, senior, conveyancer } = partiesOfSale;
  const approve = (member: string): Promise<string> =>
    attestry(
      "ledger",
      "approve-rules",
      "land",
      "--notary",
      notary.url,
      "--ledger",
      nodeUrl,
      "--key",
      join("others", member, "account.key"),
    );
  for (const [office, { party }] of Object.entries({ conveyancer, officer, senior })) {
    const printed = await attestry("register", "appoint", "land", office, party, ...server);
    assert.match(
      printed,
      /waits for 2 more of the ledger's members: court, health, police\. .*attestry ledger approve-rules land/,
    );
    assert.match(await approve("court"), /wait for 1 more of these members.*: health, police\./);
    await approve("health");
    await eventually(
      () => client.proposals("land"),
      (proposals) => proposals.length === 0,
      120_000,
    );
  }

  await client.importRecords("land", {
    records: [{ number: "4711", holders: [{ name: "A. Moreau", share: [1, 1] }] }],
  });
  const [holder] = (await client.record("land", "4711")).holders;
  const saveExtract = async (name: string) =>
    writeFileSync(join(home, name), (await client.extract("land", "4711")).pdf);
  await moveTitle(client, "identify", holder?.party ?? "", ana, conveyancer, officer, senior);
  await saveExtract("ana.pdf");
  assert.equal((await moveTitle(client, "transfer", ana.party, ben, ana, officer)).state, "registered");
  await saveExtract("ben.pdf");
  await attestry("trust", "new", "--server", notary.url, "--out", "trust.json");
  const published = (await (await fetch(`${notary.url}/trust.json`)).json()) as Json;
  assert.equal(published.registers[0].name, "register land");
  await notary.stop();

  assert.match(
    await attestry("verify", "ben.pdf", "--trust", "trust.json", "--offline"),
    /Also confirmed by court, health, and police, since .*this version of the record/s,
  );
  const withNode = ["--trust", "trust.json", "--ledger", nodeUrl, "--in-force"];
  assert.match(await attestry("verify", "ben.pdf", ...withNode), /has no later version of its record/);
  const sold = await runJson(["verify", "ana.pdf", ...withNode], { home });
  t.diagnostic((await run(["verify", "ana.pdf", ...withNode], { home })).stdout);
  assert.notEqual(sold.code, 0);
  assert.equal(sold.values[0].verdict, "superseded");
  assert.deepEqual(sold.values[0].standing, { state: "ended", reason: "replaced" });

  await t.test(
    "released verifiers read the trust file, and verify the extracts",
    { skip: safeReleases.skip },
    async () => {
      for (const archive of safeReleases.list()) {
        const verdicts = await installVerifier(archive, home)(["ana.pdf", "ben.pdf"], "--offline");
        assert.deepEqual(verdicts, { "ana.pdf": "verified", "ben.pdf": "verified" }, archive);
      }
    },
  );
});
