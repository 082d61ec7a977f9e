/** `attestry ledger`: deploys the AttestryAnchors contract and manages who may anchor. */
import { AttestryError, isAttestryError } from "@attestry/core";
import type { ConsortiumAction, ContractAt, Decision, EvmAccount, Hex } from "@attestry/ledger/evm";
import type { Command } from "commander";
import { action, type Context, type ExitCode } from "../command.ts";
import { examples } from "../help.ts";
import { addChaincode } from "../ledger/chaincode.ts";
import {
  describeApprovals,
  describeChange,
  describeKey,
  findLog,
  type LogOptions,
  parseChange,
  parseProposalId,
  readLog,
} from "../ledger/changes.ts";
import { addCordapp } from "../ledger/cordapp.ts";
import { accountFile, openAccount, readBridge } from "../serve/anchoring.ts";
import { openWithPassphrase } from "../settings/passphrase.ts";
import { dataFolder, nodeUrl, serverUrl } from "../settings/settings.ts";
import { type Output, plain } from "../terminal/output.ts";

interface Options extends LogOptions {
  readonly ledger: string;
  readonly contract: string;
  readonly key?: string;
  readonly data?: string;
  readonly replaces?: string;
  readonly notary?: string;
  readonly member?: readonly string[];
  readonly writer?: readonly string[];
  readonly present?: string;
  readonly passphraseFile?: string;
}

interface TrustOptions {
  readonly corda: string;
  readonly name?: string;
}

type Evm = typeof import("@attestry/ledger/evm");

/** The driver loads slowly, which must not delay the help. */
const loadEvm = (): Promise<Evm> => import("@attestry/ledger/evm");

export function configure(command: Command): void {
  command.description(
    "Deploys the contract that stores anchors, and manages who may write to it. Members, writers and logs are changed by a " +
      "majority of the members: one proposes, others approve. More in docs/ledgers.md.",
  );
  const account = command
    .command("account")
    .summary("Shows the address of the sending account, and creates its key if there is none.")
    .description(
      "Shows the address of the sending account, which must be a writer and, on some chains, needs funds. Its key is " +
        "created if there is none.",
    )
    .option("--key <file>", "its key (default: keys/ledger.key in the data folder)")
    .option("--data <dir>", "data folder (default: $ATTESTRY_DATA or ~/.attestry)")
    .option("--json", "print one JSON object");
  action<Options>(account, showAccount);

  const shared = (name: string, summary: string): Command =>
    command
      .command(name)
      .summary(summary)
      .description(summary)
      .requiredOption("--ledger <url>", "a node of the ledger (JSON-RPC)")
      .option("--key <file>", "key of the sending account (default: keys/ledger.key in the data folder)")
      .option("--data <dir>", "data folder (default: $ATTESTRY_DATA or ~/.attestry)")
      .option("--json", "print one JSON object");

  const deploy = shared("deploy", "Deploys the contract: a new one, or a replacement.")
    .option("--notary <url>", "register this notary's log and its key in the contract")
    .option("--member <address...>", "the first members (default: those of the replaced contract, or the sender)")
    .option("--writer <member=account...>", "accounts that anchor, each with its member (default: the sender)")
    .option("--replaces <address>", "copy this contract's logs, members and writers")
    .addHelpText(
      "after",
      examples([
        "attestry ledger deploy --ledger http://127.0.0.1:8545 --notary http://127.0.0.1:8080",
        "prints the contract's address for attestry up --contract",
      ]),
    );
  action<Options>(deploy, deployContract);

  const governing = (name: string, summary: string): Command =>
    shared(name, summary).requiredOption("--contract <address>", "the contract");

  action<Options>(governing("status", "Shows members, writers, logs and open proposals."), showStatus);

  const propose = governing("propose", "Proposes a change, and approves it on behalf of the sender's member.")
    .argument("<change>", "add-member, remove-member, add-writer, remove-writer or set-log-key")
    .argument("[address...]", "the account; for add-writer the member and the account; nothing for set-log-key")
    .option("--notary <url>", "set-log-key: register this notary's log, or change its key to the notary's current one")
    .option("--origin <name>", "set-log-key without --notary: the log's name")
    .option("--log-key <key>", "and its ES256 key: a PEM file, or its text from `attestry key list`")
    .addHelpText(
      "after",
      examples(
        ["attestry ledger propose add-member 0xMEMBER --ledger URL --contract 0x5FbD…", "adds an agency"],
        ["attestry ledger propose add-writer 0xMEMBER 0xACCOUNT --ledger URL --contract 0x5FbD…", "and its notary"],
        [
          "attestry ledger propose set-log-key --notary http://127.0.0.1:8080 --ledger URL --contract 0x5FbD…",
          "registers a log, or replaces its key when that is lost",
        ],
      ),
    );
  action<Options>(propose, (context, options, change, addresses) =>
    proposeChange(context, options, change as string, addresses as readonly string[]),
  );

  const approve = governing("approve", "Approves another member's proposal.").argument(
    "<proposal>",
    "its id, from attestry ledger status",
  );
  action<Options>(approve, (context, options, id) => approveChange(context, options, parseProposalId(id as string)));

  const rotate = governing("rotate-log-key", "Replaces a log's key, with a signature of the current one.")
    .requiredOption("--origin <name>", "the log's name")
    .requiredOption("--present <file>", "its current private key (keys/log-es256.pem of its notary)")
    .requiredOption("--log-key <key>", "its next ES256 key: a PEM file, or its text from `attestry key list`")
    .option("--passphrase-file <file>", "file with the current key's passphrase (or set ATTESTRY_PASSPHRASE)");
  action<Options>(rotate, rotateLogKey);

  addChaincode(command);
  addCordapp(command);
  const trust = command
    .command("trust")
    .summary("Prints the trust file entry for a Corda network.")
    .description(
      'Prints the trust file entry for a Corda network, under "ledgers": its notary and members with their keys. Ask a second ' +
        "member to confirm them.",
    )
    .requiredOption("--corda <url=token>", "the bridge of a member's node, and a file with its token")
    .option("--name <text>", "the network's name (default: its notary's name)")
    .option("--json", "print one JSON object");
  action<TrustOptions>(trust, printTrust);

  const rules = shared(
    "approve-rules",
    "Approves the rules of a register that is on the ledger, for the sender's member.",
  )
    .argument("<register>", "its name: land")
    .requiredOption("--notary <url>", "the notary that keeps it");
  action<Options>(rules, (context, options, register) => approveRules(context, options, register as string));

  const resign = governing(
    "resign",
    "Gives up a role of the sender's own account; a member's writers are removed too.",
  );
  resign.argument("<role>", "member or writer");
  action<Options>(resign, (context, options, role) => resignRole(context, options, role as string));

  for (const one of [deploy, propose, rules])
    one
      .option("--server <url>", "the same as --notary")
      .on("option:server", (url: string) => one.setOptionValue("notary", url));
}

async function open(options: Options): Promise<{ evm: Evm; at: ContractAt; account: EvmAccount }> {
  const [evm, account] = [await loadEvm(), await senderOf(options)];
  const url = nodeUrl(options.ledger);
  const at = await evm.connect({ url, chainId: await evm.readChainId(url), contract: options.contract });
  return { evm, at, account };
}

function senderOf({ key, data }: Options): Promise<EvmAccount> {
  return openAccount(accountFile(key, dataFolder(data)), false);
}

async function printTrust({ output }: Context, { corda, name }: TrustOptions): Promise<ExitCode> {
  const { describeTrust, openBridge } = await import("@attestry/ledger/corda");
  const entry = describeTrust(await openBridge(await readBridge(corda)).readNetwork(), name);
  output.value(entry);
  output.line(JSON.stringify(entry, undefined, 2));
  return 0;
}

async function showAccount({ output }: Context, { key, data }: Options): Promise<ExitCode> {
  const path = accountFile(key, dataFolder(data));
  const { address } = await openAccount(path, true);
  output.value({ account: address, key: path });
  output.line(address);
  return 0;
}

async function deployContract({ output }: Context, options: Options): Promise<ExitCode> {
  const [evm, account] = [await loadEvm(), await senderOf(options)];
  const url = nodeUrl(options.ledger);
  const chainId = await evm.readChainId(url);
  const deployed = await evm.deployContract({
    url,
    chainId,
    account,
    ...(options.notary === undefined ? {} : { logs: [await readLog(serverUrl(options.notary))] }),
    ...(options.member === undefined ? {} : { members: options.member }),
    ...(options.writer === undefined ? {} : { writers: options.writer.map(parseWriter) }),
    ...(options.replaces === undefined ? {} : { replaces: options.replaces }),
  });
  output.value({ chainId, ...deployed });
  output.line(
    `The contract is at ${deployed.contract} on chain ${chainId} (block ${deployed.block}, ${deployed.gasUsed} gas).`,
  );
  output.note(`Anchor there: attestry up --ledger ${url} --contract ${deployed.contract}`);
  return 0;
}

function parseWriter(text: string): { member: string; account: string } {
  const [member, account, ...more] = text.split("=");
  if (member && account && more.length === 0) return { member, account };
  throw new AttestryError("USAGE", `--writer takes MEMBER=ACCOUNT, not "${text}".`);
}

async function showStatus({ output }: Context, options: Options): Promise<ExitCode> {
  const evm = await loadEvm();
  const url = nodeUrl(options.ledger);
  const at = await evm.connect({ url, chainId: await evm.readChainId(url), contract: options.contract });
  const consortium = await evm.readConsortium(at);
  output.value(consortium);
  for (const member of consortium.members) output.line(`member    ${member}`);
  for (const { member, account } of consortium.writers) output.line(`writer    ${account} of ${member}`);
  for (const { origin, size, key } of consortium.logs) {
    output.line(plain(`log       ${origin}, anchored up to ${size} entries, key ${describeKey(key)}`));
  }
  for (const proposal of consortium.proposals) {
    output.line(`proposal  ${proposal.id}: ${describeChange(proposal.action)}`);
    output.line(`          ${describeApprovals(proposal, consortium.members.length)}`);
  }
  return 0;
}

async function proposeChange(
  { output }: Context,
  options: Options,
  change: string,
  addresses: readonly string[],
): Promise<ExitCode> {
  const wanted = await parseChange(await loadEvm(), change, addresses, options);
  const { evm, at, account } = await open(options);
  return showDecision(wanted, await evm.proposeAction(at, account, wanted), output);
}

async function approveChange({ output }: Context, options: Options, id: Hex): Promise<ExitCode> {
  const { evm, at, account } = await open(options);
  const proposal = await evm.readProposal(at, id);
  return showDecision(proposal?.action, await evm.approveProposal(at, account, id), output);
}

async function rotateLogKey({ output }: Context, options: Options): Promise<ExitCode> {
  const { origin, publicKey: next } = await findLog(options);
  const { createFileSigner } = await import("@attestry/server");
  const present = await openWithPassphrase(options.passphraseFile, (passphrase) =>
    createFileSigner(options.present ?? "", { passphrase }),
  );
  const { evm, at, account } = await open(options);
  await evm.rotateLogKey(at, account, { origin, present, next });
  const key = evm.keyCoordinates({ publicKey: next });
  output.value({ origin, key });
  output.line(plain(`${origin} now signs its anchors with ${describeKey(key)}.`));
  return 0;
}

async function approveRules({ output }: Context, options: Options, register: string): Promise<ExitCode> {
  const notary = serverUrl(options.notary);
  const { createRegisterClient } = await import("@attestry/core/client");
  const { parseRules, partyOf } = await import("@attestry/core/register");
  const client = createRegisterClient({ url: notary });
  const agreed = (await client.proposals(register)).find(({ missing }) => missing.some(({ as }) => as === "ledger"));
  const rules = parseRules(agreed?.text ?? (await client.rules(register)).text);
  if (rules.ledger === undefined)
    throw new AttestryError("USAGE", `The register "${plain(register)}" is not on a ledger.`);
  const [evm, account, { publicKey }] = [await loadEvm(), await senderOf(options), await readLog(notary)];
  const at = { url: nodeUrl(options.ledger), chainId: rules.ledger.chainId, account, finality: 0 };
  const ledger = await evm.openRegisterLedger(at, `0x${rules.ledger.contract}`, partyOf(publicKey));
  const isInForce = await ledger.follow(rules).then(
    () => true,
    (error: unknown) => {
      if (isAttestryError(error) && error.data["reason"] === "rules-unapproved") return false;
      throw error;
    },
  );
  output.value({ register, version: rules.version, isInForce });
  const others = isInForce ? "They are in force on the ledger." : "Other members have to approve them, too.";
  output.line(`Version ${rules.version} of the rules of ${plain(register)} is approved. ${others}`);
  return 0;
}

async function resignRole({ output }: Context, options: Options, role: string): Promise<ExitCode> {
  if (role !== "member" && role !== "writer")
    throw new AttestryError("USAGE", `"${plain(role)}" is not a role. The roles are member and writer.`);
  const { evm, at, account } = await open(options);
  await evm.resignRole(at, account, role);
  output.value({ account: account.address, role });
  output.line(`${account.address} is no longer a ${role}.`);
  return 0;
}

function showDecision(change: ConsortiumAction | undefined, decision: Decision, output: Output): ExitCode {
  output.value({ ...decision, ...(change && { action: change }) });
  const { executed, approvals, members, id } = decision;
  output.line(
    executed
      ? `Approved and carried out: ${describeChange(change)}.`
      : `Proposal ${id}, ${describeChange(change)}: ${approvals} of ${members} members have approved so far.`,
  );
  return 0;
}
