/** How long each device may be silent, as administrators have said in logged actions (docs/format/administration.md). */
import type { ActionLog, Principal, RecordedAction } from "@attestry/notary/internal/access";

/** Seconds; or any length; or the notary's default. */
export type MaxSilence = number | "unlimited" | "default";

/** Limits are seconds, which may be infinite. Undefined means the default. */
export interface SilenceSettings {
  /** By the id of the device's token. */
  readonly secondsById: ReadonlyMap<string, number | undefined>;
  /** The devices that were added, and have no token yet. */
  readonly unenrolledByName: ReadonlyMap<string, UnenrolledDevice>;
}

interface UnenrolledDevice {
  readonly addedAt: number;
  readonly seconds: number | undefined;
}

export interface StatedSilences {
  /** @param id of the device's token; null if it is not enrolled yet */
  set(principal: Principal, id: string | null, name: string, maxSilence: MaxSilence): Promise<void>;
  read(): Promise<SilenceSettings>;
}

export function createStatedSilences(actions: Pick<ActionLog, "count" | "listAll" | "record">): StatedSilences {
  let cache: { readonly actionCount: number; readonly settings: SilenceSettings } | undefined;
  return {
    async set(principal, id, name, maxSilence) {
      await actions.record(principal, "device-silence-set", { id, name, maxSilence });
      cache = undefined;
    },
    async read() {
      const actionCount = await actions.count();
      if (cache?.actionCount === actionCount) return cache.settings;
      const all = await actions.listAll();
      // A missing action raises an alarm of its own, and must not hide the devices meanwhile.
      const settings = collectSettings("knownItems" in all ? all.knownItems : all);
      cache = "knownItems" in all ? undefined : { actionCount, settings };
      return settings;
    },
  };
}

/** A device that is being added has no token yet. Its setting goes to the next token with its name. */
function collectSettings(actions: readonly RecordedAction[]): SilenceSettings {
  const secondsById = new Map<string, number | undefined>();
  const unenrolledByName = new Map<string, UnenrolledDevice>();
  for (const { action, facts, time } of actions) {
    const [id, name, seconds] = [String(facts["id"]), String(facts["name"]), toSeconds(facts["maxSilence"])];
    const unenrolled = unenrolledByName.get(name);
    // An invitation may lack `maxSilence`. Its code must then not warn, even if it was never used.
    if (action === "device-invited" && "maxSilence" in facts) unenrolledByName.set(name, { addedAt: time, seconds });
    if (action === "device-silence-set") {
      if (unenrolled === undefined) secondsById.set(id, seconds);
      else unenrolledByName.set(name, { ...unenrolled, seconds });
    }
    if (action === "token-added" && unenrolledByName.delete(name)) secondsById.set(id, unenrolled?.seconds);
  }
  return { secondsById, unenrolledByName };
}

function toSeconds(maxSilence: unknown): number | undefined {
  if (maxSilence === "unlimited") return Number.POSITIVE_INFINITY;
  return typeof maxSilence === "number" ? maxSilence : undefined;
}
