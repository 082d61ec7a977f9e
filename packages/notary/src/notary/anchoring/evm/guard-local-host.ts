/**
 * Refuses a register whose contract is on another notary's local chain. Each notary has a local chain of its own, so
 * the notaries of a database cannot share a contract there.
 */
import { AttestryError } from "@attestry/core";
import { isSameAddress } from "@attestry/core/register";
import type { Peers } from "../../peers/peers.ts";
import type { LedgerConfig, RegisterHost } from "../ledger-config.ts";

const foreignChainMessage =
  "The register's contract is on another notary's local chain. Give all notaries one ledger with --ledger " +
  "(docs/trust/ledgers.md#put-a-register-on-a-ledger). If that chain is lost, stop the other notaries, and start this one again.";

/**
 * The ledger as a host for registers' contracts. If there are other notaries, a local chain does not redeploy a
 * contract that it lacks: that would take the register away from the notary whose chain has the contract.
 */
export async function guardLocalHost(
  peers: Pick<Peers, "status"> | undefined,
  { isLocal }: Pick<LedgerConfig, "isLocal">,
  hostPromise: Promise<RegisterHost>,
): Promise<RegisterHost> {
  const host = await hostPromise;
  if (peers === undefined || isLocal !== true) return host;
  /**
   * The contracts that were found to be on another notary's chain. They are remembered because each attempt deploys a
   * contract, and because the other notary may only be restarting.
   */
  const foreignContracts = new Set<string | undefined>();
  return {
    async openRegister(knownAddresses, log) {
      const [currentAddress] = knownAddresses;
      if (!foreignContracts.has(currentAddress?.contract)) {
        const ledger = await host.openRegister(knownAddresses, log);
        if (
          currentAddress === undefined ||
          knownAddresses.some((address) => isSameAddress(address, ledger.address)) ||
          peers.status().running === 1
        )
          return ledger;
        foreignContracts.add(currentAddress.contract);
      }
      throw new AttestryError("POLICY_LEDGER", foreignChainMessage);
    },
  };
}
