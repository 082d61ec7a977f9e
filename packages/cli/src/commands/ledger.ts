/** `attestry ledger`: deploys the AttestryAnchors contract and manages who may anchor. */
import type { Command } from "commander";
import { type CommandContext, type ExitCode, setAction } from "../command.ts";
import { addExamplesHelp, addNotesHelp } from "../help.ts";
import { addChaincode } from "../ledger/chaincode.ts";
import { addConnect } from "../ledger/connect.ts";
import { parseProposalId } from "../ledger/consortium-changes.ts";
import {
  approveChange,
  type ContractOptions,
  deployContract,
  proposeChange,
  resignRole,
  rotateLogKey,
  showAccount,
  showStatus,
} from "../ledger/contract-commands.ts";
import { addCordapp } from "../ledger/cordapp.ts";
import { readCordaBridgeOptions } from "../serve/configure-ledgers.ts";

interface TrustOptions {
  readonly corda: string;
  readonly name?: string;
}

const accountNotes: readonly string[] = [
  "To replace the account: run this with --key NEW, and have the new account voted in. Then set ledgerKey to NEW, " +
    "restart the server, and have the old account voted out.",
];

const deployNotes: readonly string[] = [
  "If the node needs a password, put it into the node's URL.",
  "A server calls the node four times a minute, and every two seconds while an anchor waits.",
  'A server refuses a contract with other code. In a clone, "node packages/ledger/src/evm/compile.ts" reproduces the ' +
    "bytecode.",
  "To keep registers on the ledger, a Reth node needs --rpc.eth-proof-window 256.",
];

const dryRunHelp = "send no vote; show the change, and the command that votes for exactly that";

const approveRulesNotes: readonly string[] = [
  "It checks the officers' signatures against the rules that the contract has, so name your own node.",
  "That check fails for a server that was restored to older rules than the ledger's. Restore a newer backup. If that is " +
    "not possible, confirm the long id and the holders of all positions with the officers themselves, and add --unchecked.",
];

export function configure(command: Command): void {
  command.description(
    "Deploys the contract that stores anchors, and manages who may write to it. Members, writers and logs are changed by a " +
      "majority of the members: one proposes, others approve. More in docs/reference/ledgers-reference.md#who-may-anchor.",
  );
  const accountCommand = command
    .command("account")
    .summary("Shows the address of the sending account, and creates its key if there is none.")
    .description(
      "Shows the address of the sending account, which must be a writer and, on some chains, needs funds. Its key is " +
        "created if there is none.",
    )
    .option("--key <file>", "its key (default: keys/ledger.key in the data folder)")
    .option("--data <dir>", "data folder (default: $ATTESTRY_DATA or ~/.attestry)")
    .option("--json", "print one JSON object");
  addExamplesHelp(accountCommand, { "attestry ledger account": "the address to fund, if the chain has fees" });
  addNotesHelp(accountCommand, accountNotes);
  setAction<ContractOptions>(accountCommand, showAccount);

  const addLedgerCommand = (name: string, summary: string): Command =>
    command
      .command(name)
      .summary(summary)
      .description(summary)
      .requiredOption(
        "--ledger <url>",
        "a node of the ledger (JSON-RPC); repeat it for nodes that take over",
        (url: string, earlier: readonly string[] = []) => [...earlier, url],
      )
      .option("--key <file>", "key of the sending account (default: keys/ledger.key in the data folder)")
      .option(
        "--max-gas-price <gwei>",
        "the most that it pays for a unit of gas (default: the server's setting, or 50)",
      )
      .option("--data <dir>", "data folder (default: $ATTESTRY_DATA or ~/.attestry)")
      .option("--json", "print one JSON object");

  const deployCommand = addLedgerCommand("deploy", "Deploys the contract: a new one, or a replacement.")
    .option("--notary <url>", "register this server's log and its key in the contract")
    .option("--member <address...>", "the first members (default: those of the replaced contract, or the sender)")
    .option("--writer <member=account...>", "accounts that anchor, each with its member (default: the sender)")
    .option("--replaces <address>", "copy this contract's logs, members and writers");
  addExamplesHelp(deployCommand, {
    "attestry ledger deploy --ledger http://127.0.0.1:8545 --notary http://127.0.0.1:8080":
      "prints the contract's address for attestry up --contract",
  });
  addNotesHelp(deployCommand, deployNotes);
  setAction<ContractOptions>(deployCommand, deployContract);

  const addContractCommand = (name: string, summary: string): Command =>
    addLedgerCommand(name, summary).requiredOption("--contract <address>", "the contract");

  const statusCommand = addContractCommand("status", "Shows members, writers, logs and open proposals.");
  addExamplesHelp(statusCommand, {
    "attestry ledger status --ledger http://node.example:8545 --contract 0x5FbD…":
      "members, writers, logs and proposals",
  });
  setAction<ContractOptions>(statusCommand, showStatus);

  const proposeCommand = addContractCommand(
    "propose",
    "Proposes a change, and approves it on behalf of the sender's member.",
  )
    .argument("<change>", "add-member, remove-member, add-writer, remove-writer or set-log-key")
    .argument("[address...]", "the account; for add-writer the member and the account; nothing for set-log-key")
    .option("--notary <url>", "set-log-key: register this server's log, or change its key to the server's current one")
    .option("--origin <name>", "set-log-key without --notary: the log's name")
    .option("--log-key <key>", "and its ES256 key: a PEM file, or its text from `attestry key list`");
  addExamplesHelp(proposeCommand, {
    "attestry ledger propose add-member 0xMEMBER --ledger URL --contract 0x5FbD…": "adds an agency",
    "attestry ledger propose add-writer 0xMEMBER 0xACCOUNT --ledger URL --contract 0x5FbD…": "and its server",
    "attestry ledger propose set-log-key --notary http://127.0.0.1:8080 --ledger URL --contract 0x5FbD…":
      "registers a log, or replaces its key if the key is lost",
  });
  addNotesHelp(proposeCommand, ["Once a member is removed, its writers and its approvals no longer count."]);
  setAction(proposeCommand, proposeChange);

  const approveCommand = addContractCommand("approve", "Approves another member's proposal.").argument(
    "<proposal>",
    "its id, from attestry ledger status",
  );
  approveCommand.option("--dry-run", dryRunHelp);
  addExamplesHelp(approveCommand, {
    "attestry ledger approve --ledger http://node.example:8545 --contract 0x5FbD… 0xPROPOSAL": "your member's vote",
  });
  setAction<ContractOptions>(approveCommand, ({ output }, _, id) =>
    approveChange(approveCommand, output, parseProposalId(id as string)),
  );

  const rotateCommand = addContractCommand(
    "rotate-log-key",
    "Replaces a log's key, with a signature of the current one.",
  )
    .requiredOption("--origin <name>", "the log's name")
    .requiredOption("--present <file>", "its current private key (keys/log-es256.pem on its server)")
    .requiredOption("--log-key <key>", "its next ES256 key: a PEM file, or its text from `attestry key list`")
    .option("--passphrase-file <file>", "file with the current key's passphrase (or set ATTESTRY_PASSPHRASE)");
  const rotateExample =
    "attestry ledger rotate-log-key --ledger http://node.example:8545 --contract 0x5FbD… " +
    "--origin records.example.gov/log --present old.pem --log-key new.pem";
  addExamplesHelp(rotateCommand, { [rotateExample]: "the current key signs the change" });
  setAction<ContractOptions>(rotateCommand, rotateLogKey);

  addTrial(command);
  addConnect(command);
  addChaincode(command);
  addCordapp(command);
  const trustCommand = command
    .command("trust")
    .summary("Prints the trust file entry for a Corda network.")
    .description(
      'Prints the trust file entry for a Corda network, under "ledgers": its notary and members with their keys. Ask a second ' +
        "member to confirm them.",
    )
    .requiredOption("--corda <url=token>", "the bridge of a member's node, and a file with its token")
    .option("--name <text>", "the network's name (default: the name of its Corda notary)")
    .option("--json", "print one JSON object");
  addExamplesHelp(trustCommand, {
    "attestry ledger trust --corda https://bridge.example.gov:8443=bridge.token":
      "the network's entry for a trust file",
  });
  setAction<TrustOptions>(trustCommand, printTrust);

  const approveRulesCommand = addLedgerCommand(
    "approve-rules",
    "Approves the rules of a register that is on the ledger, for the sender's member.",
  )
    .argument("<register>", "its name: land")
    .argument("[proposal]", "the id that you were sent (default: the rules that are waiting for the ledger)")
    .requiredOption("--notary <url>", "the server that keeps the register")
    .option("--dry-run", dryRunHelp)
    .option("--unchecked", "vote without checking the officers' signatures; needs the long id");
  addExamplesHelp(approveRulesCommand, {
    "attestry ledger approve-rules land 5a0c91 --ledger URL --notary https://records.example.gov --dry-run":
      "shows the change, and the command for your member's vote",
  });
  addNotesHelp(approveRulesCommand, approveRulesNotes);
  setAction<ContractOptions, [string, string | undefined]>(approveRulesCommand, async ({ output }, _, register, id) =>
    (await import("../ledger/approve-rules.ts")).approveRules(approveRulesCommand, output, register, id),
  );

  const resignCommand = addContractCommand(
    "resign",
    "Gives up a role of the sender's own account; a member's writers are removed too.",
  );
  resignCommand.argument("<role>", "member or writer");
  addExamplesHelp(resignCommand, {
    "attestry ledger resign writer --ledger http://node.example:8545 --contract 0x5FbD…":
      "this account can no longer anchor",
  });
  setAction(resignCommand, resignRole);

  for (const subcommand of [deployCommand, proposeCommand, approveRulesCommand])
    subcommand
      .option("--server <url>", "the same as --notary")
      .on("option:server", (url: string) => subcommand.setOptionValue("notary", url));
}

function addTrial(ledger: Command): void {
  const command = ledger
    .command("trial")
    .summary("Creates a contract project, and starts a ledger and a notary for it on this machine.")
    .description(
      "Creates a contract project, installs its libraries with npm, and starts three geth nodes and a notary for it. " +
        "Without geth, it uses the built-in chain. Run it again to continue. More in docs/develop/contracts.md.",
    )
    .argument("<dir>", "a new or empty folder, or the folder of an earlier trial")
    .option("--stop", "stop the nodes and the notary, and keep their data")
    .option("--json", "print one JSON object");
  addExamplesHelp(command, { "attestry ledger trial permits": "then, in that folder: npm run deploy" });
  setAction(command, async ({ output }, { stop }: { readonly stop?: boolean }, dir: string) => {
    const { startTrial, stopTrial } = await import("../ledger/trial/trial-command.ts");
    return (stop ? stopTrial : startTrial)(output, dir);
  });
}

async function printTrust({ output }: CommandContext, { corda, name }: TrustOptions): Promise<ExitCode> {
  const { describeTrust, openBridge } = await import("@attestry/ledger/corda");
  const entry = describeTrust(await openBridge(await readCordaBridgeOptions(corda)).readNetwork(), name);
  output.printJson(entry);
  output.line(JSON.stringify(entry, undefined, 2));
  return 0;
}
