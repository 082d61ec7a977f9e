/**
 * A process that opens the log of a folder, drops its reference to it, reports that, and runs until it is killed. Run
 * it with --expose-gc.
 */
import { openSqliteStore } from "../../src/log/store/sqlite/sqlite-log-store.ts";

openSqliteStore({ folder: String(process.argv[2]) });
// Waits a turn of the event loop, since objects that were referenced in this turn are not collected.
await new Promise((resolve) => setImmediate(resolve));
globalThis.gc?.();
process.stdout.write("open\n");
setInterval(() => {}, 60_000);
