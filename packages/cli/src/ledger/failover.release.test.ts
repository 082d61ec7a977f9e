/** A land register on three real nodes of geth, each of which stops in turn while the notary keeps running. */
import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { createAccessClient, createNotaryClient, createRegisterClient } from "@attestry/core/client";
import { eventually } from "../../../ledger/test-kit/chain.ts";
import { noGeth } from "../../../ledger/test-kit/geth.ts";
import { awaitLedger } from "../../../registers/test-kit/register-sale.ts";
import { proposeOfficials, workOnTitle } from "../../../registers/test-kit/title-work.ts";
import { run, type Scope, startNotary, temporaryHome } from "../../test-kit/program.ts";

/** The notary prefers the county's node, so that one also hangs, and crashes. */
const outages = [
  ["county-1", "SIGTERM"],
  ["court-1", "SIGTERM"],
  ["state-1", "SIGTERM"],
  ["county-1", "SIGSTOP"],
  ["county-1", "SIGKILL"],
] as const;

test("no sale, freeze or extract fails while each node stops in turn", {
  skip: noGeth,
  timeout: 900_000,
}, async (t) => {
  const cleanups: (() => void | Promise<void>)[] = [];
  const scope: Scope = { after: (done) => void cleanups.push(done) };
  t.after(async () => {
    for (const done of cleanups.reverse()) await done(); // the nodes stop before their folder is removed
  });
  const home = temporaryHome(scope);
  const attestry = async (...args: string[]): Promise<void> => {
    const { code, stdout, stderr } = await run(args, { home });
    assert.equal(code, 0, `${args.join(" ")}: ${stdout}${stderr}`);
  };
  const processOf = (node: string): { pid: number; url: string } =>
    JSON.parse(readFileSync(join(home, "n/nodes", node, "process.json"), "utf8"));
  scope.after(() => run(["network", "down", "n"], { home }).then(() => {}));
  await attestry("network", "new", "n", "--kind", "ethereum", "--members", "county,court,state");
  await attestry("network", "up", "n");
  const settings = ["--member", "county", "--ledger-registers", "land", "--anchor-every", "5"];
  const notary = await startNotary(scope, home, ["--network", join(home, "n"), ...settings]);
  const access = { url: notary.url, token: readFileSync(join(notary.data, "admin.token"), "utf8").trim() };
  const client = createRegisterClient(access);
  const readCheck = async () =>
    (await createAccessClient(access).checks()).items.find(({ check }) => check === "register-ledgers");
  await awaitLedger(notary.url);
  await proposeOfficials(client);
  const nodes = ["court-1", "state-1"].flatMap((node) => ["--ledger", processOf(node).url]);
  await attestry(
    "ledger",
    "approve-rules",
    "land",
    "--notary",
    notary.url,
    ...nodes,
    "--key",
    "n/keys/court/account.key",
  );
  await eventually(
    () => client.proposals("land"),
    (proposals) => proposals.length === 0,
  );

  for (const [index, [node, signal]] of outages.entries()) {
    const { pid, url } = processOf(node);
    const record = `${4711 + index}`;
    const start = performance.now();
    try {
      await workOnTitle(client, record, () => process.kill(pid, signal));
      writeFileSync(join(home, "title.pdf"), (await client.extract("land", record)).pdf);
      await attestry("verify", "title.pdf", "--in-force", "--server", notary.url);
      const check = await readCheck();
      assert.equal(check?.code, "register-ledger-degraded");
      assert.ok(check.message.includes(url), check.message);
    } finally {
      if (signal === "SIGSTOP") process.kill(pid, "SIGCONT");
    }
    t.diagnostic(`${signal} to ${node}: the title's work took ${Math.round((performance.now() - start) / 1000)} s`);
    await attestry("network", "up", "n");
    await eventually(readCheck, (check) => check?.code === "register-ledger-working", 120_000);
  }
  const { status } = createNotaryClient(access);
  const { treeSize } = await status();
  await eventually(status, ({ anchoring }) => (anchoring?.places[0]?.finalSize ?? 0) >= treeSize);
});
