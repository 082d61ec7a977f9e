/** Gauges whose values are read when the metrics are requested. */
import { Gauge, type Registry } from "prom-client";

/** An unknown value has no sample, since a 0 would be misread as a measurement. */
type SampleValue = number | boolean | undefined;
type GaugeReader<T> = () => T | Promise<T>;

export function addGauge(registry: Registry, name: string, help: string, read: GaugeReader<number | boolean>): void {
  new Gauge({
    name,
    help,
    registers: [registry],
    async collect(): Promise<void> {
      this.set(Number(await read()));
    },
  });
}

/** @param read gives the values by label; a label that it no longer gives loses its sample */
export function addLabeledGauge(
  registry: Registry,
  name: string,
  help: string,
  label: string,
  read: GaugeReader<Readonly<Record<string, SampleValue>>>,
): void {
  new Gauge({
    name,
    help,
    registers: [registry],
    labelNames: [label],
    async collect(): Promise<void> {
      const samples = Object.entries(await read());
      this.reset();
      for (const [labelValue, value] of samples)
        if (value !== undefined) this.set({ [label]: labelValue }, Number(value));
    },
  });
}
