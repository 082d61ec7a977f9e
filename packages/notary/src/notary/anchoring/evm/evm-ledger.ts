/** A contract on an EVM chain as a ledger that a log can be anchored on, and that hosts registers. */
import { AttestryError, isAttestryError } from "@attestry/core";
import { fallbackIf } from "@attestry/core/internal/fallback";
import type { EvmAccount, EvmRegisterOptions, Nodes } from "@attestry/ledger/evm";
import type { LedgerConfig, OpenLedger, RegisterHost, Schedule } from "../ledger-config.ts";
import { hostOf, scheduleOf } from "../ledger-settings.ts";
import { toStoredLedgerName } from "./stored-ledger-name.ts";

export type Evm = typeof import("@attestry/ledger/evm");

/** The driver loads slowly, so it is loaded on first use. */
export const loadEvm = (): Promise<Evm> => import("@attestry/ledger/evm");

export interface EvmLedgerSettings extends Partial<Schedule> {
  /** The node's address; may contain a user name and password. */
  readonly url: string;
  /** Other nodes of the same chain, in order of preference. They take over while that node fails or lags. */
  readonly fallbackUrls?: readonly string[];
  /** The chain that the node must be on. Default: the one that it reports at first contact. */
  readonly chainId?: number;
  readonly contract: string;
  /** The account that sends the anchors. The contract must allow it to write. */
  readonly account: EvmAccount;
  readonly finality?: "finalized" | number;
  /** The most that is paid for a unit of gas: gwei, as a decimal number. Default: 50. */
  readonly maxGasPrice?: string | undefined;
  /** The names of the contract's members, by their accounts in lower case. */
  readMemberNames?(): Promise<ReadonlyMap<string, string>>;
  /** The addresses of the chain's validators at different times. Default: those in the node's first and newest block. */
  readValidatorSets?(): Promise<readonly (readonly string[])[]>;
}

/** @throws USAGE for an invalid address */
export function evmLedger(options: EvmLedgerSettings): LedgerConfig {
  const { url, fallbackUrls = [], finality } = options;
  const contract = checkContract(options.contract);
  const registerHost = Promise.withResolvers<RegisterHost>();
  let sharedClient: Nodes | undefined; // anchors and registers send from one account, so they must see the same nonces
  return {
    registers: registerHost.promise,
    name: `${hostOf(url)} ${contract}`,
    kind: "ledger",
    url,
    ...scheduleOf(options),
    async open(): Promise<OpenLedger> {
      const evm = await loadEvm();
      const { createEvmLedger, readChainId } = evm;
      const account = evm.withMaxGasPrice(options.account, options.maxGasPrice);
      sharedClient ??= evm.createChainClient([url, ...fallbackUrls], { chainId: options.chainId, contract });
      const nodes = sharedClient;
      const chainId = options.chainId ?? (await readChainId(nodes));
      const host = createRegisterHost(evm, { url: nodes, chainId, account, finality }, contract);
      registerHost.resolve(withMemberNames(host, options.readMemberNames));
      const ledger = createEvmLedger({
        name: toStoredLedgerName(chainId, contract),
        url: nodes,
        chainId,
        contract,
        account,
        ...(finality === undefined ? {} : { finality }),
      });
      const entry = { kind: "evm", name: `chain ${chainId}`, chainId, contract: contract.toLowerCase() };
      const readValidatorSets = options.readValidatorSets ?? (() => evm.readValidatorSets(nodes));
      return {
        ledger,
        about: { chainId, contract, account: account.address },
        readTrustEntries: async () => (await readValidatorSets()).map((validators) => ({ ...entry, validators })),
      };
    },
  };
}

/** The reasons why a register needs a new contract: its address has no contract, or a contract of another version. */
const contractGoneReasons: readonly string[] = ["no-contract", "other-contract"];

function isContractGone(error: unknown): boolean {
  return isAttestryError(error) && contractGoneReasons.includes(String(error.data["reason"]));
}

/** A node that is still catching up lacks a contract too, and only the other nodes can show that it lags. */
async function checkAllNodes(evm: Evm, nodes: Nodes): Promise<void> {
  const problems = (await evm.createChainClient(nodes, {}).listNodeProblems?.()) ?? [];
  if (problems.length === 0) return;
  const message = "A node lacks the register's contract. A new one is deployed only while all nodes are in order.";
  throw new AttestryError("UNAVAILABLE_LEDGER", [message, ...problems].join(" "));
}

/**
 * @param consortium The anchor contract, whose members also vote on the registers' rules.
 * @param getDeployer Returns the account that deploys a new contract. Default: `options.account`.
 */
export function createRegisterHost(
  evm: Evm,
  options: EvmRegisterOptions,
  consortium: string,
  getDeployer: () => Promise<EvmAccount> = async () => options.account,
): RegisterHost {
  return {
    async openRegister(knownAddresses, log) {
      for (const { contract } of knownAddresses.filter(({ chainId }) => chainId === options.chainId)) {
        const openKnown = () => evm.openRegisterLedger(options, `0x${contract}`, log);
        const ledger = await openKnown()
          .catch(async (error: unknown) => {
            if (!isAttestryError(error) || error.data["reason"] !== "no-contract") throw error;
            await checkAllNodes(evm, options.url);
            return openKnown();
          })
          .catch(fallbackIf(isContractGone, undefined));
        if (ledger !== undefined) return ledger;
      }
      const deployedContract = await evm.deployRegister({ ...options, account: await getDeployer() }, consortium);
      return evm.openRegisterLedger(options, deployedContract, log);
    },
  };
}

function withMemberNames(host: RegisterHost, readNames: EvmLedgerSettings["readMemberNames"]): RegisterHost {
  return {
    async openRegister(...args) {
      const ledger = await host.openRegister(...args);
      return {
        ...ledger,
        async readMissingApprovals(rules) {
          const missing = await ledger.readMissingApprovals?.(rules);
          const names = missing && (await readNames?.());
          return (
            missing && {
              ...missing,
              members: missing.members.map((account) => names?.get(account.toLowerCase()) ?? account),
            }
          );
        },
      };
    },
  };
}

function checkContract(text: string): string {
  if (/^0x[0-9a-fA-F]{40}$/.test(text)) return text;
  throw new AttestryError("USAGE", `"${text}" is not a contract address: 0x and 40 hexadecimal digits.`);
}
