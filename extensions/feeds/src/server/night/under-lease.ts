/** Ends a night whose notary has been silent, before its next write or notice: another notary may have taken it over. */
import type { Lease } from "@attestry/notary/internal/peers";
import type { NightDeps } from "./take-night.ts";

type WritingDeps = Pick<NightDeps, "target" | "store" | "signal" | "notify">;

/** @param lease undefined for a notary without a shared database */
export function underLease<Deps extends WritingDeps>(deps: Deps, lease: Lease | undefined): Deps {
  if (lease === undefined) return deps;
  const { target, store } = deps;
  const checked =
    <Args extends unknown[], Result>(write: (...args: Args) => Promise<Result>) =>
    async (...args: Args): Promise<Result> => {
      lease.check();
      return write(...args);
    };
  return {
    ...deps,
    signal: AbortSignal.any([deps.signal, lease.signal]),
    notify: checked(deps.notify),
    target: {
      ...target,
      storeFiles: checked(target.storeFiles),
      add: checked(target.add),
      change: checked(target.change),
    },
    store: {
      ...store,
      putNight: checked(store.putNight),
      putListPage: checked(store.putListPage),
      removeListPage: checked(store.removeListPage),
      putDismissal: checked(store.putDismissal),
      putRestoreNote: checked(store.putRestoreNote),
      putAlarm: checked(store.putAlarm),
      putAlarmDetails: checked(store.putAlarmDetails),
    },
  };
}
