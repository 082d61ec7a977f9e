/**
 * The notary's metrics, in the Prometheus text format (https://prometheus.io/docs/instrumenting/exposition_formats/).
 */
import { Counter, Gauge, Histogram, Registry } from "prom-client";

export interface Metrics {
  readonly registry: Registry;
  readonly registrations: Counter<"outcome">;
  readonly refusals: Counter<"code">;
  readonly registrationSeconds: Histogram;
  readonly batchEntries: Histogram;
}

/** Values that are read when the metrics are requested. */
export interface Gauges {
  readonly treeSize: number;
  readonly queuedEntries: number;
  readonly queuedBytes: number;
  readonly writeAhead: readonly { readonly database: string; readonly bytes: number }[];
  readonly witnesses: readonly {
    readonly name: string;
    readonly behind: number;
    readonly healthy: boolean;
    readonly refuses: boolean;
  }[];
  readonly anchors: readonly {
    readonly ledger: string;
    readonly counts: Readonly<Record<"submitted" | "included" | "final" | "lost", number>>;
    readonly behind: number;
    readonly healthy: boolean;
  }[];
}

export function createMetrics(gauges: () => Gauges): Metrics {
  const registry = new Registry();
  const registers = [registry];
  const gauge = (name: string, help: string, value: (now: Gauges) => number): void => {
    new Gauge({ name, help, registers, collect(): void { this.set(value(gauges())); } }); // biome-ignore format: one line reads better
  };
  const perWitness = (name: string, help: string, value: (witness: Gauges["witnesses"][number]) => number): void => {
    new Gauge({
      name,
      help,
      registers,
      labelNames: ["witness"],
      collect(): void {
        for (const witness of gauges().witnesses) this.set({ witness: witness.name }, value(witness));
      },
    });
  };
  gauge("attestry_tree_size", "Entries in the log.", ({ treeSize }) => treeSize);
  gauge("attestry_queue_entries", "Admitted entries that wait to be registered.", ({ queuedEntries }) => queuedEntries);
  gauge("attestry_queue_bytes", "Bytes of those entries.", ({ queuedBytes }) => queuedBytes);
  gauge("attestry_resident_bytes", "Resident memory of the process.", () => process.memoryUsage.rss());
  new Gauge({
    name: "attestry_write_ahead_bytes",
    help: "Size of the write-ahead file of each SQLite database in the data folder.",
    registers,
    labelNames: ["database"],
    collect(): void {
      this.reset(); // the file is deleted when its database is closed
      for (const { database, bytes } of gauges().writeAhead) this.set({ database }, bytes);
    },
  });
  perWitness("attestry_witness_entries_behind", "Entries that a witness has not cosigned yet.", ({ behind }) => behind);
  perWitness("attestry_witness_healthy", "Whether the witness answered the last request.", ({ healthy }) =>
    healthy ? 1 : 0,
  );
  perWitness("attestry_witness_refuses", "Whether the witness has seen another history of the log.", ({ refuses }) =>
    refuses ? 1 : 0,
  );
  const perLedger = (name: string, help: string, value: (ledger: Gauges["anchors"][number]) => number): void => {
    new Gauge({
      name,
      help,
      registers,
      labelNames: ["ledger"],
      collect(): void {
        this.reset(); // a ledger's name changes once it is open
        for (const ledger of gauges().anchors) this.set({ ledger: ledger.ledger }, value(ledger));
      },
    });
  };
  perLedger("attestry_anchor_entries_behind", "Entries that no final anchor covers yet.", ({ behind }) => behind);
  perLedger("attestry_anchor_healthy", "Whether the last request to the ledger succeeded.", ({ healthy }) =>
    healthy ? 1 : 0,
  );
  perLedger("attestry_anchors_final", "Final anchors.", ({ counts }) => counts.final);
  perLedger(
    "attestry_anchors_pending",
    "Anchors that are not final yet.",
    ({ counts }) => counts.submitted + counts.included,
  );
  perLedger("attestry_anchors_lost", "Anchors that failed permanently.", ({ counts }) => counts.lost);
  return {
    registry,
    registrations: new Counter({
      name: "attestry_registrations_total",
      help: "Statements answered with a receipt: new ones, and ones the log had already.",
      labelNames: ["outcome"],
      registers,
    }),
    refusals: new Counter({
      name: "attestry_refusals_total",
      help: "Statements and requests that were refused.",
      labelNames: ["code"],
      registers,
    }),
    registrationSeconds: new Histogram({
      name: "attestry_registration_seconds",
      help: "Time from the arrival of a registration to its answer.",
      buckets: [0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5],
      registers,
    }),
    batchEntries: new Histogram({
      name: "attestry_batch_entries",
      help: "Entries per batch, which share one signed checkpoint and one fsync.",
      buckets: [1, 4, 16, 64, 256, 1024, 4096],
      registers,
    }),
  };
}
