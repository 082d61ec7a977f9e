/** `@attestry/ledger/evm`: the driver for Ethereum, Quorum, Besu, and functions to deploy and manage its contract. */

export { type Address, type ContractRef, type Hex, keyCoordinates } from "./anchors-contract.ts";
export { type ConnectOptions, connect, parseAddress, readChainId } from "./connect-contract.ts";
export {
  approveProposal,
  type Consortium,
  type ConsortiumAction,
  type Decision,
  hasLogKey,
  hasOtherLogKey,
  isWriter,
  type LogKey,
  type Proposal,
  proposeAction,
  readConsortium,
  readProposal,
  resignRole,
  rotateLogKey,
} from "./consortium.ts";
export type { Role } from "./contract-errors.ts";
export { type Deployment, type DeployOptions, deployContract } from "./deploy-contract.ts";
export { createAccount, createAccountFile, type EvmAccount, openAccountFile } from "./evm-account.ts";
export { createEvmLedger, type EvmLedgerOptions } from "./evm-ledger.ts";
export { withMaxGasPrice } from "./fee-ceiling.ts";
export type { Finality } from "./finality.ts";
export { contractInFirstBlock } from "./genesis-contract.ts";
export { type ContractRules, readContractRules } from "./register/contract-rules.ts";
export { deployRegister, type EvmRegisterOptions, openRegisterLedger } from "./register/evm-register.ts";
export { createChainClient, type Nodes } from "./rpc-client.ts";
export { createTrialCall } from "./trial-call.ts";
export { findValidators, readValidatorSets } from "./validators.ts";
export { type Vote, voteTogether } from "./vote.ts";
