/**
 * Hosts registers on the local chain. The chain's only node holds new blocks in memory, so each call that changes a
 * register resolves only after the chain has been saved to disk.
 */
import type { RegisterHost } from "../ledger-config.ts";

/** @param save as `Anvil.save` */
export function createSavingHost(host: RegisterHost, save: () => Promise<void>): RegisterHost {
  let runningCalls = 0;
  let hasFailed = false; // a call that failed may have left an unsaved block

  async function runAndSave<T>(call: () => Promise<T>): Promise<T> {
    runningCalls += 1;
    try {
      const result = await call();
      const saving = save();
      hasFailed = false;
      await saving;
      return result;
    } catch (error) {
      hasFailed = true;
      throw error;
    } finally {
      runningCalls -= 1;
    }
  }

  return {
    async openRegister(...args) {
      const ledger = await runAndSave(() => host.openRegister(...args));
      return {
        ...ledger,
        follow: (rules) => runAndSave(() => ledger.follow(rules)),
        send: (...steps) => runAndSave(() => ledger.send(...steps)),
        adopt: (...records) => runAndSave(() => ledger.adopt(...records)),
        announce: (...step) => runAndSave(() => ledger.announce(...step)),
        prove: (...version) => runAndSave(() => ledger.prove(...version)),
        async read(...version) {
          const found = await ledger.read(...version);
          // Unless a send is running or has failed, everything that a register sent is on disk, so readers need not
          // wait for a save.
          return found !== undefined && (runningCalls > 0 || hasFailed) ? runAndSave(async () => found) : found;
        },
      };
    },
  };
}
