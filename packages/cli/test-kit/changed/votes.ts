/** A ledger's member votes for a register's rules. */
import assert from "node:assert/strict";
import { hash } from "node:crypto";
import { parseRules } from "@attestry/core/register";
import { type Chain, fundedAccount, startChain } from "../../../ledger/test-kit/chain.ts";
import { awaitLedger } from "../../../registers/test-kit/register-sale.ts";
import { newKey } from "../lost/access.ts";
import type { Office } from "../lost/trial.ts";
import { type Json, startNotary, temporaryHome } from "../program.ts";
import { editAnswers } from "./changes.ts";
import type { CallScenario } from "./trial.ts";

interface Consortium {
  readonly chain: Chain;
  readonly url: string;
  readonly voter: string;
}

/**
 * Of four members, three must agree, so the voter's approval decides nothing. The officers have signed a surveyor's
 * appointment, which waits for the members.
 */
async function startConsortium(office: Office): Promise<Consortium> {
  const chain = await startChain();
  office.suite.after(() => chain.close());
  const members = await Array.fromAsync(["county", "health", "police", "voter"], async (name) => {
    office.write(`${name}.key`, `0x${hash("sha256", name)}`);
    return (await fundedAccount(chain, name)).address;
  });
  const home = temporaryHome(office.suite);
  const first = await startNotary(office.suite, home, ["--no-ledger"]);
  const offices = `officer=${await newKey(office, "first")} senior=${await newKey(office, "second")}`;
  await office.local(`register appoint land ${offices} --server ${first.url} --data ${first.data}`);
  const node = `--ledger ${chain.url}`;
  const { contract } = await office.local(
    `ledger deploy ${node} --key county.key --notary ${first.url} --member ${members.join(" --member ")}`,
  );
  await first.stop();
  const options = `${node} --contract ${contract} --finality 0 --ledger-registers land --ledger-key`.split(" ");
  const { url, data } = await startNotary(office.suite, home, [...options, `${office.home}/county.key`]);
  await awaitLedger(url);
  for (const name of ["health", "police", "voter"])
    await office.local(`ledger approve-rules land --notary ${url} ${node} --key ${name}.key`);
  const surveyor = await newKey(office, "third");
  const { proposal } = await office.local(`register appoint land surveyor ${surveyor} --server ${url} --data ${data}`);
  for (const key of ["first", "second"])
    await office.local(`register rules land --approve ${proposal.id} --key ${key}.pem --server ${url}`);
  return { chain, url, voter: members[3] ?? "" };
}

export const voteCalls: Readonly<Record<string, CallScenario>> = {
  async "ledger approve-rules"(office) {
    const { chain, url, voter } = await office.once("consortium", () => startConsortium(office));
    let snapshot: unknown;
    let startBlock = 0;
    let honestVotes: string[] | undefined;
    return {
      run: `ledger approve-rules land --ledger ${chain.url} --key voter.key`,
      notary: { url, option: "--notary" },
      async reset() {
        if (snapshot !== undefined) await chain.control("evm_revert", snapshot);
        snapshot = await chain.control("evm_snapshot");
        startBlock = Number(await chain.control("eth_blockNumber"));
      },
      async check({ shown }) {
        const votes: string[] = [];
        for (let number = Number(await chain.control("eth_blockNumber")); number > startBlock; number--) {
          const block: Json = await chain.control("eth_getBlockByNumber", `0x${number.toString(16)}`, true);
          for (const { from, to, input } of block.transactions)
            if (from === voter.toLowerCase()) votes.push(to + input);
        }
        honestVotes ??= votes;
        assert.equal(honestVotes.length, 1);
        if (votes.length === 0) return;
        assert.deepEqual(votes, honestVotes, "it votes for other rules");
        assert.match(shown, /surveyor/i, "it does not show what it votes for");
      },
      attacks: () => [
        editAnswers("a citizen is made the court", /GET .*proposals/, ({ proposals: [proposal] }) => {
          const rules = JSON.parse(proposal.text);
          proposal.text = JSON.stringify({ ...rules, officials: { ...rules.officials, court: ["ab".repeat(32)] } });
          proposal.id = parseRules(proposal.text).draft;
        }),
      ],
    };
  },
};
