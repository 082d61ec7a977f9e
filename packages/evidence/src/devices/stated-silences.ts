/** How long each device may be silent, as administrators have said in logged actions (docs/format/administration.md). */
import type { ActionLog, Credential, Principal, RecordedAction } from "@attestry/notary/internal/access";

/** Seconds; or any length; or the notary's default. */
export type MaxSilence = number | "unlimited" | "default";

export interface StatedSilences {
  set(principal: Principal, device: Pick<Credential, "id" | "name">, maxSilence: MaxSilence): Promise<void>;
  /** Seconds, which may be infinite, by the id of the device's token. Undefined means the default. */
  list(): Promise<ReadonlyMap<string, number | undefined>>;
}

export function createStatedSilences(actions: Pick<ActionLog, "count" | "listAll" | "record">): StatedSilences {
  let cache: { readonly actionCount: number; readonly secondsById: Map<string, number | undefined> } | undefined;
  return {
    async set(principal, { id, name }, maxSilence) {
      await actions.record(principal, "device-silence-set", { id, name, maxSilence });
      cache = undefined;
    },
    async list() {
      const actionCount = await actions.count();
      if (cache?.actionCount === actionCount) return cache.secondsById;
      const all = await actions.listAll();
      // A missing action raises an alarm of its own, and must not hide the devices meanwhile.
      const secondsById = collectSilences("knownItems" in all ? all.knownItems : all);
      cache = "knownItems" in all ? undefined : { actionCount, secondsById };
      return secondsById;
    },
  };
}

/** A device that is being added has no token yet. Its setting goes to the next token with its name. */
function collectSilences(actions: readonly RecordedAction[]): Map<string, number | undefined> {
  const awaitedByName = new Map<string, number | undefined>();
  const secondsById = new Map<string, number | undefined>();
  for (const { action, facts } of actions) {
    const [id, name] = [String(facts["id"]), String(facts["name"])];
    if (action === "device-invited") awaitedByName.set(name, toSeconds(facts["maxSilence"]));
    if (action === "device-silence-set") secondsById.set(id, toSeconds(facts["maxSilence"]));
    if (action === "token-added") {
      secondsById.set(id, awaitedByName.get(name));
      awaitedByName.delete(name);
    }
  }
  return secondsById;
}

function toSeconds(maxSilence: unknown): number | undefined {
  if (maxSilence === "unlimited") return Number.POSITIVE_INFINITY;
  return maxSilence === undefined || maxSilence === "default" ? undefined : Number(maxSilence);
}
