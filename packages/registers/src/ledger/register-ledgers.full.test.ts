// Registers on a ledger, on a real local chain: a step counts once the contract has accepted it, even if the notary
// crashes in between.
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import { setTimeout as pause } from "node:timers/promises";
import { fileURLToPath } from "node:url";
import { decodeBase64Url, type EvmLedger, encodeHex, sha256, verify } from "@attestry/core";
import { createRegisterClient } from "@attestry/core/client";
import { encodeStep, signApproval } from "@attestry/core/register";
import type { RegisterLedger } from "@attestry/ledger";
import { nodeOptions } from "../../../../scripts/test/node-options.ts";
import { testSigner } from "../../../core/test-kit/log.ts";
import { eventually } from "../../../ledger/test-kit/chain.ts";
import { localLedger } from "../../../notary/src/notary/anchoring/evm/local-ledger.ts";
import type { LedgerConfig } from "../../../notary/src/notary/anchoring/ledger-config.ts";
import { startTestServer, type TestServer, temporaryFolder, trustIn } from "../../../server/test-kit/notary.ts";
import { createPerson, startRegister } from "../../test-kit/register.ts";
import {
  awaitConnected,
  awaitLedger,
  hasSale,
  moveTitle,
  partiesOfSale,
  sellTitle,
} from "../../test-kit/register-sale.ts";
import { appliedContentType } from "./admissions.ts";

async function start(t: TestContext, data: string): Promise<TestServer> {
  const server = await startTestServer(t, {
    data,
    anchoring: [localLedger({ folder: join(data, "ledger") })],
    ledgerRegisters: ["land"],
  });
  await awaitLedger(server.url);
  return server;
}

/** The local ledger, with some methods of its register contracts replaced by `change`. */
function localLedgerWith(data: string, change: (ledger: RegisterLedger) => Partial<RegisterLedger>): LedgerConfig[] {
  const local = localLedger({ folder: join(data, "ledger") });
  const registers = local.registers?.then((host) => ({
    openRegister: async (...where: Parameters<typeof host.openRegister>) => {
      const ledger = await host.openRegister(...where);
      return { ...ledger, ...change(ledger) };
    },
  }));
  return [{ ...local, ...(registers && { registers }) }];
}

test("a sale counts once the ledger has taken it, and its extract proves that offline", async (t) => {
  const server = await start(t, temporaryFolder(t));
  assert.equal((await sellTitle(server)).state, "registered");
  const client = createRegisterClient({ url: server.url, token: server.token });
  const record = await client.record("land", "4711");
  assert.equal(record.version, 3);
  const [, contract] = /contract (0x[0-9a-f]{40})\): in force there, block \d+$/.exec(record.decidedBy) ?? [];
  assert.ok(contract, record.decidedBy);
  const { made, encoded, ...there } = record.ledger ?? {};
  assert.match(encoded ?? "", new RegExp(`^0x[0-9a-f]*${record.holders[0]?.party}`));
  assert.match(made ?? "", /^[0-9a-f]{64}$/);
  assert.deepEqual({ ...there, block: 0 }, { chainId: 31337, contract, state: "in force", block: 0 });

  const about = { register: "land", rules: record.rules, record: "4711", version: 3, instruments: ["1".repeat(64)] };
  const applicant = record.holders[0]?.party ?? "";
  const notice = { name: "notify", change: [{ verb: "add", kind: "notice" }], at: { number: 0, time: 0 } } as const;
  const { application, step } = await client.apply("land", encodeStep({ ...about, ...notice, applicant }), []);
  const unreadable = await signApproval(encodeHex(sha256(decodeBase64Url(step))), testSigner("EdDSA"));
  await assert.rejects(client.approve("land", application, unreadable), { code: "POLICY_LEDGER" });

  const { pdf, proof } = await client.extract("land", "4711");
  const trust = trustIn(server.notary);
  const judge = async (registers?: readonly EvmLedger[]): Promise<string[]> => {
    const { verdict, checks } = await verify({ proof, digest: sha256(pdf), trust: { ...trust, registers } });
    const { detail = "", trust: basis = "" } = checks.find(({ name }) => name === "register") ?? {};
    return [verdict, detail, basis];
  };
  const [verdict, detail = "", basis = ""] = await judge();
  assert.equal(verdict, "verified");
  assert.match(detail, new RegExp(`Its proof names a ledger: chain 31337, contract ${contract}, block \\d+ of`));
  assert.match(basis, /a trust file must name it under "registers"/);
  const ledger = { kind: "evm", name: "the land ledger", chainId: 31337, basis: "the trust file" } as const;
  const pinned = { ...ledger, contract: Uint8Array.fromHex(contract.slice(2)), blockHashes: [new Uint8Array(32)] };
  assert.equal((await judge([pinned]))[0], "untrusted", "the block is none that the trust file names");
});

test("a register returns to its contract after a start on the wrong ledger", async (t) => {
  const data = temporaryFolder(t);
  const clientOf = ({ url, token }: TestServer) => createRegisterClient({ url, token });
  const first = await start(t, data);
  await sellTitle(first);
  const { ledger } = await clientOf(first).record("land", "4711");
  await first.close();

  const wrong = await startTestServer(t, { data, anchoring: [localLedger({ folder: temporaryFolder(t) })] });
  await eventually(
    () => clientOf(wrong).proposals("land"),
    (proposals) => proposals.some(({ changes }) => changes.includes("ledger: changed")),
  );
  await wrong.close();

  const client = clientOf(await start(t, data));
  const record = await eventually(
    () => client.record("land", "4711"),
    (candidate) => candidate.ledger?.state === "in force",
  );
  assert.equal(record.ledger?.contract, ledger?.contract);
  await eventually(
    () => client.proposals("land"),
    (proposals) => !proposals.some(({ changes }) => changes.includes("ledger: changed")),
  );
  await client.extract("land", "4711");
});

test("after a move to another contract, every title gets a valid extract", async (t) => {
  const data = temporaryFolder(t);
  const { ana, ben, officer, senior } = partiesOfSale;
  const first = await start(t, data);
  await sellTitle(first);
  const records = [{ number: "1", holders: [{ name: "B. Roth", share: [1, 1] as [number, number] }] }];
  await createRegisterClient({ url: first.url, token: first.token }).importRecords("land", { records });
  await first.close();

  const hasRules = Promise.withResolvers<void>();
  const anchoring = localLedgerWith(temporaryFolder(t), (ledger) => ({
    follow: (rules) => ledger.follow(rules).then(hasRules.resolve),
  }));
  const server = await startTestServer(t, { data, anchoring });
  const client = createRegisterClient({ url: server.url, token: server.token });
  const [move = assert.fail()] = await eventually(
    () => client.proposals("land"),
    (proposals) => proposals.length === 1,
  );
  for (const { sign } of [officer, senior]) await client.approveRules("land", move.id, await sign(move.id));
  const { ledger } = await awaitConnected(client, "4711");
  await hasRules.promise;
  async function checkExtract(number: string, ledgerVersion: number): Promise<void> {
    const { pdf, proof } = await client.extract("land", number);
    const { verdict, summary, checks } = await verify({ proof, digest: sha256(pdf), trust: trustIn(server.notary) });
    assert.equal(verdict, "verified", summary);
    const { facts } = checks.find(({ name }) => name === "register") ?? {};
    assert.partialDeepStrictEqual(facts, { contract: ledger?.contract, ledgerVersion, isContractSigned: 1 });
  }

  await checkExtract("4711", 1);
  await checkExtract("1", 1);
  assert.equal((await moveTitle(client, "transfer", ben.party, ana, ben, officer)).state, "registered");
  await checkExtract("4711", 2);
});

test("a sale that is being sent to the ledger can no longer be refused, and is registered", async (t) => {
  const data = temporaryFolder(t);
  const [sending, release] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
  t.after(() => release.resolve());
  const anchoring = localLedgerWith(data, (ledger) => ({
    async send(rules, steps, log) {
      if (hasSale(steps)) {
        sending.resolve();
        await release.promise;
      }
      await ledger.send(rules, steps, log);
    },
  }));
  const stage = await startRegister(t, { data, anchoring, ledgerRegisters: ["land"] });
  const { server, registrar, anybody, officer, apply, ownTitle } = stage;
  await awaitLedger(server.url);
  const [owner, buyer] = [createPerson(), createPerson()];
  await ownTitle("4711", owner);
  const change = [{ verb: "move", from: { party: owner.party }, to: { party: buyer.party }, share: [1, 1] }] as const;
  const sale = apply({ record: "4711", name: "transfer", change }, owner, buyer, officer);
  await sending.promise;

  const [{ application = 0 } = {}] = (await anybody.record("land", "4711")).applications;
  await assert.rejects(registrar.refuse("land", application, "The deed is not the right one."), {
    code: "CONFLICT_EXISTS",
  });

  release.resolve();
  let { state } = await sale;
  const until = Date.now() + 30_000;
  while (state === "waiting" && Date.now() < until) {
    await pause(50);
    ({ state } = await anybody.application("land", application));
  }
  assert.equal(state, "registered");
});

// The notary re-evaluates waiting applications only every 15 minutes, so this test times out if the sale is not resent
// sooner.
test("a sale that came too early by the ledger's clock is sent again", { timeout: 300_000 }, async (t) => {
  const data = temporaryFolder(t);
  let dropped = 0;
  const anchoring = localLedgerWith(data, (ledger) => ({
    async send(rules, steps, log) {
      if (hasSale(steps) && dropped < 2) dropped += 1;
      else await ledger.send(rules, steps, log);
    },
    ask: async (...step) => (dropped === 1 ? "NOTICE" : ledger.ask(...step)),
  }));
  const server = await startTestServer(t, { data, anchoring, ledgerRegisters: ["land"] });
  await awaitLedger(server.url);
  assert.equal((await sellTitle(server)).state, "registered");
  assert.equal(dropped, 2);
});

async function sellAndDie(data: string, moment: string): Promise<void> {
  const doomed = fileURLToPath(new URL("../../test-kit/doomed-register.ts", import.meta.url));
  const child = spawn(process.execPath, [...nodeOptions, doomed, data, moment], {
    stdio: ["ignore", "ignore", "inherit"],
  });
  const [, signal] = await once(child, "exit");
  assert.equal(signal, "SIGKILL");
}

test("an acknowledged sale survives when the notary and its local chain are killed together", async (t) => {
  const data = temporaryFolder(t);
  await sellAndDie(data, "answered");
  const server = await start(t, data);
  const client = createRegisterClient({ url: server.url, token: server.token });
  const { version, ledger } = await awaitConnected(client, "4711");
  assert.deepEqual([version, ledger?.state], [3, "in force"]);
  const { pdf, proof } = await client.extract("land", "4711");
  assert.equal((await verify({ proof, digest: sha256(pdf), trust: trustIn(server.notary) })).verdict, "verified");
  const { ben, officer } = partiesOfSale;
  assert.equal((await moveTitle(client, "transfer", ben.party, createPerson(), ben, officer)).state, "registered");
});

for (const moment of ["before", "after"])
  test(`a notary that is killed ${moment} the ledger takes a sale enters it once, after its restart`, async (t) => {
    const data = temporaryFolder(t);
    await sellAndDie(data, moment);
    const server = await start(t, data);
    const client = createRegisterClient({ url: server.url, token: server.token });
    const until = Date.now() + 60_000;
    while ((await client.record("land", "4711")).version < 3 && Date.now() < until) await pause(50);
    const { steps, decidedBy } = await client.record("land", "4711");
    assert.deepEqual(
      steps.map(({ name }) => name),
      ["take-over", "identify", "transfer"],
    );
    assert.match(decidedBy, /in force there/);
    const { entries } = await server.notary.find({ subject: "register:land/4711", limit: 100 });
    const applied = entries.filter(({ statement }) => statement.contentType === appliedContentType);
    assert.equal(applied.length, 2, "each step is applied for once");
  });
