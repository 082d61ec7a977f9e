/** `attestry ledger connect`: an account or identity for somebody's own program, and how it reaches the ledger. */
import { resolve } from "node:path";
import { AttestryError } from "@attestry/core";
import { createNotaryClient } from "@attestry/core/client";
import { poll } from "@attestry/core/internal/every";
import type { ProgramConnection } from "@attestry/network";
import type { Command } from "commander";
import { type CommandContext, type ExitCode, setAction } from "../command.ts";
import { addExamplesHelp, addNotesHelp } from "../help.ts";
import { loadNetworkModule } from "../network/network-command.ts";
import { addOptions, type OptionsOf, serverFlag } from "../option-table.ts";
import { isLoopback, serverUrl } from "../settings/cli-settings.ts";
import { sanitize } from "../terminal/output.ts";
import { describeForTools, findBuiltInChain, isBuiltInChain } from "./chain-for-tools.ts";

const flags = {
  "--network <dir>": "the folder of a network from attestry network (default: the server's built-in chain)",
  "--member <name>": "with --network: whose node it uses (default: the first member whose keys are there)",
  ...serverFlag,
  "--data <dir>": "the data folder whose server is the default for --server",
  "--json": "print one JSON object",
};

type Options = OptionsOf<typeof flags>;

const notes: readonly string[] = [
  "Running it again keeps the key, and brings connection.json up to date. The built-in chain has a new URL after " +
    "each start of the server.",
  "On geth, the member's account funds the new one, once. On Besu, the account is added to maySend in the plan.",
  "On Fabric, the member's authority issues a client's certificate for ten years. No command revokes it.",
];

const chainStartTimeoutMs = 60_000;

export function addConnect(ledger: Command): void {
  const command = ledger
    .command("connect")
    .summary("Gives your own program an account that may send, and writes how it reaches the ledger.")
    .description(
      "Gives your own program an account that may send, or an identity on Fabric. Writes its key and connection.json " +
        "into the folder. The account has no vote, and cannot anchor. More in docs/reference/ledgers-reference.md#connect-other-tools.",
    )
    .argument("<folder>", "where to write the files");
  addOptions(command, flags);
  addExamplesHelp(command, {
    "attestry ledger connect ledger": "on the built-in chain of the server on this machine",
    "attestry ledger connect ledger --network consortium": "on your network",
  });
  addNotesHelp(command, notes);
  setAction(command, connect);
}

async function connect({ output }: CommandContext, options: Options, folder: string): Promise<ExitCode> {
  const { network, member } = options;
  if (network === undefined && member !== undefined) throw new AttestryError("USAGE", "--member needs --network.");
  const connection =
    network === undefined
      ? await connectToBuiltInChain(serverUrl(options.server), resolve(folder))
      : await (await loadNetworkModule()).connectProgram(resolve(network), { folder: resolve(folder), member });
  const { account, chain, files, next } = connection;
  output.printJson(connection);
  output.line(sanitize(`Your program sends as ${account}.`));
  if (chain !== undefined) output.line(sanitize(`For your tools: ${describeForTools(chain)}.`));
  for (const file of files) output.line(sanitize(`  ${file}`));
  if (next !== undefined) output.note(sanitize(next));
  return 0;
}

export async function connectToBuiltInChain(server: string, folder: string): Promise<ProgramConnection> {
  const advice = "For a network, add --network with its folder.";
  if (!isLoopback(server))
    throw new AttestryError("USAGE", `A built-in chain is reachable only from its server's own machine. ${advice}`);
  const notary = createNotaryClient({ url: server });
  const readChain = async () => {
    const place = (await notary.status()).anchoring?.places.find(isBuiltInChain);
    if (place === undefined)
      throw new AttestryError("USAGE", `The server at ${server} has no built-in chain. ${advice}`);
    return findBuiltInChain(place);
  };
  // A notary answers before its chain has started.
  const deadline = Date.now() + chainStartTimeoutMs;
  const chain = await poll(readChain, (found) => found !== undefined || Date.now() > deadline, 250);
  if (chain === undefined)
    throw new AttestryError("UNAVAILABLE_LEDGER", "The built-in chain has not started. See attestry status.");
  const [{ connectToChain }, { fundOnAnvil }] = await Promise.all([loadNetworkModule(), import("@attestry/ledger")]);
  return connectToChain(folder, chain, (account) => fundOnAnvil(chain, account).then(() => undefined));
}
