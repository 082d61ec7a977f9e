/** A Hyperledger Fabric channel as a ledger that a log can be anchored on. */
import type { ChannelOptions, FabricLibraries } from "@attestry/ledger/fabric";
import { loadAddOn } from "@attestry/platform/internal/add-ons";
import type { LedgerConfig, OpenLedger, Schedule } from "./ledger-config.ts";

export interface FabricLedgerSettings extends Omit<ChannelOptions, "libraries">, Partial<Schedule> {}

/** A proof holds the channel's configuration, some 30 kB, so anchors are made less often than on other ledgers. */
const fabricSchedule: Schedule = { everyMs: 600_000, everyEntries: 1_000_000 };

/** @throws USAGE when its libraries are not installed */
export function fabricLedger({ everyMs, everyEntries, ...options }: FabricLedgerSettings): LedgerConfig {
  const libraries: FabricLibraries = {
    gateway: loadAddOn("fabric", "@hyperledger/fabric-gateway"),
    grpc: loadAddOn("fabric", "@grpc/grpc-js"),
  };
  const { channel, chaincode, organisation } = options;
  return {
    name: `channel ${channel} ${chaincode}`,
    kind: "ledger",
    everyMs: everyMs ?? fabricSchedule.everyMs,
    everyEntries: everyEntries ?? fabricSchedule.everyEntries,
    async open({ receiptKey }): Promise<OpenLedger> {
      const { createFabricLedger, openChannel, readFirstHash } = await import("@attestry/ledger/fabric");
      const readChannel = openChannel({ ...options, libraries });
      const firstBlock = await readFirstHash(readChannel, options.proofsFrom).finally(() => readChannel.close());
      // The name is the same for every peer of the channel, and differs for a channel of the same name on another
      // network.
      const name = `channel ${channel} ${chaincode} ${firstBlock.slice(0, 8)}`;
      const ledger = createFabricLedger({ ...options, libraries, name, logKey: receiptKey, firstBlock });
      const about = { channel, chaincode, configuration: `0x${firstBlock}`, account: organisation };
      const readTrustEntries = async () => {
        const configurations = (await ledger.readTrustedConfigurations()).map((hash) => `0x${hash}`);
        return [{ kind: "fabric", name, channel, chaincode, configurations }];
      };
      return { ledger, about, readTrustEntries, close: async () => ledger.close() };
    },
  };
}
