/**
 * Deploys the anchor chaincode to a channel (`peer/lifecycle/lifecycle.proto`). Each step is skipped if already done.
 */
import { isAttestryError } from "@attestry/core";
import { encodeProto, type ProtoField } from "@attestry/core/fabric";
import type { Call } from "./administrator.ts";
import { type Chaincode, chaincodeName } from "./chaincode.ts";
import { ask, type Client, transact } from "./client.ts";
import { inside } from "./configuration.ts";

type Message = Readonly<Record<number, ProtoField>>;

const lifecycle = (name: string, message: Message = {}): Call => ["_lifecycle", name, encodeProto(message)];

export async function installChaincode(client: Client, chaincode: Chaincode): Promise<void> {
  const installed = inside(await ask(client, "", lifecycle("QueryInstalledChaincodes"))).list(1);
  if (installed.some((one) => inside(one).text(1) === chaincode.id)) return;
  await ask(client, "", lifecycle("InstallChaincode", { 1: chaincode.package }));
}

/**
 * Approves it for each of these members, and commits it once more than half of all have.
 * @returns what is left to do, if anything
 */
export async function approveChaincode(
  clients: readonly [Client, ...Client[]],
  { id }: Chaincode,
): Promise<string | undefined> {
  const [first] = clients;
  const committed = await readDefinition(first);
  const definition = committed ?? { 1: 1, 2: chaincodeName, 3: "1" }; // the channel's own policy endorses: a majority
  for (const client of clients) {
    if (await hasApproved(client, definition)) continue;
    const approval = { ...definition, 9: encodeProto({ 2: encodeProto({ 1: id }) }) };
    await transact(client, lifecycle("ApproveChaincodeDefinitionForMyOrg", approval), [
      client.administrator.organisation,
    ]);
  }
  if (committed !== undefined) return undefined;
  const last = clients.at(-1) ?? first; // its peer has the block of the last approval
  const all = inside(await ask(last, last.channel, lifecycle("CheckCommitReadiness", definition))).list(1);
  const approving = all.filter((one) => inside(one).number(2) === 1).map((one) => inside(one).text(1));
  if (2 * approving.length <= all.length) {
    return `${approving.length} of ${all.length} members have approved the chaincode. Anchors wait until more than half have run attestry network up.`;
  }
  await transact(last, lifecycle("CommitChaincodeDefinition", definition), approving);
  return undefined;
}

/** As the members committed it, by these steps or by hand. */
async function readDefinition(client: Client): Promise<Message | undefined> {
  const all = inside(await ask(client, client.channel, lifecycle("QueryChaincodeDefinitions"))).list(1);
  const found = all.map((one) => inside(one)).find((one) => one.text(1) === chaincodeName);
  if (found === undefined) return undefined;
  const same = Object.fromEntries([3, 4, 5, 6, 7].map((field) => [field, found.bytes(field)]));
  return { 1: found.number(2), 2: chaincodeName, ...same, 8: found.number(8) };
}

async function hasApproved(client: Client, definition: Message): Promise<boolean> {
  try {
    await ask(
      client,
      client.channel,
      lifecycle("QueryApprovedChaincodeDefinition", { 1: chaincodeName, 2: definition[1] }),
    );
    return true;
  } catch (error) {
    if (isAttestryError(error) && error.code === "POLICY_LEDGER") return false;
    throw error;
  }
}
