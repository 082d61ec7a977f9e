import assert from "node:assert/strict";
import { generateKeyPairSync } from "node:crypto";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { createRegisterClient } from "@attestry/core/client";
import { partyOf } from "@attestry/core/register";
import { eventually } from "../../../ledger/test-kit/chain.ts";
import { localLedger } from "../../../notary/src/notary/anchoring/evm/local-ledger.ts";
import { awaitLedger } from "../../../registers/test-kit/register-sale.ts";
import { signerOf, startTestServer, temporaryFolder } from "../../../server/test-kit/notary.ts";
import { editAnswers } from "../../test-kit/changed/changes.ts";
import { startChangingProxy } from "../../test-kit/changed/proxy.ts";
import { runJson, temporaryHome } from "../../test-kit/program.ts";
import { withYes } from "../../test-kit/with-yes.ts";

test("one command freezes a title even on a ledger; a release ends only the freeze that it names", async (t) => {
  const [data, home] = [temporaryFolder(t), temporaryHome(t)];
  const anchoring = [localLedger({ folder: join(data, "ledger") })];
  const { url, token } = await startTestServer(t, { data, anchoring, ledgerRegisters: ["land"] });
  await awaitLedger(url);
  const { privateKey } = generateKeyPairSync("ec", { namedCurve: "P-256" });
  writeFileSync(join(home, "judge.pem"), privateKey.export({ type: "pkcs8", format: "pem" }), { mode: 0o600 });
  writeFileSync(join(home, "order.pdf"), "it is ordered");
  const registrar = createRegisterClient({ url, token });
  await registrar.proposeOfficials("land", { court: [partyOf(signerOf(privateKey).publicKey)] });
  await registrar.importRecords("land", {
    records: [{ number: "1", holders: [{ name: "A. Moreau", share: [1, 1] }] }],
  });

  const order = ["land", "17/26", "--freeze", "1", "--instrument", "order.pdf", "--key", "judge.pem"];
  const freeze = (...args: string[]) => runJson(["register", "order", ...order, "--server", url, ...args], { home });
  const [dryRun] = (await freeze("--dry-run")).values;
  assert.match(JSON.stringify(dryRun.shown), /on the ledger, 1 is then open.*1\/1 held by.*new entry: freeze/);

  await t.test("--expect binds the effect on the ledger", async (t) => {
    const proxy = await startChangingProxy(t, url);
    const { apply } = editAnswers("another holder", /GET .*records/, ({ holders }) => {
      holders[0].party = "ab".repeat(32);
    });
    const exchanges = proxy.begin({ change: apply });
    const refused = await freeze("--expect", dryRun.expect, "--server", proxy.url);
    assert.match(refused.stdout + refused.stderr, /not what the dry run showed/);
    assert.ok(exchanges.every(({ sent }) => sent.length === 0));
  });

  await t.test("a step with another effect than was shown gets no signature, and --expect says so", async (t) => {
    await registrar.importRecords("land", { records: [{ number: "2", holders: [{ name: "Diaz", share: [1, 1] }] }] });
    const proxy = await startChangingProxy(t, url);
    const { apply } = editAnswers("another holder", /GET .*records/, ({ holders }) => {
      holders[0].party = "ab".repeat(32);
    });
    const line = ["register", "order", "land", "1/26", "--freeze", "2", ...order.slice(4), "--server", proxy.url];
    proxy.begin({ change: apply });
    const [{ expect }] = (await runJson([...line, "--dry-run"], { home })).values;
    const exchanges = proxy.begin({ change: apply });
    const result = await runJson([...line, "--expect", expect], { home });
    assert.equal(result.code, 1);
    assert.match(result.stdout + result.stderr, /differs from what was shown/);
    assert.ok(exchanges.every(({ route }) => !route.includes("approvals")));
  });

  await t.test("a title that changes while the command runs is still frozen, unless --expect binds it", async (t) => {
    const records = ["3", "4"].map((number) => ({ number, holders: [{ name: "Diaz", share: [1, 1] as const }] }));
    await registrar.importRecords("land", { records });
    const title = await registrar.record("land", "3");
    const earlier = Buffer.from(
      JSON.stringify({ ...title, holders: [{ ...title.holders[0], party: "ab".repeat(32) }] }),
    );
    const proxy = await startChangingProxy(t, url);
    const make = (number: string, ...args: string[]) =>
      runJson(withYes(["register", "order", "land", number, ...order.slice(4), "--server", proxy.url, ...args]), {
        home,
      });
    function makeWithEarlierRecord(number: string, ...args: string[]) {
      const exchanges = proxy.begin({
        change: ({ target, body }) =>
          /records\/3\b/.test(target) && exchanges.every(({ sent }) => sent.length === 0) ? earlier : body,
      });
      return make(number, ...args);
    }
    const awaitFreezes = (number: string, count: number) =>
      eventually(
        () => registrar.record("land", number),
        ({ entries }) => entries.length === count,
      );
    await make("3/26", "--freeze", "3");
    await awaitFreezes("3", 1);
    assert.equal((await makeWithEarlierRecord("4/26", "--freeze", "3")).code, 0);
    await awaitFreezes("3", 2);

    const [{ expect }] = (await makeWithEarlierRecord("5/26", "--freeze", "3", "4", "--dry-run")).values;
    const bound = await makeWithEarlierRecord("5/26", "--freeze", "3", "4", "--expect", expect);
    assert.equal(bound.code, 1);
    assert.match(bound.stdout + bound.stderr, / on 3 differs from what was shown/);
    await awaitFreezes("4", 1);
  });

  const { code, values, stdout } = await freeze("--expect", dryRun.expect);
  assert.deepEqual([code, values[0].applications[0].missing ?? []], [0, []], stdout);
  await eventually(
    () => registrar.record("land", "1"),
    ({ entries }) => entries[0]?.kind === "freeze",
  );

  const run = (...args: string[]) =>
    runJson(withYes(["register", "order", "land", ...args, ...order.slice(4), "--server", url]), { home });
  const frozen = (count: number) =>
    eventually(
      () => registrar.record("land", "1"),
      ({ entries }) => entries.length === count,
    );
  await run("19/26", "--freeze", "1");
  await frozen(2);
  const [first, second] = (await registrar.record("land", "1")).entries;
  const unclear = await run("20/26", "--release", "1");
  assert.deepEqual([unclear.code, /Say which to release/.test(unclear.stdout + unclear.stderr)], [2, true]);
  assert.deepEqual([first?.order, second?.order], ["17/26", "19/26"]);
  await run("20/26", "--release", "1", "--of", "17/26");
  await frozen(1);
  assert.equal((await registrar.record("land", "1")).entries[0]?.id, second?.id);
});
