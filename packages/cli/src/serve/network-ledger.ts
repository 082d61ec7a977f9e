/** Anchoring on a network that `attestry network` runs: its nodes, its contract and the member's keys are in its folder. */
import { resolve } from "node:path";
import { AttestryError } from "@attestry/core";
import type { ChainAccess, MemberAccess } from "@attestry/network";
import type { EvmLedgerSettings, LedgerConfig } from "@attestry/server";
import { createFailoverLedger } from "./failover-ledger.ts";

/** A member's access to its network, and who signs for that network. */
interface LoadedNetwork
  extends Required<Pick<LedgerConfig & EvmLedgerSettings, "readMembers" | "readMemberNames" | "readValidatorSets">> {
  readonly access: MemberAccess;
}

/** @throws NOT_FOUND, USAGE if the folder has no such member's keys, UNAVAILABLE_LEDGER if its nodes do not run */
export async function loadNetwork(folder: string, member: string | undefined): Promise<LoadedNetwork> {
  const { openMember, readMemberNames, readMemberSigners, readValidatorSets } = await import("@attestry/network");
  const path = resolve(folder);
  return {
    access: await openMember(path, member),
    readMembers: () => readMemberSigners(path),
    readMemberNames: () => readMemberNames(path),
    readValidatorSets: () => readValidatorSets(path),
  };
}

type NetworkLedgerOptions = Omit<EvmLedgerSettings, "url" | "contract" | "account">;

type ServerModule = Pick<typeof import("@attestry/server"), "evmLedger" | "fabricLedger" | "defaultSchedule">;

export function createNetworkLedger(
  server: ServerModule,
  { access, readMembers, ...readers }: LoadedNetwork,
  options: NetworkLedgerOptions,
): LedgerConfig {
  return { ...createLedgerOfKind(server, access, { ...options, ...readers }), readMembers };
}

function createLedgerOfKind(server: ServerModule, access: MemberAccess, options: NetworkLedgerOptions): LedgerConfig {
  if ("contract" in access) return createEvmNetworkLedger(server.evmLedger, access, options);
  if ("gateways" in access) {
    const peers = access.gateways.map((gateway) => server.fabricLedger({ ...options, ...gateway }));
    return createFailoverLedger(peers as [LedgerConfig, ...LedgerConfig[]]);
  }
  const { everyMs, everyEntries } = { ...server.defaultSchedule, ...options };
  return { ...access, kind: "ledger", everyMs, everyEntries };
}

function createEvmNetworkLedger(
  evmLedger: (options: EvmLedgerSettings) => LedgerConfig,
  access: ChainAccess,
  options: NetworkLedgerOptions,
): LedgerConfig {
  const { url, urls: fallbackUrls, chainId, contract, account, finality } = access;
  const chain = { url, fallbackUrls, chainId, contract, account };
  const ledger = evmLedger({ ...(finality === undefined ? {} : { finality }), ...options, ...chain });
  return {
    ...ledger,
    async open(log) {
      const { registered, proposal } = await access.registerLog({ origin: log.origin, publicKey: log.receiptKey });
      if (registered) return ledger.open(log);
      const voteSummary =
        proposal === undefined ? "" : ` ${proposal.approvals} of ${proposal.members} members have approved.`;
      const approveCommand = `attestry network approve DIR ${proposal?.id ?? "…"}`;
      const message = `The network's members have yet to accept this server's log.${voteSummary} Each other member runs: ${approveCommand}`;
      throw new AttestryError("POLICY_LEDGER", message, { data: { reason: "log-unknown" } });
    },
  };
}
