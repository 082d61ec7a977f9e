/** The metrics of a notary's log, witnesses and anchors. */

import { listWriteAheadFiles } from "@attestry/platform/internal/sqlite";
import type { Registry } from "prom-client";
import { addGauge, addLabeledGauge } from "./metrics/gauge.ts";
import type { NotaryStatus } from "./notary.ts";

type Witness = NotaryStatus["witnesses"][number];
type Ledger = NotaryStatus["anchoring"]["places"][number];

export function addStatusGauges(registry: Registry, getStatus: () => NotaryStatus, folder: string): void {
  const getLogSize = (): number => getStatus().head.size;
  const addSimpleGauge = (name: string, help: string, read: () => number): void => addGauge(registry, name, help, read);
  const addWitnessGauge = (name: string, help: string, read: (witness: Witness) => number | boolean): void =>
    addLabeledGauge(registry, name, help, "witness", () =>
      Object.fromEntries(getStatus().witnesses.map((witness) => [witness.name, read(witness)])),
    );
  const addLedgerGauge = (name: string, help: string, read: (ledger: Ledger) => number | boolean): void =>
    addLabeledGauge(registry, name, help, "ledger", () =>
      Object.fromEntries(getStatus().anchoring.places.map((ledger) => [ledger.ledger, read(ledger)])),
    );

  addSimpleGauge("attestry_tree_size", "Entries in the log.", getLogSize);
  addSimpleGauge(
    "attestry_queue_entries",
    "Admitted entries that wait to be registered.",
    () => getStatus().queued.entries,
  );
  addSimpleGauge("attestry_queue_bytes", "Bytes of those entries.", () => getStatus().queued.bytes);
  addSimpleGauge("attestry_resident_bytes", "Resident memory of the process.", () => process.memoryUsage.rss());
  const writeAheadHelp = "Size of the write-ahead file of each SQLite database in the data folder.";
  addLabeledGauge(registry, "attestry_write_ahead_bytes", writeAheadHelp, "database", () =>
    Object.fromEntries(listWriteAheadFiles(folder).map(({ database, bytes }) => [database, bytes])),
  );
  addWitnessGauge(
    "attestry_witness_entries_behind",
    "Entries that a witness has not cosigned yet.",
    (witness) => getLogSize() - witness.lastSize,
  );
  addWitnessGauge(
    "attestry_witness_healthy",
    "Whether the witness answered the last request.",
    (witness) => witness.healthy,
  );
  addWitnessGauge(
    "attestry_witness_refuses",
    "Whether the witness has seen another history of the log.",
    (witness) => witness.code === "VERIFY_CONSISTENCY",
  );
  addLedgerGauge(
    "attestry_anchor_entries_behind",
    "Entries that no final anchor covers yet.",
    (ledger) => getLogSize() - (ledger.newestFinal?.size ?? 0),
  );
  addLedgerGauge(
    "attestry_anchor_healthy",
    "Whether the last request to the ledger succeeded.",
    (ledger) => ledger.problem === undefined,
  );
  addLedgerGauge("attestry_anchors_final", "Final anchors.", ({ counts }) => counts.final);
  addLedgerGauge(
    "attestry_anchors_pending",
    "Anchors that are not final yet.",
    ({ counts }) => counts.submitted + counts.included,
  );
  addLedgerGauge("attestry_anchors_lost", "Anchors that failed permanently.", ({ counts }) => counts.lost);
}
