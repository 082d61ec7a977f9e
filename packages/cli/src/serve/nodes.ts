/** One ledger over several nodes of the same chain, with failover to the next when a node does not answer. */
import { isAttestryError } from "@attestry/core";
import type { Ledger } from "@attestry/ledger";
import type { LedgerConfig, OpenLedger } from "@attestry/server";

/** @param nodes one configuration for each node of the ledger, in order of preference */
export function overNodes(nodes: readonly [LedgerConfig, ...LedgerConfig[]]): LedgerConfig {
  const [first] = nodes;
  const hosts = nodes.flatMap(({ registers }) => registers ?? []);
  return {
    ...first,
    ...(hosts.length > 0 && { registers: Promise.any(hosts) }),
    async open(log) {
      const opened = nodes.map((): Promise<OpenLedger> | undefined => undefined);
      let current = 0;
      const openAt = (at: number): Promise<OpenLedger> => {
        const opening = opened[at] ?? (nodes[at] ?? first).open(log);
        opened[at] = opening;
        opening.catch(() => {
          opened[at] = undefined; // harmless: awaited elsewhere; retried on the next call
        });
        return opening;
      };
      const use = async <T>(call: (open: OpenLedger) => Promise<T>): Promise<T> => {
        const from = current;
        let failure: unknown;
        for (let tried = 0; tried < nodes.length; tried++) {
          const at = (from + tried) % nodes.length;
          try {
            const result = await call(await openAt(at));
            current = at;
            return result;
          } catch (error) {
            if (!isAttestryError(error) || error.code !== "UNAVAILABLE_LEDGER") throw error;
            failure ??= error;
          }
        }
        throw failure;
      };
      const { ledger, about } = await use(async (open) => open);
      const close = async (): Promise<void> => {
        for (const one of await Promise.allSettled(opened)) {
          if (one.status === "fulfilled") await one.value?.close?.();
        }
      };
      return { ledger: delegate(ledger, use), about, close };
    },
  };
}

type Use = <T>(call: (open: OpenLedger) => Promise<T>) => Promise<T>;

function delegate({ name, readNewest }: Ledger, use: Use): Ledger {
  return {
    name,
    submitAnchor: (target, submission) => use(({ ledger }) => ledger.submitAnchor(target, submission)),
    readAnchor: (target, journal) => use(({ ledger }) => ledger.readAnchor(target, journal)),
    collectProof: (target, position, journal) => use(({ ledger }) => ledger.collectProof(target, position, journal)),
    ...(readNewest && { readNewest: (origin: string) => use(async ({ ledger }) => ledger.readNewest?.(origin)) }),
    health: () => use(({ ledger }) => ledger.health()),
  };
}
