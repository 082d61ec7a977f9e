/** One ledger over several peers of a Fabric channel, with failover to the next when a peer does not answer. */
import { isAttestryError } from "@attestry/core";
import type { Ledger } from "@attestry/ledger";
import type { LedgerConfig, OpenLedger } from "@attestry/server";

/** @param nodes one configuration for each node of the ledger, in order of preference */
export function createFailoverLedger(nodes: readonly [LedgerConfig, ...LedgerConfig[]]): LedgerConfig {
  const [first] = nodes;
  return {
    ...first,
    async open(log) {
      const connections = nodes.map((): Promise<OpenLedger> | undefined => undefined);
      let currentIndex = 0;
      const connectToNode = (index: number): Promise<OpenLedger> => {
        const connection = connections[index] ?? (nodes[index] ?? first).open(log);
        connections[index] = connection;
        connection.catch(() => {
          connections[index] = undefined; // harmless: awaited elsewhere; retried on the next call
        });
        return connection;
      };
      const withFailover = async <T>(call: (connection: OpenLedger) => Promise<T>): Promise<T> => {
        const startIndex = currentIndex;
        let failure: unknown;
        for (let attempt = 0; attempt < nodes.length; attempt++) {
          const index = (startIndex + attempt) % nodes.length;
          try {
            const result = await call(await connectToNode(index));
            currentIndex = index;
            return result;
          } catch (error) {
            if (!isAttestryError(error) || error.code !== "UNAVAILABLE_LEDGER") throw error;
            failure ??= error;
          }
        }
        throw failure;
      };
      const { ledger, about } = await withFailover(async (connection) => connection);
      const close = async (): Promise<void> => {
        for (const outcome of await Promise.allSettled(connections)) {
          if (outcome.status === "fulfilled") await outcome.value?.close?.();
        }
      };
      const readTrustEntries = () => withFailover(async (connection) => (await connection.readTrustEntries?.()) ?? []);
      return { ledger: createDelegatingLedger(ledger, withFailover), about, readTrustEntries, close };
    },
  };
}

type WithFailover = <T>(call: (connection: OpenLedger) => Promise<T>) => Promise<T>;

function createDelegatingLedger({ name, readNewest }: Ledger, withFailover: WithFailover): Ledger {
  return {
    name,
    submitAnchor: (target, submission) => withFailover(({ ledger }) => ledger.submitAnchor(target, submission)),
    readAnchor: (target, journal) => withFailover(({ ledger }) => ledger.readAnchor(target, journal)),
    collectProof: (target, position, journal) =>
      withFailover(({ ledger }) => ledger.collectProof(target, position, journal)),
    ...(readNewest && {
      readNewest: (origin: string) => withFailover(async ({ ledger }) => ledger.readNewest?.(origin)),
    }),
    health: () => withFailover(({ ledger }) => ledger.health()),
  };
}
