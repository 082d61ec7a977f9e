/**
 * Hosts registers on the local chain. The chain's only node holds new blocks in memory, so each call that changes a
 * register resolves only after the chain has been saved to disk.
 */
import type { RegisterHost } from "../ledger-config.ts";

/** @param save as `Anvil.save` */
export function savingHost(host: RegisterHost, save: () => Promise<void>): RegisterHost {
  let running = 0;
  let hasFailed = false; // a call that failed may have left an unsaved block

  async function saved<T>(call: () => Promise<T>): Promise<T> {
    running += 1;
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
      running -= 1;
    }
  }

  return {
    async openRegister(...where) {
      const ledger = await saved(() => host.openRegister(...where));
      return {
        ...ledger,
        follow: (rules) => saved(() => ledger.follow(rules)),
        send: (...steps) => saved(() => ledger.send(...steps)),
        adopt: (...records) => saved(() => ledger.adopt(...records)),
        announce: (...step) => saved(() => ledger.announce(...step)),
        prove: (...version) => saved(() => ledger.prove(...version)),
        async read(...version) {
          const found = await ledger.read(...version);
          // Unless a send is running or has failed, everything that a register sent is on disk, so readers need not
          // wait for a save.
          return found !== undefined && (running > 0 || hasFailed) ? saved(async () => found) : found;
        },
      };
    },
  };
}
