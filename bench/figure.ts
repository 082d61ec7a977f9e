/** A benchmark's result: a figure, the physical limit measured in the same run, and the target. */
export interface Figure {
  readonly name: string;
  /** The wording of the figure's row in the manual. A figure without one is only printed. */
  readonly row?: string;
  readonly value: number;
  readonly unit: string;
  readonly limit?: { readonly name: string; readonly value: number };
  /** The bounds that the figure should meet. `of` says whether they apply to the value, or to value ÷ limit. */
  readonly target?: { readonly of: "ratio" | "value"; readonly atLeast?: number; readonly atMost?: number };
}

export type Bench = (options: { readonly folder: string; readonly quick: boolean }) => Promise<Figure[]>;

/** Loads each benchmark, by its name on the command line. */
export type BenchParts = Readonly<Record<string, () => Promise<Bench>>>;

export function median(values: readonly number[]): number {
  const sorted = [...values].sort((a, b) => a - b);
  return sorted[Math.floor(sorted.length / 2)] ?? Number.NaN;
}

export function percentile(values: readonly number[], fraction: number): number {
  const sorted = [...values].sort((a, b) => a - b);
  return sorted[Math.min(sorted.length - 1, Math.floor(sorted.length * fraction))] ?? Number.NaN;
}

/** Duration of `run` in seconds. */
export async function measureSeconds(run: () => Promise<unknown> | unknown): Promise<number> {
  const start = performance.now();
  await run();
  return (performance.now() - start) / 1000;
}

/**
 * The elapsed seconds and the processor seconds that `run` takes. Other programs on the machine affect only the elapsed
 * time.
 */
export async function measureTime(
  run: () => Promise<unknown>,
): Promise<{ readonly wallSeconds: number; readonly cpuSeconds: number }> {
  const before = process.cpuUsage();
  const wallSeconds = await measureSeconds(run);
  const { user, system } = process.cpuUsage(before);
  return { wallSeconds, cpuSeconds: (user + system) / 1e6 };
}

/** Formats a figure for a table: as an integer from 1,000 up, otherwise with three significant digits. */
export function formatFigure(value: number): string {
  return value >= 1000 ? Math.round(value).toLocaleString("en") : String(Number(value.toPrecision(3)));
}

/** For example, "5,124/s" or "316 ms". */
export function formatQuantity(value: number, unit: string): string {
  return `${formatFigure(value)}${unit.startsWith("/") ? "" : " "}${unit}`;
}
