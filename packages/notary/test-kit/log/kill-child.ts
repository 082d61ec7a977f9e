/**
 * A process that registers entries as fast as it can and prints each answer, until its parent kills it, or it kills itself at
 * the step that KILL_AT names (`kill-steps.ts`). Arguments: the log's folder, and a prefix for the names of new
 * entries.
 */
import { writeSync } from "node:fs";
import { flushCompileCache } from "node:module";
import { encodeHex } from "@attestry/core";
import type { LogStore } from "../../src/log/store/log-store.ts";
import { openSqliteStore } from "../../src/log/store/sqlite/sqlite-log-store.ts";
import { reach } from "./kill-steps.ts";
import { openSequencer, origin, sampleEntry, signHead } from "./sample-log.ts";

const [folder = "", word = ""] = process.argv.slice(2);
flushCompileCache(); // the parent's tests start hundreds of these processes, and a killed one would not save its compile cache

function tellSteps(store: LogStore): LogStore {
  return {
    ...store,
    async findDuplicates(statements) {
      const found = await store.findDuplicates(statements);
      reach("findSeen");
      return found;
    },
    async append(batch) {
      await store.append(batch);
      reach("append");
    },
  };
}

const store = openSqliteStore({ folder, origin, threadModule: new URL("./kill-thread.ts", import.meta.url) });
reach("open");
const sequencer = await openSequencer(tellSteps(store), {
  signHead: (head) => {
    reach("sign");
    return signHead(head);
  },
});

/**
 * Submits new entries, and now and then one that this process has submitted before. Ends by itself if it is not killed.
 */
async function submitUntilKilled(submitter: number): Promise<void> {
  for (let made = 0; made < 5000;) {
    const width = 1 + Math.floor(Math.random() * 12);
    const names = Array.from({ length: width }, () => {
      const isRepeated = made > 0 && Math.random() < 0.1;
      return isRepeated ? Math.floor(Math.random() * made) : made++;
    });
    const sequenced = await sequencer.submit(names.map((n) => sampleEntry(`${word}-${submitter}-${n}`)));
    // Written synchronously and in one piece, so every line that the parent reads was acknowledged.
    const lines = sequenced
      .filter((entry) => entry !== undefined)
      .map(({ index, leafHash, head }) => `${index} ${encodeHex(leafHash)} ${head.size}\n`);
    writeSync(1, lines.join(""));
    reach("answer");
  }
}

await Promise.all([0, 1, 2].map(submitUntilKilled));
