/**
 * Deploys the anchor chaincode to a channel (`peer/lifecycle/lifecycle.proto`). Each step is skipped if already done.
 */

import { fallbackIf, hasCode } from "@attestry/core/internal/fallback";
import { buildMessage, decodeMessage, encodeMessage, type Fields, lifecycle } from "@attestry/ledger/fabric-messages";
import { type AdminClient, queryPeer, transact } from "./admin-client.ts";
import type { ChaincodeCall } from "./administrator.ts";
import { type ChaincodePackage, chaincodeName } from "./chaincode.ts";

type ChaincodeDefinition = Fields<lifecycle.CommitChaincodeDefinitionArgs>;

const createLifecycleCall = (name: string, message: Uint8Array = new Uint8Array()): ChaincodeCall => [
  "_lifecycle",
  name,
  message,
];

export async function installChaincode(client: AdminClient, chaincode: ChaincodePackage): Promise<void> {
  const responseBytes = await queryPeer(client, "", createLifecycleCall("QueryInstalledChaincodes"));
  const installedChaincodes = decodeMessage(
    lifecycle.QueryInstalledChaincodesResult,
    responseBytes,
  ).getInstalledChaincodesList();
  if (installedChaincodes.some((candidate) => candidate.getPackageId() === chaincode.id)) return;
  const message = encodeMessage(lifecycle.InstallChaincodeArgs, { chaincodeInstallPackage: chaincode.packageBytes });
  await queryPeer(client, "", createLifecycleCall("InstallChaincode", message));
}

const replacedPackageAdvice =
  "Your organization had approved another package of the chaincode, and has now approved this version's. If attestry " +
  "network status says that the chaincode does not answer, install the nodes again from new files (attestry network " +
  "files), or stop and start a trial.";

/**
 * Approves the chaincode for each of these members, and commits it once more than half of all members have approved it.
 * A member that has approved another package approves this one instead, which needs no other member.
 * @returns the remaining steps, if any
 */
export async function approveChaincode(
  clients: readonly [AdminClient, ...AdminClient[]],
  { id }: ChaincodePackage,
): Promise<string | undefined> {
  const [firstClient] = clients;
  const committedDefinition = await readDefinition(firstClient);
  // Without its own endorsement policy the chaincode uses the channel's: a majority endorses.
  const definition = committedDefinition ?? { sequence: 1, name: chaincodeName, version: "1" };
  const localPackage = buildMessage(lifecycle.ChaincodeSource.Local, { packageId: id });
  const source = buildMessage(lifecycle.ChaincodeSource, { localPackage });
  const approval = encodeMessage(lifecycle.ApproveChaincodeDefinitionForMyOrgArgs, { ...definition, source });
  let hasReplacedPackage = false;
  for (const client of clients) {
    const approvedId = await readApprovedPackageId(client, definition);
    if (approvedId === id) continue;
    hasReplacedPackage ||= approvedId !== undefined;
    await transact(client, createLifecycleCall("ApproveChaincodeDefinitionForMyOrg", approval), [
      client.administrator.organisation,
    ]);
  }
  if (committedDefinition !== undefined) return hasReplacedPackage ? replacedPackageAdvice : undefined;
  const lastClient = clients.at(-1) ?? firstClient; // this client's peer already has the block with the last approval
  const readinessCall = createLifecycleCall(
    "CheckCommitReadiness",
    encodeMessage(lifecycle.CheckCommitReadinessArgs, definition),
  );
  const readiness = decodeMessage(
    lifecycle.CheckCommitReadinessResult,
    await queryPeer(lastClient, lastClient.channel, readinessCall),
  );
  const approvals = readiness.getApprovalsMap().getEntryList();
  const approvingOrganisations = approvals.filter(([, approves]) => approves).map(([organisation]) => organisation);
  if (2 * approvingOrganisations.length <= approvals.length) {
    return `${approvingOrganisations.length} of ${approvals.length} members have approved the chaincode. Anchors wait until more than half have run attestry network up.`;
  }
  const commit = encodeMessage(lifecycle.CommitChaincodeDefinitionArgs, definition);
  await transact(lastClient, createLifecycleCall("CommitChaincodeDefinition", commit), approvingOrganisations);
  return undefined;
}

/**
 * Why this peer endorses no anchors and who must act, as text that the caller completes with a command. Undefined if
 * the peer endorses anchors.
 */
export async function findMissingApproval(client: AdminClient, { id }: ChaincodePackage): Promise<string | undefined> {
  const committedDefinition = await readDefinition(client);
  if (committedDefinition === undefined) return "the chaincode is not committed. More than half of the members run";
  const approvedId = await readApprovedPackageId(client, committedDefinition);
  if (approvedId === undefined) return "its member has not approved the chaincode. Run";
  return approvedId === id ? undefined : "its member has approved another package of the chaincode. Run";
}

/** The chaincode definition that the members committed, through this module or by hand. */
async function readDefinition(client: AdminClient): Promise<ChaincodeDefinition | undefined> {
  const responseBytes = await queryPeer(client, client.channel, createLifecycleCall("QueryChaincodeDefinitions"));
  const definitions = decodeMessage(
    lifecycle.QueryChaincodeDefinitionsResult,
    responseBytes,
  ).getChaincodeDefinitionsList();
  const found = definitions.find((candidate) => candidate.getName() === chaincodeName);
  if (found === undefined) return undefined;
  return {
    sequence: found.getSequence(),
    name: chaincodeName,
    version: found.getVersion(),
    endorsementPlugin: found.getEndorsementPlugin(),
    validationPlugin: found.getValidationPlugin(),
    validationParameter: found.getValidationParameter_asU8(),
    collections: found.getCollections(),
    initRequired: found.getInitRequired(),
  };
}

/** Undefined if the client's organization has not approved the definition, and empty if it did so without a package. */
async function readApprovedPackageId(
  client: AdminClient,
  { name, sequence }: ChaincodeDefinition,
): Promise<string | undefined> {
  const queryArguments = encodeMessage(lifecycle.QueryApprovedChaincodeDefinitionArgs, { name, sequence });
  const queryPromise = queryPeer(
    client,
    client.channel,
    createLifecycleCall("QueryApprovedChaincodeDefinition", queryArguments),
  );
  const responseBytes = await queryPromise.catch(fallbackIf(hasCode("POLICY_LEDGER"), undefined));
  if (responseBytes === undefined) return undefined;
  const approval = decodeMessage(lifecycle.QueryApprovedChaincodeDefinitionResult, responseBytes);
  return approval.getSource()?.getLocalPackage()?.getPackageId() ?? "";
}
