/** Which members have approved a register's rules. */
import { encodeAbiParameters, encodeFunctionData, keccak256 } from "viem";
import { type Address, type ContractRef, type Hex, readContract } from "../anchors-contract.ts";
import { parseAddress } from "../connect-contract.ts";
import { callRpc, hexSchema, quantitySchema } from "../rpc-results.ts";
import { abi } from "./register-abi.ts";

export interface RuleApprovals {
  /** The members that have not approved. */
  readonly missingMembers: readonly Address[];
  /** How many of them must approve. */
  readonly needed: number;
}

/**
 * The storage slot of `RegisterRules._approved`, which has no getter. The layout is fixed, since a notary uses no contract
 * with other code. Searching the events would take a request for each range of the chain's blocks.
 */
const approvedSlot = 10n;

/** @param rulesHash as `hashOfRules` @throws UNAVAILABLE_LEDGER */
export async function readRuleApprovals(register: ContractRef, rulesHash: Hex): Promise<RuleApprovals> {
  const { rpc, contract: to } = register;
  const data = encodeFunctionData({ abi, functionName: "consortium" });
  const consortium = parseAddress(
    `0x${(await callRpc(rpc, hexSchema, "eth_call", { to, data }, "latest")).slice(-40)}`,
  );
  const members = await readContract({ ...register, contract: consortium }, "getMembers", []);
  const rulesSlot = keccak256(
    encodeAbiParameters([{ type: "bytes32" }, { type: "uint256" }], [rulesHash, approvedSlot]),
  );
  const approvals = await Promise.all(
    members.map((member) => {
      const slot = keccak256(encodeAbiParameters([{ type: "address" }, { type: "bytes32" }], [member, rulesSlot]));
      return callRpc(rpc, quantitySchema, "eth_getStorageAt", to, slot, "latest");
    }),
  );
  const missingMembers = members.filter((_, index) => approvals[index] === 0n);
  const majority = Math.floor(members.length / 2) + 1;
  return { missingMembers, needed: majority - (members.length - missingMembers.length) };
}
