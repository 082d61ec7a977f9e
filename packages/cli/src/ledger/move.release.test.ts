// A land register moves from one network of real geth nodes to another, while the first one keeps running.
import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { createRegisterClient } from "@attestry/core/client";
import { eventually } from "../../../ledger/test-kit/chain.ts";
import { noGeth } from "../../../ledger/test-kit/geth.ts";
import { awaitConnected, awaitLedger, moveTitle, partiesOfSale } from "../../../registers/test-kit/register-sale.ts";
import { run, runJson, type Scope, startNotary, temporaryHome } from "../../test-kit/program.ts";
import { installVerifier, safeReleases } from "../../test-kit/released-verifier.ts";

const timeoutMs = 240_000;
const ownGeth = process.env["ATTESTRY_GETH"];
const env = ownGeth === undefined ? {} : { ATTESTRY_GETH: ownGeth };

test("after a move, a title that was changed on the old contract gets a valid extract", {
  skip: noGeth,
  timeout: 1_200_000,
}, async (t) => {
  const cleanups: (() => void | Promise<void>)[] = [];
  const scope: Scope = { after: (done) => void cleanups.push(done) };
  t.after(async () => {
    for (const done of cleanups.reverse()) await done(); // the nodes stop before their folder is removed
  });
  const home = temporaryHome(scope);
  const { ana, ben, officer, senior, conveyancer } = partiesOfSale;
  async function attestry(words: string): Promise<string> {
    const { code, stdout, stderr } = await run(words.split(" "), { home, env });
    assert.equal(code, 0, `${words}: ${stdout}${stderr}`);
    t.diagnostic(`attestry ${words}\n${stdout}`);
    return stdout;
  }

  async function startOn(network: string) {
    scope.after(() => run(["network", "down", network], { home }).then(() => {}));
    await attestry(`network new ${network} --kind ethereum --members county,court,state`);
    const [, node = ""] = /^court-1 +(\S+)/m.exec(await attestry(`network up ${network}`)) ?? [];
    const options = `--network ${join(home, network)} --member county --ledger-registers land --public-url https://titles.example`;
    const notary = await startNotary(scope, home, options.split(" "));
    const access = { url: notary.url, token: readFileSync(join(notary.data, "admin.token"), "utf8").trim() };
    const client = createRegisterClient(access);
    const awaitProposals = (count: number) =>
      eventually(
        () => client.proposals("land"),
        ({ length }) => length === count,
        timeoutMs,
      );
    return {
      notary,
      node,
      client,
      awaitProposals,
      vote: () =>
        attestry(
          `ledger approve-rules land --notary ${notary.url} --ledger ${node} --key ${network}/keys/court/account.key`,
        ),
      saveExtract: async (name: string) => writeFileSync(join(home, name), (await client.extract("land", "4711")).pdf),
    };
  }

  async function askNode(file: string, node: string): Promise<string> {
    const { values } = await runJson(["verify", file, "--trust", "trust.json", "--ledger", node], { home });
    return `${values[0].verdict} ${values[0].standing.state}`;
  }

  const old = await startOn("old");
  await awaitLedger(old.notary.url);
  await old.client.proposeOfficials("land", {
    officer: [officer.party],
    senior: [senior.party],
    conveyancer: [conveyancer.party],
  });
  await old.vote();
  await old.awaitProposals(0);
  await old.client.importRecords("land", {
    records: [{ number: "4711", holders: [{ name: "A. Moreau", share: [1, 1] }] }],
  });
  const [holder] = (await old.client.record("land", "4711")).holders;
  assert.equal(
    (await moveTitle(old.client, "identify", holder?.party ?? "", ana, conveyancer, officer, senior)).state,
    "registered",
  );
  await old.saveExtract("before.pdf");
  await attestry(`trust new --server ${old.notary.url} --out trust.json`);
  await old.notary.stop();

  const next = await startOn("next");
  const [{ id } = assert.fail()] = await next.awaitProposals(1);
  for (const { sign } of [officer, senior]) await next.client.approveRules("land", id, await sign(id));
  await awaitConnected(next.client, "4711");
  await next.vote();
  await next.saveExtract("moved.pdf");
  await attestry(`verify moved.pdf --server ${next.notary.url} --in-force`);
  assert.equal((await moveTitle(next.client, "transfer", ana.party, ben, ana, officer)).state, "registered");
  await next.saveExtract("sold.pdf");
  await attestry(`trust new --server ${next.notary.url} --from trust.json --out trust.json --force`);
  await next.notary.stop();

  await attestry("verify before.pdf moved.pdf sold.pdf --trust trust.json --offline");
  assert.equal(await askNode("sold.pdf", next.node), "verified in_force");
  assert.equal(await askNode("moved.pdf", next.node), "superseded ended");
  assert.equal(await askNode("before.pdf", old.node), "verified unknown", "the old contract never learns of the sale");

  await t.test("released verifiers call no extract forged", { skip: safeReleases.skip }, async () => {
    for (const archive of safeReleases.list()) {
      const verdicts = await installVerifier(archive, home)(["moved.pdf", "sold.pdf"], "--offline");
      assert.deepEqual(verdicts, { "moved.pdf": "incomplete", "sold.pdf": "verified" }, archive);
    }
  });
});
