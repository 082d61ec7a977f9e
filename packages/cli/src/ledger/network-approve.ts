/** `attestry network approve`: a member's vote on a proposal in the anchors' contract, such as another member's log. */
import { resolve } from "node:path";
import { AttestryError } from "@attestry/core";
import type { Command } from "commander";
import { type CommandContext, type ExitCode, setAction } from "../command.ts";
import { addExamplesHelp } from "../help.ts";
import { addFolderCommand, loadNetworkModule } from "../network/network-command.ts";
import { quotePath } from "../terminal/output.ts";
import { describeApprovals, describeChange, parseProposalId } from "./consortium-changes.ts";
import { showDecision } from "./contract-commands.ts";

export function addApprove(network: Command): void {
  const command = addFolderCommand(
    network,
    "approve",
    "Lists the open proposals, such as a member's new log, or votes for one.",
  ).argument("[proposal]", "the id to vote for (default: list them, and send no vote)");
  addExamplesHelp(command, { "attestry network approve consortium": "each proposal, with the command that votes" });
  setAction(command, approveProposal);
}

async function approveProposal(
  { output }: CommandContext,
  _options: object,
  dir: string,
  id: string | undefined,
): Promise<ExitCode> {
  const proposalId = id === undefined ? undefined : parseProposalId(id);
  const access = await (await loadNetworkModule()).openMember(resolve(dir));
  if (!("contract" in access)) throw new AttestryError("USAGE", "On Fabric and Corda, a log needs no approval.");
  const evm = await import("@attestry/ledger/evm");
  const contract = await evm.connect({ url: access.urls, chainId: access.chainId, contract: access.contract });

  if (proposalId !== undefined) {
    const proposal = await evm.readProposal(contract, proposalId);
    return showDecision(proposal?.action, await evm.approveProposal(contract, access.account, proposalId), output);
  }

  const { proposals, members } = await evm.readConsortium(contract);
  output.printJson({ proposals });
  for (const proposal of proposals) {
    output.line(`${describeChange(proposal.action)}: ${describeApprovals(proposal, members.length)}`);
    output.line(`  attestry network approve ${quotePath(dir)} ${proposal.id}`);
  }
  if (proposals.length === 0) output.line("No proposal is open.");
  else output.note("Before you vote, confirm the id by telephone with the member who proposed it.");
  return 0;
}
