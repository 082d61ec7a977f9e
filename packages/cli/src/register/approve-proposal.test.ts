// An officer signs only the rules that the command has shown.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { createRegisterClient, type RulesProposal } from "@attestry/core/client";
import { newVersion, parseRules } from "@attestry/core/register";
import { createPerson } from "../../../registers/test-kit/register.ts";
import { run, startNotary, temporaryHome } from "../../test-kit/program.ts";
import { type RulesLies, startRulesStandIn } from "../../test-kit/rules-stand-in.ts";

test("an officer's approval of rules", async (t) => {
  const home = temporaryHome(t);
  const { url, data } = await startNotary(t, home, ["--no-ledger"]);
  const admin = createRegisterClient({ url, token: readFileSync(join(data, "admin.token"), "utf8").trim() });
  const attestry = (words: string) => run(words.split(" "), { home });
  const [senior, citizen] = [createPerson(), createPerson()];
  await attestry("key new --no-passphrase --out ana.pem");
  const offices = ["officer=ana.pem", `senior=${senior.party}`];
  await run(["register", "appoint", "land", ...offices, "--server", url, "--data", data], { home });
  const propose = async (office: string): Promise<RulesProposal> =>
    (await admin.proposeOfficials("land", { [office]: [citizen.party] })).proposal ?? assert.fail();
  const [harmless, harmful] = [await propose("surveyor"), await propose("court")];
  const approve = ({ id }: RulesProposal, server: string, more = "") =>
    attestry(`register rules land --approve ${id.slice(0, 8)} --key ana.pem --data own --server ${server}${more}`);
  const countApprovals = async () => (await admin.proposals("land")).flatMap(({ approvedBy }) => approvedBy).length;

  await t.test("is refused for another text, or for false earlier rules", async () => {
    const cases: [RulesProposal, RulesLies, RegExp][] = [
      [harmless, { proposal: (one) => ({ ...one, text: harmful.text }) }, /under another change's id/],
      [
        harmful,
        { rules: (text) => newVersion(text, parseRules(text).version, { court: [citizen.party] }) },
        /not in its log/,
      ],
      [harmful, { rules: (text) => newVersion(text, 1, {}) }, /does not follow version 1/],
      [harmful, { rules: (text) => text.replace('"land"', '"boats"') }, /the rules of "boats"/],
    ];
    for (const [proposal, lies, message] of cases)
      assert.match((await approve(proposal, await startRulesStandIn(t, url, lies), " --yes")).stderr, message);
    assert.match((await approve(harmless, url)).stderr, /Nothing was signed. A script needs --yes/);
    assert.equal(await countApprovals(), 0);
    assert.match(
      (await attestry(`register rules land --update --dry-run --server ${url}`)).stderr,
      /go with --approve/,
    );
  });

  await t.test("is shown from the text by a dry run, whose last line signs it", async () => {
    const standIn = await startRulesStandIn(t, url, { proposal: (one) => ({ ...one, changes: harmless.changes }) });
    const { stdout } = await approve(harmful, standIn, " --dry-run --out next.json");
    assert.match(stdout, new RegExp(`court: ${citizen.party} comes into office\n.*no signature of yours`));
    assert.equal(readFileSync(join(home, "next.json"), "utf8"), harmful.text);
    assert.equal(await countApprovals(), 0);
    const [, command = ""] = /attestry (.*)\n$/.exec(stdout) ?? [];
    assert.match(command, new RegExp(`--expect ${harmful.id}$`));
    assert.equal((await attestry(command)).code, 0);
    assert.equal((await admin.approveRules("land", harmful.id, await senior.sign(harmful.id))).proposal, undefined);
  });

  await t.test("is then compared with the version that the officer signed", async () => {
    assert.match((await approve(await propose("clerk"), url, " --dry-run")).stdout, /, which you signed\./);
  });
});
