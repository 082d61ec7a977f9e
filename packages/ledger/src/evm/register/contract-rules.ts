/** The rules that a register's contract has, for a member who checks a notary's word against its own node. */
import type { PublicKey } from "@attestry/core";
import { looseObject } from "@attestry/core/internal/schema";
import type { LedgerAddress, RegisterParty, Rules } from "@attestry/core/register";
import { decodeAbiParameters, encodeEventTopics, encodeFunctionData, getAbiItem } from "viem";
import artifact from "../../../contracts/AttestryRegister.json" with { type: "json" };
import { type Hex, keyCoordinates } from "../anchors-contract.ts";
import { connectToContract, parseAddress } from "../connect-contract.ts";
import { hasLogKey } from "../consortium.ts";
import { readEventPages } from "../event-pages.ts";
import type { Nodes } from "../rpc-client.ts";
import { callRpc, checkRpcResult, countSchema, hexSchema } from "../rpc-results.ts";
import { abi } from "./register-abi.ts";
import { encodeRuleTable, hashOfRules } from "./rule-table.ts";

export interface ContractRules {
  /** 0 before the first rules. */
  readonly version: number;
  /** Whether the contract has these rules and officials, with that key of the log. */
  matches(rules: Rules, logParty: RegisterParty): boolean;
  /** The log's key in the contract's rules. This searches the chain's events; undefined if the node has none. */
  findLogParty(): Promise<RegisterParty | undefined>;
  /** Whether the members' own contract has this key for the log. */
  isLogRegistered(origin: string, publicKey: PublicKey): Promise<boolean>;
}

/** @throws as `connect` */
export async function readContractRules(url: Nodes, { chainId, contract }: LedgerAddress): Promise<ContractRules> {
  const code = artifact.runtimeBytecode as Hex;
  const register = await connectToContract({ url, chainId, contract: `0x${contract}` }, "AttestryRegister", code);
  const { rpc, contract: to } = register;
  const callOf = (functionName: "rulesVersion" | "rulesHash" | "consortium"): object => ({
    to,
    data: encodeFunctionData({ abi, functionName }),
  });
  const version = await callRpc(rpc, countSchema, "eth_call", callOf("rulesVersion"), "latest");
  const hash = await callRpc(rpc, hexSchema, "eth_call", callOf("rulesHash"), "latest");
  const consortiumWord = await callRpc(rpc, hexSchema, "eth_call", callOf("consortium"), "latest");
  const anchorsContract = parseAddress(`0x${consortiumWord.slice(-40)}`);
  return {
    version,
    matches: (rules, logParty) => hashOfRules(encodeRuleTable(rules, logParty)) === hash,
    async findLogParty() {
      const [topic] = encodeEventTopics({ abi, eventName: "RulesInForce" });
      for await (const page of readEventPages(rpc, { address: to, topics: [topic], anchorsContract })) {
        if (page.length === 0) continue;
        const { data } = checkRpcResult(page.at(-1), looseObject({ data: hexSchema }), "the events");
        const [, rules] = decodeAbiParameters(getAbiItem({ abi, name: "RulesInForce" }).inputs, data);
        return rules.terms.log.slice(2);
      }
      return undefined;
    },
    isLogRegistered: (origin, publicKey) =>
      hasLogKey({ ...register, contract: anchorsContract }, origin, keyCoordinates({ publicKey })),
  };
}
