// A member of a real chain votes on a register's rules, which a real notary or a stand-in serves.
import assert from "node:assert/strict";
import { readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { createRegisterClient, type RulesProposal } from "@attestry/core/client";
import { appoint, newVersion, parseRules } from "@attestry/core/register";
import { createAccountFile, readContractRules } from "@attestry/ledger/evm";
import { eventually, startChain } from "../../../ledger/test-kit/chain.ts";
import { awaitLedger, partiesOfSale } from "../../../registers/test-kit/register-sale.ts";
import { run, startNotary, temporaryHome } from "../../test-kit/program.ts";
import { type RulesLies, startRulesStandIn } from "../../test-kit/rules-stand-in.ts";

test("a member votes only for rules that the officers signed", async (t) => {
  const home = temporaryHome(t);
  const chain = await startChain();
  t.after(chain.close);
  const accounts = await Promise.all(["county", "court"].map((name) => createAccountFile(join(home, `${name}.key`))));
  const members = accounts.map(({ address }) => address);
  for (const member of members) await chain.control("anvil_setBalance", member, "0x56bc75e2d63100000");
  const as = (member: string, words: string) =>
    run(`ledger ${words} --ledger ${chain.url} --key ${member}.key --data ${member}`.split(" "), { home });
  let notary = await startNotary(t, home, ["--no-ledger"]);
  const { contract } = JSON.parse(
    (await as("county", `deploy --notary ${notary.url} --member ${members.join(" ")} --json`)).stdout,
  );
  async function restart(meanwhile?: () => Promise<void>) {
    await notary.stop();
    await meanwhile?.();
    const options = `--ledger ${chain.url} --contract ${contract} --ledger-key county.key --finality 0 --ledger-registers land`;
    notary = await startNotary(t, home, options.split(" "));
    await awaitLedger(notary.url);
    return createRegisterClient({
      url: notary.url,
      token: readFileSync(join(notary.data, "admin.token"), "utf8").trim(),
    });
  }
  let admin = await restart();
  const { ana, ben, officer, senior } = partiesOfSale;
  const vote = (words = "land", url = notary.url) => as("court", `approve-rules ${words} --notary ${url}`);
  const awaitProposals = (count: number) =>
    eventually(
      () => admin.proposals("land"),
      ({ length }) => length === count,
      120_000,
    );
  const address = parseRules((await admin.rules("land")).text).ledger ?? assert.fail();
  const readContract = () => readContractRules(chain.url, address);

  await t.test("the first rules and the first officers need no id", async () => {
    const first = await vote();
    assert.match(
      first.stdout,
      /no rules yet.*sealed or confidential.*officer: no one.*in force on the ledger/s,
      first.stderr,
    );
    await admin.proposeOfficials("land", { officer: [officer.party], senior: [senior.party] });
    assert.match((await vote()).stdout, /comes into office.*No officer has signed.*in force on the ledger/s);
    await awaitProposals(0);
  });

  const { text: currentText } = await admin.rules("land");
  const { id, text, version } =
    (await admin.proposeOfficials("land", { surveyor: [ana.party] })).proposal ?? assert.fail();

  await t.test("unsigned and altered rules get no vote", async () => {
    assert.match((await vote(`land ${id}`)).stderr, /lacks the signature of: officer, senior/);
    assert.match((await vote("land --unchecked")).stderr, /needs the proposal's long id/);
    assert.match((await vote(`land ${id} --unchecked --dry-run`)).stdout, /WARNING: no signature was checked/);
    for (const { sign } of [officer, senior]) await admin.approveRules("land", id, await sign(id));
    const forged = newVersion(text, version, { court: [ben.party] });
    const serve =
      (text: string, more = {}) =>
      (one: RulesProposal) => ({ ...one, text, id: parseRules(text).draft, ...more });
    const unsigned = { approvals: [] };
    const cases: [RulesLies, RegExp][] = [
      [{ proposal: serve(forged, { id }) }, /another change's id/],
      [{ proposal: serve(forged) }, /not for this text/],
      [
        { proposal: serve(forged, unsigned), rules: (old) => newVersion(old, version - 1, { senior: [] }) },
        /rules that the ledger has/,
      ],
      [{ proposal: serve(appoint(currentText, { keeper: [ben.party] }), unsigned) }, /its log does not confirm/],
      [
        { rules: (old) => JSON.stringify({ ...JSON.parse(old), names: { [officer.party]: "Judge Wu" } }) },
        /not in its log/,
      ],
    ];
    for (const [lies, message] of cases)
      assert.match((await vote("land", await startRulesStandIn(t, notary.url, lies))).stderr, message);
    assert.match((await vote("land 0123456789")).stderr, /No change with the id/);
    assert.equal((await readContract()).version, version - 1);
  });

  await t.test("the command that members are sent names the proposal, and a dry run leads to the vote", async () => {
    const words = `land ${id.slice(0, 32)}`;
    assert.ok((await admin.proposals("land"))[0]?.ledgerWait?.command.includes(words));
    const { stdout } = await vote(`${words} --dry-run`);
    assert.match(stdout, new RegExp(`surveyor: ${ana.party} comes into office\n.*signed by ${officer.party}`));
    assert.equal((await readContract()).version, version - 1);
    await run(/attestry (.*)\n$/.exec(stdout)?.[1]?.split(" ") ?? [], { home });
    assert.equal((await readContract()).version, version);
    await awaitProposals(0);
    assert.match((await vote(words)).stdout, /has these rules already/);
    const onContract = await readContract();
    assert.ok(onContract.matches(parseRules(text), (await onContract.findLogParty()) ?? ""));
  });

  await t.test("new keys of the notary and of its log need no officer", async () => {
    admin = await restart(async () => {
      rmSync(join(notary.data, "keys", "custody.pem"));
      const replaced = await run(["key", "replace", "log", "--data", notary.data], { home });
      assert.equal(replaced.code, 0, replaced.stderr);
    });
    await awaitProposals(1);
    const { stdout, stderr } = await vote();
    assert.match(stdout, /keeper: \w+ comes into office.*needs this key of the log.*in force on the ledger/s, stderr);
  });

  await t.test("another proposal is shown before its vote", async () => {
    const { id } = JSON.parse(
      (await as("county", `propose add-member 0x${"1".repeat(40)} --contract ${contract} --json`)).stdout,
    );
    assert.match(
      (await as("court", `approve ${id} --contract ${contract} --dry-run`)).stdout,
      /would vote for: add-member 0x1111/,
    );
    assert.match(
      (await as("court", `approve ${id} --contract ${contract}`)).stderr,
      /^You vote for: add-member[^\n]*\n$/,
    );
  });

  await t.test("a notary with other keys than the pinned ones is refused", async () => {
    const path = join(home, "court", "known-logs.json");
    const other = await startNotary(t, temporaryHome(t), [
      "--no-ledger",
      "--origin",
      JSON.parse(readFileSync(path, "utf8")).logs[0].origin,
    ]);
    for (const words of ["approve-rules land", "deploy", `propose set-log-key --contract ${contract}`])
      assert.match((await as("court", `${words} --notary ${other.url}`)).stderr, /not the ones pinned/);
  });
});
