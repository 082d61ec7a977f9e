/** The operations of `attestry ledger` on the contract on an Ethereum-compatible ledger. */
import { AttestryError } from "@attestry/core";
import type { ConsortiumAction, ContractRef, Decision, EvmAccount, Hex } from "@attestry/ledger/evm";
import type { Command } from "commander";
import type { CommandContext, ExitCode } from "../command.ts";
import { accountKeyPath, loadAccount } from "../serve/configure-ledgers.ts";
import { dataFolder, nodeUrl } from "../settings/cli-settings.ts";
import { loadFolderSettings } from "../settings/folder-settings.ts";
import { parseMaxGasPrice } from "../settings/ledger-fees.ts";
import { unlockWithPassphrase } from "../settings/passphrase.ts";
import { type Output, sanitize } from "../terminal/output.ts";
import { repeatCommand } from "../terminal/repeat-command.ts";
import {
  describeApprovals,
  describeChange,
  describeKey,
  findLog,
  type LogOptions,
  parseChange,
} from "./consortium-changes.ts";
import { readPinnedLog } from "./pinned-log.ts";

export interface ContractOptions extends LogOptions {
  readonly ledger: readonly string[];
  readonly contract: string;
  readonly key?: string;
  readonly data?: string;
  readonly maxGasPrice?: string;
  readonly replaces?: string;
  readonly notary?: string;
  readonly member?: readonly string[];
  readonly writer?: readonly string[];
  readonly dryRun?: boolean;
  readonly present?: string;
  readonly passphraseFile?: string;
}

type Evm = typeof import("@attestry/ledger/evm");

/** The driver is imported on demand, since it loads slowly and would delay `--help`. */
const loadEvm = (): Promise<Evm> => import("@attestry/ledger/evm");

async function connectThroughNodes(evm: Evm, { ledger, contract }: ContractOptions): Promise<ContractRef> {
  const url = evm.createChainClient(ledger.map(nodeUrl), { contract });
  return evm.connect({ url, chainId: await evm.readChainId(url), contract });
}

async function connectContract(
  options: ContractOptions,
  output: Output,
): Promise<{ evm: Evm; contract: ContractRef; account: EvmAccount }> {
  const evm = await loadEvm();
  const account = await loadSender(options, output);
  const contract = await connectThroughNodes(evm, options);
  return { evm, contract, account };
}

export async function loadSender({ key, data, maxGasPrice }: ContractOptions, output: Output): Promise<EvmAccount> {
  const folder = dataFolder(data);
  const gwei = parseMaxGasPrice(
    maxGasPrice ?? (await loadFolderSettings(folder))?.readValue("maxGasPrice")?.toString(),
  );
  const account = await loadAccount(accountKeyPath(key, folder), false);
  let hasTold = false;
  return (await loadEvm()).withMaxGasPrice(account, gwei, ({ message }) => {
    if (!hasTold) output.note(`${message} This command waits for it.`);
    hasTold = true;
  });
}

export async function showAccount({ output }: CommandContext, { key, data }: ContractOptions): Promise<ExitCode> {
  const path = accountKeyPath(key, dataFolder(data));
  const { address } = await loadAccount(path, true);
  output.printJson({ account: address, key: path });
  output.line(address);
  return 0;
}

export async function deployContract({ output }: CommandContext, options: ContractOptions): Promise<ExitCode> {
  const evm = await loadEvm();
  const account = await loadSender(options, output);
  const urls = options.ledger.map(nodeUrl);
  const url = evm.createChainClient(urls, { contract: options.replaces });
  const chainId = await evm.readChainId(url);
  const log = options.notary === undefined ? undefined : await readPinnedLog(options, output);
  if (log !== undefined)
    output.note(sanitize(`The contract registers the log ${log.origin} with ${describeKey(evm.keyCoordinates(log))}.`));
  const deployment = await evm.deployContract({
    url,
    chainId,
    account,
    ...(log && { logs: [log] }),
    ...(options.member === undefined ? {} : { members: options.member }),
    ...(options.writer === undefined ? {} : { writers: options.writer.map(parseWriter) }),
    ...(options.replaces === undefined ? {} : { replaces: options.replaces }),
  });
  output.printJson({ chainId, ...deployment });
  output.line(
    `The contract is at ${deployment.contract} on chain ${chainId} (block ${deployment.block}, ${deployment.gasUsed} gas).`,
  );
  output.note(`Anchor there: attestry up --ledger ${urls.join(" --ledger ")} --contract ${deployment.contract}`);
  return 0;
}

function parseWriter(text: string): { member: string; account: string } {
  const [member, account, ...extra] = text.split("=");
  if (member && account && extra.length === 0) return { member, account };
  throw new AttestryError("USAGE", `--writer takes MEMBER=ACCOUNT, not "${text}".`);
}

export async function showStatus({ output }: CommandContext, options: ContractOptions): Promise<ExitCode> {
  const evm = await loadEvm();
  const contract = await connectThroughNodes(evm, options);
  const consortium = await evm.readConsortium(contract);
  output.printJson(consortium);
  for (const member of consortium.members) output.line(`member    ${member}`);
  for (const { member, account } of consortium.writers) output.line(`writer    ${account} of ${member}`);
  for (const { origin, size, key } of consortium.logs) {
    output.line(sanitize(`log       ${origin}, anchored up to ${size} entries, key ${describeKey(key)}`));
  }
  for (const proposal of consortium.proposals) {
    output.line(`proposal  ${proposal.id}: ${describeChange(proposal.action)}`);
    output.line(`          ${describeApprovals(proposal, consortium.members.length)}`);
  }
  return 0;
}

export async function proposeChange(
  { output }: CommandContext,
  options: ContractOptions,
  change: string,
  addresses: readonly string[],
): Promise<ExitCode> {
  const proposedAction = await parseChange(await loadEvm(), change, addresses, options, output);
  const { evm, contract, account } = await connectContract(options, output);
  if (options.notary !== undefined) output.note(`You vote for: ${describeChange(proposedAction)}.`);
  return showDecision(proposedAction, await evm.proposeAction(contract, account, proposedAction), output);
}

export async function approveChange(command: Command, output: Output, id: Hex): Promise<ExitCode> {
  const options = command.opts<ContractOptions>();
  const { evm, contract, account } = await connectContract(options, output);
  const proposal = await evm.readProposal(contract, id);
  if (options.dryRun) {
    if (proposal === undefined)
      throw new AttestryError("NOT_FOUND", "No such proposal is open. See attestry ledger status.");
    const next = repeatCommand(command, { args: [id] });
    output.printJson({ id, action: proposal.action, command: next });
    output.line(`You would vote for: ${describeChange(proposal.action)}.`);
    output.line("No vote was sent. To vote for exactly this, run:");
    output.line(`  ${next}`);
    return 0;
  }
  if (proposal !== undefined) output.note(`You vote for: ${describeChange(proposal.action)}.`);
  return showDecision(proposal?.action, await evm.approveProposal(contract, account, id), output);
}

export async function rotateLogKey({ output }: CommandContext, options: ContractOptions): Promise<ExitCode> {
  const { origin, publicKey: nextKey } = await findLog(options, output);
  const { createFileSigner } = await import("@attestry/server");
  const currentSigner = await unlockWithPassphrase(options.passphraseFile, (passphrase) =>
    createFileSigner(options.present ?? "", { passphrase }),
  );
  const { evm, contract, account } = await connectContract(options, output);
  await evm.rotateLogKey(contract, account, { origin, present: currentSigner, next: nextKey });
  const key = evm.keyCoordinates({ publicKey: nextKey });
  output.printJson({ origin, key });
  output.line(sanitize(`${origin} now signs its anchors with ${describeKey(key)}.`));
  return 0;
}

export async function resignRole(
  { output }: CommandContext,
  options: ContractOptions,
  role: string,
): Promise<ExitCode> {
  if (role !== "member" && role !== "writer")
    throw new AttestryError("USAGE", `"${sanitize(role)}" is not a role. The roles are member and writer.`);
  const { evm, contract, account } = await connectContract(options, output);
  await evm.resignRole(contract, account, role);
  output.printJson({ account: account.address, role });
  output.line(`${account.address} is no longer a ${role}.`);
  return 0;
}

export function showDecision(change: ConsortiumAction | undefined, decision: Decision, output: Output): ExitCode {
  output.printJson({ ...decision, ...(change && { action: change }) });
  const { executed, approvals, members, id } = decision;
  output.line(
    executed
      ? `Approved and carried out: ${describeChange(change)}.`
      : `Proposal ${id}, ${describeChange(change)}: ${approvals} of ${members} members have approved so far.`,
  );
  return 0;
}
