/**
 * A process that takes the log's and the registers' locks, opens a transaction under them, and prints "holding". At the
 * first line of input it goes on to write, and prints each outcome as a line of JSON. Arguments: the database's
 * address, and its limit of silence in milliseconds.
 */
import { once } from "node:events";
import { poll } from "@attestry/core/internal/every";
import { openLogInDatabase } from "../../../notary/src/log/store/open-log-store.ts";
import { origin } from "../../../notary/test-kit/log/sample-log.ts";
import { openDatabase } from "../../../platform/src/db/postgres/postgres-database.ts";
import { createStorage } from "../../../platform/src/db/storage.ts";
import { dataFolder } from "../../../platform/src/folder/data-folder.ts";
import { openRegisterStore } from "../../../registers/src/store/register-store.ts";
import { propose } from "../../../registers/test-kit/proposals.ts";

const [url = "", limit = ""] = process.argv.slice(2);
const database = await openDatabase(url, { silenceLimitMs: Number(limit) });
const log = await openLogInDatabase(database, { origin });
const registers = await openRegisterStore(createStorage(dataFolder("no-data-folder"), database));
const noCatchUp = async (): Promise<void> => {};
let isToldToGoOn = false;
void once(process.stdin, "data").then(() => {
  isToldToGoOn = true;
});

async function report(write: Promise<unknown>): Promise<void> {
  const outcome = await write.then(
    () => ({ isWritten: true }),
    ({ code, message }) => ({ isWritten: false, code, message }),
  );
  console.log(JSON.stringify(outcome));
}

async function holdAndWrite(): Promise<void> {
  await report(
    registers.write(async (transaction) => {
      await propose(transaction, "in the open transaction");
      console.log("holding");
      const work = (): Promise<unknown> => transaction.db.selectFrom("turn").select("fence").execute();
      await poll(work, () => isToldToGoOn, 100);
    }),
  );
  await report(registers.write((transaction) => propose(transaction, "under the same lock")));
}

await log.shared?.withWriteLock(() => registers.withWriteLock(holdAndWrite, noCatchUp));
const writeAgain = (): Promise<void> => registers.write((transaction) => propose(transaction, "under a new lock"));
await report(registers.withWriteLock(writeAgain, noCatchUp));
await Promise.all([log.close(), registers.close(), database.close()]);
process.stdin.destroy();
