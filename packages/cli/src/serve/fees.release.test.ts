// A notary on a chain with fees and other members, as its operator meets it.
import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { createAccessClient, createRegisterClient } from "@attestry/core/client";
import { type Change, encodeStep } from "@attestry/core/register";
import { createAccountFile } from "@attestry/ledger/evm";
import { eventually, startChain } from "../../../ledger/test-kit/chain.ts";
import { hashOf } from "../../../registers/test-kit/register.ts";
import { awaitLedger, partiesOfSale } from "../../../registers/test-kit/register-sale.ts";
import { readStatus } from "../../test-kit/anchors.ts";
import { launch, run, runJson, startNotary, temporaryHome } from "../../test-kit/program.ts";

test("the cost is shown, and a register waits for other members and then for lower fees, and says so", async (t) => {
  const home = temporaryHome(t);
  const chain = await startChain();
  t.after(chain.close);
  const accounts = await Promise.all(
    ["county", "court", "health"].map((name) => createAccountFile(join(home, `${name}.key`))),
  );
  const addresses = accounts.map(({ address }) => address);
  const [county, court, health] = addresses;
  for (const address of addresses) await chain.control("anvil_setBalance", address, "0x56bc75e2d63100000");
  const mineAt = async (gwei: number): Promise<void> => {
    await chain.control("anvil_setNextBlockBaseFeePerGas", `0x${(gwei * 1e9).toString(16)}`);
    await chain.mine();
  };
  const as = (member: string): string[] => ["--ledger", chain.url, "--key", `${member}.key`];

  const first = await startNotary(t, home, ["--no-ledger"]);
  const deploy = [
    "ledger",
    "deploy",
    ...as("county"),
    "--notary",
    first.url,
    "--data",
    first.data,
    "--member",
    ...addresses,
  ];
  await mineAt(30);
  writeFileSync(join(first.data, "settings.yaml"), "maxGasPrice: 20.5\n");
  assert.match((await run(deploy, { home })).stderr, /Gas costs 30 gwei, above the ceiling of 20\.5 gwei/);
  assert.match((await run([...deploy, "--max-gas-price", "cheap"], { home })).stderr, /--max-gas-price takes a number/);
  const { contract } = (await runJson([...deploy, "--max-gas-price", "40"], { home })).values[0];
  await first.stop();

  await mineAt(1);
  const options = ["--ledger", chain.url, "--contract", contract, "--ledger-key", "county.key", "--finality", "0"];
  const trial = launch(["up", "--data", first.data, "--port", "0", ...options], { home, ownProcess: true });
  t.after(() => void trial.process.kill("SIGKILL"));
  let notes = "";
  trial.process.stderr?.on("data", (chunk) => {
    notes += chunk;
  });
  await eventually(
    () => notes,
    (text) => /The ledger .* costs up to [\d.]+ ETH .* a month/.test(text),
    120_000,
  );
  trial.process.kill("SIGINT");
  await trial.ended;

  const connect = async () => {
    const notary = await startNotary(t, home, [...options, "--ledger-registers", "land", "--anchor-every", "3600"]);
    const connection = { url: notary.url, token: readFileSync(join(notary.data, "admin.token"), "utf8").trim() };
    const findCheck = async (code: string) =>
      (await createAccessClient(connection).checks()).items.find((item) => item.code === code);
    return { notary, client: createRegisterClient(connection), findCheck };
  };
  const { notary, client, findCheck } = await connect();
  const server = ["--server", notary.url, "--data", notary.data];
  await awaitLedger(notary.url);
  await eventually(
    () => readStatus(notary.url),
    ({ anchoring }) => anchoring?.places[0]?.monthlyCost !== undefined,
  );
  assert.match((await run(["status", ...server], { home })).stdout, /cost .* up to 0\.\d+ ETH .* a month/);

  const { ana, officer, senior, judge } = partiesOfSale;
  const appoint = [
    "register",
    "appoint",
    "land",
    `officer=${officer.party}`,
    `senior=${senior.party}`,
    `court=${judge.party}`,
    ...server,
  ];
  const sentence = new RegExp(
    `waits for 1 more of the ledger's members: ${court}, ${health}\\. .*ledger approve-rules land`,
  );
  assert.match((await run(appoint, { home })).stdout, sentence);
  assert.match((await findCheck("members-awaited"))?.cure ?? "", sentence);
  await client.importRecords("land", {
    records: [{ number: "4711", holders: [{ name: "A. Moreau", share: [1, 1] }] }],
  });
  await assert.rejects(client.extract("land", "4711"), { message: sentence });
  const [holder] = (await client.record("land", "4711")).holders;
  const change: Change[] = [
    { verb: "move", from: { party: holder?.party ?? "" }, to: { party: ana.party }, share: [1, 1] },
  ];
  const about = {
    register: "land",
    rules: (await client.rules("land")).hash,
    record: "4711",
    version: 1,
    name: "identify",
  };
  const step = encodeStep({
    ...about,
    change,
    instruments: ["1".repeat(64)],
    applicant: ana.party,
    at: { number: 0, time: 0 },
  });
  const lodged = await client.apply("land", step, []);
  const { application } = lodged;
  assert.match((await client.approve("land", application, await ana.sign(hashOf(lodged)))).message, sentence);
  const readNonce = () => chain.control("eth_getTransactionCount", county, "latest");
  const approved = await run(["ledger", "approve-rules", "land", ...as("court"), "--notary", notary.url], { home });
  assert.match(approved.stdout, /in force on the ledger/, approved.stderr);
  await eventually(
    () => client.proposals("land"),
    (proposals) => proposals.length === 0,
  );
  assert.equal(await findCheck("members-awaited"), undefined);

  await mineAt(2000);
  const nonce = await readNonce();
  for (const { sign } of [judge, officer, senior])
    await client.approve("land", application, await sign(hashOf(lodged)));
  await eventually(
    () => client.application("land", application),
    ({ message }) => /above the ceiling of 20\.5 gwei/.test(message),
  );
  await notary.stop();

  const again = await connect();
  await eventually(
    () => again.findCheck("fees-high"),
    (item) => item !== undefined,
  );
  assert.equal(await readNonce(), nonce);
  await mineAt(1);
  await eventually(
    () => again.client.application("land", application),
    ({ state }) => state === "registered",
  );
});
