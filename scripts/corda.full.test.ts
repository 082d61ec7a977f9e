/**
 * A drill with real Corda nodes, run through the CLI: members change while a notary anchors on three kinds of ledgers
 * at once. It restarts nodes for some minutes, and needs Corda: `scripts/get-corda.sh`.
 */
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { setTimeout as sleep } from "node:timers/promises";
import { startAnvil } from "@attestry/ledger";
import { deployFor, notarize, readStatus } from "../packages/cli/test-kit/anchors.ts";
import { type Json, run, startNotary, temporaryHome } from "../packages/cli/test-kit/program.ts";
import { createFabricSetting, lacksFabric, writeChannelFile } from "../packages/ledger/test-kit/fabric/setting.ts";
import { findCordaPrograms } from "../packages/network/src/corda/corda-programs.ts";
import { stopProcess } from "../packages/network/src/node-process.ts";

const skip = await findCordaPrograms().then(
  () => lacksFabric,
  (error: Error) => error.message,
);
const named = process.env["ATTESTRY_CORDA"];
const env: Record<string, string> = named === undefined ? {} : { ATTESTRY_CORDA: named };

test("members join, leave, renew and replace a node while a notary anchors", {
  skip,
  timeout: 3_600_000,
}, async (t) => {
  t.after(() => Promise.all(["founders", "police"].map((name) => run(["network", "down", name], { home }))));
  const home = temporaryHome(t);
  const attestry = async (line: string): Promise<string> => {
    const { code, stdout, stderr } = await run(line.split(" "), { home, env });
    console.log(`$ attestry ${line}\n${stdout}${stderr}`);
    assert.equal(code, 0, line);
    return stdout;
  };
  await attestry("network new founders --kind corda --members county,court");
  await attestry("network invite founders");
  await attestry("network join founders/invitation.json police --member police");
  const upBoth = () => Promise.all([attestry("network up founders"), attestry("network up police")]);
  await upBoth();
  await stopProcess(join(home, "founders/nodes/county-1-bridge"));
  assert.match((await run(["network", "status", "founders"], { home })).stdout, /Its bridge does not run/);
  await attestry("network up founders");

  const [chain, fabric] = await Promise.all([startAnvil(), createFabricSetting()]);
  const ordering = setInterval(() => void fabric.network.order(), 1000);
  t.after(() => Promise.all([clearInterval(ordering), chain.close(), fabric.close()]));
  const plain = await startNotary(t, home, ["--no-ledger"]);
  const onChain = ["--ledger", chain.url, "--contract", await deployFor(home, chain, plain), "--finality", "0"];
  await plain.stop();
  const others = ["--fabric", writeChannelFile(home, fabric.options), "--network", "founders", "--anchor-every", "1"];
  let notary = await startNotary(t, home, [...onChain, ...others], env);

  const deeds: string[] = [];
  const register = async (): Promise<string> => {
    const deed = `deed-${deeds.length}.txt`;
    deeds.push(deed);
    writeFileSync(join(home, deed), deed);
    await notarize(home, notary, deed);
    return deed;
  };
  const awaitAnchors = async (): Promise<void> => {
    const { treeSize } = await readStatus(notary.url);
    const isBehind = ({ finalSize = 0 }: Json): boolean => finalSize < treeSize;
    while ((await readStatus(notary.url)).anchoring.places.some(isBehind))
      await sleep(1000, undefined, { signal: t.signal });
  };
  const { url: bridge } = JSON.parse(readFileSync(join(home, "founders/nodes/county-1-bridge/process.json"), "utf8"));
  const { receiptKey } = await readStatus(notary.url);
  const logs = [{ origin: notary.origin, verifierKeys: notary.verifierKeys, receiptKeys: [receiptKey] }];
  const ledgers: Json[] = [];
  /** Anchors one more deed, and verifies it offline. @returns the names of the nodes on the network */
  const prove = async (): Promise<string[]> => {
    const deed = await register();
    await awaitAnchors();
    ledgers.unshift(JSON.parse(await attestry(`ledger trust --corda ${bridge}=founders/keys/county/bridge.token`)));
    writeFileSync(join(home, "trust.json"), JSON.stringify({ logs, ledgers }));
    assert.match(await attestry(`proof refresh ${deed} --server ${notary.url}`), /3 ledger anchors/);
    const { notAfter } = JSON.parse(await attestry(`verify ${deed} --offline --trust trust.json --json`));
    assert.match(notAfter.basis, /^the notary and [23] members of /);
    return ledgers[0].members.map(({ name }: Json) => /O=([^,]+)/.exec(name)?.[1]).sort();
  };
  /** Keeps registering statements while the action runs. */
  const during = async (work: Promise<unknown>): Promise<void> => {
    const done = work.then(() => true);
    while (!(await Promise.race([done, sleep(20_000, false)]))) await register();
  };

  assert.deepEqual(await prove(), ["county-1", "court-1"]);
  const pdf = await (await fetch(`${notary.url}/v1/entries/0/certificate.pdf`)).bytes();
  const texts = [
    await attestry("verify deed-0.txt --offline --trust trust.json --verbose"),
    await attestry(`anchors --server ${notary.url}`),
    execFileSync("pdftotext", ["-", "-"], { input: pdf, encoding: "utf8" }),
  ];
  for (const text of texts)
    for (const words of [/chain \d+/i, /channel records/i, /Corda, notary O=notary/]) assert.match(text, words);

  await attestry("network accept founders police/request.json");
  assert.match((await run(["network", "status", "founders"], { home })).stdout, /outdated network map/);
  await during(attestry("network up founders"));
  assert.deepEqual(await prove(), ["county-1", "court-1", "police-1"]);

  await attestry("network down police");
  rmSync(join(home, "police/nodes"), { recursive: true });
  await attestry("network replace police police-1");
  await attestry("network accept founders police/request.json");
  await attestry("network renew founders county");
  await attestry("network accept police founders/request.json");
  for (const folder of ["founders", "police"]) await attestry(`network remove ${folder} court`);
  await during(upBoth());
  assert.deepEqual(await prove(), ["county-1", "police-1"]); // shows that the renewed key has signed
  await attestry("network status founders");
  const kept = readdirSync(join(home, "founders/nodes"), { recursive: true }).join();
  assert.doesNotMatch(kept, /replaced-/, "a node with the same key keeps its database");
  assert.doesNotMatch(await attestry(`anchors --server ${notary.url} --limit 500`), /^lost/m);
  await attestry(`proof refresh ${deeds.join(" ")} --server ${notary.url}`);
  await attestry(`verify ${deeds.join(" ")} --offline --trust trust.json`);

  // After the log's key is replaced, a new chain of anchors begins. Nothing has to be done on Corda for that.
  await notary.stop();
  const replaced = await run(["key", "replace", "log", "--data", notary.data], { home });
  assert.equal(replaced.code, 0, replaced.stderr);
  notary = await startNotary(t, home, ["--network", "founders", "--anchor-every", "1"], env);
  const deed = await register();
  await awaitAnchors();
  await attestry(`proof refresh ${deed} --server ${notary.url}`);
  const { notAfter } = JSON.parse(await attestry(`verify ${deed} --offline --trust trust.json --json`));
  assert.match(notAfter.basis, /^the notary and 2 members of /);
});
