/** `@attestry/network`: ledger networks of several organizations, from a plan to running nodes. */

export { listNoticeSecrets } from "./deploy/azure/notice-secrets.ts";
export { portalLink } from "./deploy/azure/portal-link.ts";
export { formatParameterFile, standaloneNotaryFiles } from "./deploy/azure/standalone-notary.ts";
export { connectToChain } from "./evm/connect-evm-program.ts";
export { assembleNetwork, prepareFounder } from "./founding.ts";
export { installProgram, type ProgramName } from "./install/install-program.ts";
export { listPinWarnings } from "./install/program-pins.ts";
export { listKinds } from "./kind-registry.ts";
export {
  acceptMember,
  type JoinOptions,
  joinNetwork,
  removeMember,
  renewMember,
  replaceNode,
  type VoteOutcome,
  writeInvitation,
} from "./membership.ts";
export { checkEmpty, isLocalTrial } from "./network-folder.ts";
export {
  type ChainAccess,
  type ChainDescription,
  type ChannelAccess,
  type LedgerAccess,
  type LogRegistration,
  type MemberAccess,
  type ProgramConnection,
  type StartedNetwork,
  targetNames,
} from "./network-kind.ts";
export {
  connectProgram,
  createNetwork,
  loadNetworkFolder,
  openMember,
  readChainDescription,
  startNetwork,
  stopNetwork,
} from "./network-operations.ts";
export { areTrialNodes, hasRemoteNodes, type NetworkPlan, nodesOf, planFields } from "./network-plan.ts";
export { readMemberNames, readMemberSigners, readValidatorSets } from "./network-signers.ts";
export { type NodeStatus, readStatus, type StatusOptions } from "./network-status.ts";
export { findBesuUpgradeAdvice } from "./quorum/besu-versions.ts";
export { createPlan, type PlanOptions, parsePlan } from "./read-plan.ts";
export { assessPlan, type PlanUse, type Resilience } from "./resilience.ts";
export { restartNodes, type Upgrade, upgradeNext } from "./upgrade.ts";
export { type WrittenFiles, writeDeploymentFiles } from "./write-deployment-files.ts";
