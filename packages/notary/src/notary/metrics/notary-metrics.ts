/**
 * The notary's metrics, in the Prometheus text format (https://prometheus.io/docs/instrumenting/exposition_formats/).
 */
import { Counter, Histogram, Registry } from "prom-client";

export interface Metrics {
  readonly registry: Registry;
  readonly registrations: Counter<"outcome">;
  readonly refusals: Counter<"code">;
  readonly registrationSeconds: Histogram;
  readonly batchEntries: Histogram;
}

export function createMetrics(): Metrics {
  const registry = new Registry();
  const registers = [registry];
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
