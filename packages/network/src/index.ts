/** `@attestry/network`: ledger networks of several organizations, from a plan to running nodes. */
export { notaryOnAzure } from "./deploy/azure/alone.ts";
export { portalLink } from "./deploy/azure/portal-link.ts";
export { type WrittenFiles, writeFiles } from "./files.ts";
export { checkEmpty } from "./folder.ts";
export { installProgram, type ProgramName } from "./install/install.ts";
export {
  type ChainAccess,
  type ChannelAccess,
  type LedgerAccess,
  type MemberAccess,
  type Registration,
  type StartedNetwork,
  targetNames,
} from "./kind.ts";
export { listKinds } from "./kinds.ts";
export {
  acceptMember,
  type JoinOptions,
  joinNetwork,
  removeMember,
  renewMember,
  replaceNode,
  type Vote,
  writeInvitation,
} from "./membership.ts";
export { createNetwork, openFolder, openMember, startNetwork, stopNetwork } from "./network.ts";
export { nodesOf, type Plan, planFields } from "./plan.ts";
export { makePlan, type PlanOptions, parsePlan } from "./read-plan.ts";
export { assessPlan, type Resilience } from "./resilience.ts";
export { type NodeStatus, readStatus, type StatusOptions } from "./status.ts";
export { restartNodes, type Upgrade, upgradeNext } from "./upgrade.ts";
