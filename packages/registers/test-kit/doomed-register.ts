/**
 * A notary that is killed just before it sends a sale to the ledger, or just after the ledger takes it. With
 * `answered`, the notary and its blockchain node are both killed after the client has the answer. Usage: `node
 * doomed-register.ts DATA before|after|answered`.
 */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { ledgerName } from "@attestry/core/register";
import { localLedger } from "../../notary/src/notary/anchoring/evm/local-ledger.ts";
import { startServer } from "../../server/src/app/server.ts";
import { awaitLedger, hasSale, sellTitle } from "./register-sale.ts";

const [data = "", moment] = process.argv.slice(2);
const place = localLedger({ folder: join(data, "ledger") });
const chainFile = join(data, "ledger", "chain.json");
let chainWhenSent = "";
const registers = place.registers?.then((host) => ({
  openRegister: async (...where: Parameters<typeof host.openRegister>) => {
    const ledger = await host.openRegister(...where);
    const isSold = async (): Promise<boolean> =>
      (await ledger.read(ledgerName({ register: "land", number: "4711" }), 3)) !== undefined;
    const send: typeof ledger.send = async (rules, steps, log) => {
      if (hasSale(steps) && moment === "before") process.kill(process.pid, "SIGKILL");
      await ledger.send(rules, steps, log);
      if (moment === "answered") chainWhenSent = readFileSync(chainFile, "utf8");
      if (moment === "after" && (await isSold())) process.kill(process.pid, "SIGKILL");
    };
    return { ...ledger, send };
  },
}));
const server = await startServer({
  data,
  port: 0,
  anchoring: [{ ...place, ...(registers && { registers }) }],
  ledgerRegisters: ["land"],
});
await awaitLedger(server.url);
await sellTitle({ url: server.url, token: readFileSync(join(data, "admin.token"), "utf8").trim() });
// The chain's node is in the process group of its watchdog.
process.kill(-Number(readFileSync(`${chainFile}.keeper`, "utf8")), "SIGKILL");
// Restores the chain's file as it was when the sale was sent, so that a later periodic save cannot be what preserves
// the sale.
writeFileSync(chainFile, chainWhenSent);
process.kill(process.pid, "SIGKILL");
