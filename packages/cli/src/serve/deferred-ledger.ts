/** A ledger whose files or nodes are missing at the start. The notary runs without it, and keeps trying to load it. */
import { type Schema, v } from "@attestry/core/internal/schema";
import type { LedgerConfig } from "@attestry/server";

/** What a notary must know of a ledger before it is loaded. It contains no secret. */
export interface LedgerSummary extends Pick<LedgerConfig, "name" | "everyMs" | "everyEntries"> {
  readonly canHostRegisters: boolean;
}

export const ledgerSummarySchema: Schema<LedgerSummary> = v.object({
  name: v.string(),
  everyMs: v.pipe(v.number(), v.minValue(1)),
  everyEntries: v.pipe(v.number(), v.minValue(1)),
  canHostRegisters: v.boolean(),
});

export function summarizeLedger({ name, everyMs, everyEntries, registers }: LedgerConfig): LedgerSummary {
  return { name, everyMs, everyEntries, canHostRegisters: registers !== undefined };
}

export function createDeferredLedger(
  { canHostRegisters, ...summary }: LedgerSummary,
  load: () => Promise<LedgerConfig>,
): LedgerConfig {
  const registers = Promise.withResolvers<Awaited<NonNullable<LedgerConfig["registers"]>>>();
  let loaded: LedgerConfig | undefined;
  return {
    ...summary,
    kind: "ledger",
    ...(canHostRegisters && { registers: registers.promise }),
    readMembers: async () => (await loaded?.readMembers?.()) ?? [],
    async open(log) {
      loaded ??= await load();
      if (loaded.registers !== undefined) registers.resolve(loaded.registers);
      return loaded.open(log);
    },
  };
}
