/** From `attestry up --fabric` to a verdict that names the organizations, with the real client and chaincode. */
import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { createFabricSetting, lacksFabric, writeChannelFile } from "../../../ledger/test-kit/fabric/setting.ts";
import { covered, notarize, readStatus } from "../../test-kit/anchors.ts";
import { run, runJson, startNotary, temporaryHome } from "../../test-kit/program.ts";
import { configureLedgers } from "./configure-ledgers.ts";
import { readChannelFile } from "./fabric-channel-file.ts";

test("a notary anchors on a Fabric channel, and a court sees offline which organizations vouch", {
  skip: lacksFabric,
}, async (t) => {
  const home = temporaryHome(t);
  const { network, options, close } = await createFabricSetting();
  t.after(close);
  const ordering = setInterval(() => void network.order(), 200); // orderers put the pending transactions into a block
  t.after(() => clearInterval(ordering));
  const { channel, chaincode } = options;
  writeChannelFile(home, options);

  const notary = await startNotary(t, home, ["--fabric", "records.json", "--anchor-every", "1"]);
  writeFileSync(join(home, "deed.pdf"), "a deed");
  await notarize(home, notary, "deed.pdf");
  const { about } = await covered(notary.url, 1);
  assert.deepEqual([about.channel, about.chaincode, about.account], ["records", "attestry-anchors", "County"]);
  const listed = await run(["anchors", "--server", notary.url], { home });
  assert.match(listed.stdout, /^final +the first 1 entry: channel records attestry-anchors [0-9a-f]{8}, block \d+, 20/);
  const refreshed = await run(["proof", "refresh", "deed.pdf", "--server", notary.url], { home });
  assert.match(refreshed.stdout, /\(1 ledger anchor, 0 time stamps\)/, refreshed.stderr);

  const { receiptKey } = await readStatus(notary.url);
  const ledger = {
    kind: "fabric",
    name: "the county's channel",
    channel,
    chaincode,
    configurations: [about.configuration],
  };
  const logs = [{ origin: notary.origin, verifierKeys: notary.verifierKeys, receiptKeys: [receiptKey] }];
  writeFileSync(join(home, "trust.json"), JSON.stringify({ logs, ledgers: [ledger] }));
  assert.equal(await notary.stop(), 0);
  const shown = await run(["verify", "deed.pdf", "--offline", "--trust", "trust.json", "--verbose"], { home });
  assert.equal(shown.code, 0, shown.stdout);
  assert.match(shown.stdout, /Anchored on channel records, chaincode attestry-anchors, block \d+ of /);
  const [judged] = (await runJson(["verify", "deed.pdf", "--offline", "--trust", "trust.json"], { home })).values;
  assert.match(judged.notAfter.basis, /^the orderers of Clerk, County, Court and Recorder and the peers of /);

  const replaced = await run(["key", "replace", "log", "--data", notary.data], { home });
  assert.equal(replaced.code, 0, replaced.stderr);
  const restarted = await startNotary(t, home, ["--fabric", "records.json", "--anchor-every", "1"]);
  await covered(restarted.url, 2); // the key change is an entry
  assert.equal(await restarted.stop(), 0);

  const account = join(home, "notary.key");
  writeFileSync(account, `${"12".repeat(32)}\n`, { mode: 0o600 });
  const contract = [`0x${"ab".repeat(20)}`];
  const both = { ledger: ["http://127.0.0.1:1"], contract, ledgerKey: account, fabric: [join(home, "records.json")] };
  const names = (await configureLedgers(both, home)).map(({ name }) => name);
  assert.deepEqual(names, [`127.0.0.1:1 ${contract[0]}`, "channel records attestry-anchors"]);
});

test("a file that describes no channel is refused with what is missing", async (t) => {
  const home = temporaryHome(t);
  const path = join(home, "records.json");
  await assert.rejects(readChannelFile(path), {
    code: "NOT_FOUND",
    message: /JSON file with peer, .*docs\/trust\/ledgers/,
  });
  for (const [text, message] of [
    ["[]", /it is not an object/],
    ["{", /it is not JSON/],
    ['{"peer":"grpcs://peer0.example:7051"}', /channel: it is missing/],
    ['{"peer":"grpcs://peer0.example:7051","chanel":"x"}', /unknown member "chanel"; allowed are peer, channel/],
  ] as const) {
    writeFileSync(path, text);
    await assert.rejects(readChannelFile(path), { code: "USAGE_FILE", message });
  }
  const whole = {
    peer: "grpcs://a:1",
    channel: "x",
    chaincode: "x",
    organisation: "x",
    certificate: "no.pem",
    key: "no.key",
  };
  writeFileSync(path, JSON.stringify(whole));
  await assert.rejects(readChannelFile(path), {
    code: "NOT_FOUND",
    message: /no\.(pem|key) cannot be read\. Correct "(certificate|key)" in /,
  });
});

test("the commands that install the chaincode can be pasted, whatever the folder is called", async (t) => {
  const { stdout } = await run(["ledger", "chaincode", "our anchors"], { home: temporaryHome(t) });
  assert.match(stdout, / install 'our anchors\/attestry-anchors\.tgz'\n.* cd 'our anchors\/chaincode' && npm ci\n/);
});
