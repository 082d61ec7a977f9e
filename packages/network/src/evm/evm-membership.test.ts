import assert from "node:assert/strict";
import { test } from "node:test";
import { deployContract } from "@attestry/ledger/evm";
import { temporaryFolder } from "../../../files/test-kit/folder.ts";
import { fundedAccount, startChain } from "../../../ledger/test-kit/chain.ts";
import { createNetwork, loadNetworkFolder } from "../network-operations.ts";
import { createPlan } from "../read-plan.ts";
import { removeEvmMember } from "./evm-membership.ts";
import { evmSettingsOf, loadEvmNetwork, readCard } from "./evm-network.ts";
import type { EvmAccess } from "./open-chain-access.ts";
import type { ValidatorVoter } from "./validator-voter.ts";

test("a node stops voting for a member that the others have removed already", async (t) => {
  const path = temporaryFolder(t);
  await createNetwork(path, createPlan({ kind: "ethereum", members: ["county", "health"] }));
  const network = await loadEvmNetwork(await loadNetworkFolder(path));
  const { chainId } = evmSettingsOf(network.plan);
  const { url, ...chain } = await startChain(["--chain-id", String(chainId)]);
  t.after(chain.close);
  const account = await fundedAccount({ url, ...chain }, "court");
  const { contract } = await deployContract({ url, chainId, account, members: [account.address] });
  const validator = (await readCard(path, "health")).nodes[0]?.validator.toLowerCase() ?? "";
  const votes = new Map([[validator, true]]); // from when it joined
  const voter: Pick<ValidatorVoter, "readValidators" | "propose"> = {
    readValidators: async () => [],
    propose: async (subject, shouldJoin) => void votes.set(subject, shouldJoin),
  };
  const access = { network, url, urls: [url], contract } as unknown as EvmAccess;
  const voting = { access, voters: [voter as ValidatorVoter], connectHint: "" };
  assert.equal((await removeEvmMember(network, "health", voting)).decided, true);
  assert.equal(votes.get(validator), false);
});
