/** How long each device may be silent, as administrators have said in logged actions (docs/format/administration.md). */
import type { ActionLog, Credential, Principal } from "@attestry/notary/internal/access";

/** Seconds; or any length; or as the device's reports suggest. */
export type MaxSilence = number | "unlimited" | "default";

export interface StatedSilences {
  set(principal: Principal, device: Pick<Credential, "id" | "name">, maxSilence: MaxSilence): Promise<void>;
  /** Seconds, which may be infinite, by the id of the device's token. */
  list(): Promise<ReadonlyMap<string, number>>;
}

export function createStatedSilences(actions: Pick<ActionLog, "count" | "listAll" | "record">): StatedSilences {
  let cache: { readonly actionCount: number; readonly secondsById: Map<string, number> } | undefined;
  return {
    async set(principal, { id, name }, maxSilence) {
      await actions.record(principal, "device-silence-set", { id, name, maxSilence });
      cache = undefined;
    },
    async list() {
      const actionCount = await actions.count();
      if (cache?.actionCount === actionCount) return cache.secondsById;
      const all = await actions.listAll();
      const secondsById = new Map<string, number>();
      // A missing action raises an alarm of its own, and must not hide the devices meanwhile.
      for (const { action, facts } of "knownItems" in all ? all.knownItems : all) {
        if (action !== "device-silence-set") continue;
        const [id, maxSilence] = [String(facts["id"]), facts["maxSilence"]];
        if (maxSilence === "default") secondsById.delete(id);
        else secondsById.set(id, maxSilence === "unlimited" ? Number.POSITIVE_INFINITY : Number(maxSilence));
      }
      cache = "knownItems" in all ? undefined : { actionCount, secondsById };
      return secondsById;
    },
  };
}
