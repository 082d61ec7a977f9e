/**
 * A process that registers entries in a log that others write to as well, and prints each answer and each head that it
 * serves, until its parent kills it or closes its input. It begins at the first line of input. Arguments: the
 * database's address, and a prefix for the names of new entries.
 */

import { once } from "node:events";
import { writeSync } from "node:fs";
import { flushCompileCache } from "node:module";
import { encodeHex } from "@attestry/core";
import { openSequencer, origin, sampleEntry } from "../../../notary/test-kit/log/sample-log.ts";
import { openLogAt } from "../../../notary/test-kit/storage.ts";

const [url = "", word = ""] = process.argv.slice(2);
let isEnding = false;
process.stdin.on("end", () => {
  isEnding = true;
});
writeSync(1, "loaded\n");
await once(process.stdin, "data");

const store = await openLogAt(url, { origin });
const sequencer = await openSequencer(store, {
  onHead: ({ size, rootHash }) => void writeSync(1, `head ${size} ${encodeHex(rootHash)}\n`),
});

/** Submits new entries, and now and then one that the other processes may submit too. */
async function submitUntilEnd(submitter: number): Promise<void> {
  for (let made = 0; !isEnding;) {
    const width = 1 + Math.floor(Math.random() * 12);
    const names = Array.from({ length: width }, () => {
      made += 1;
      return Math.random() < 0.1 ? `common-${made}` : `${word}-${submitter}-${made}`;
    });
    const answers = await sequencer.submit(names.map((name) => sampleEntry(name)));
    const sequenced = answers.filter((answer) => answer !== undefined);
    // Written synchronously and in one piece, so every line that the parent reads was acknowledged.
    const lines = sequenced.map(
      ({ index, leafHash, isNew, head }) =>
        `entry ${index} ${encodeHex(leafHash)} ${head.size} ${isNew ? "new" : "known"}\n`,
    );
    writeSync(1, lines.join(""));
  }
}

flushCompileCache(); // a killed process would not save its compile cache
await Promise.all([0, 1, 2].map(submitUntilEnd));
await sequencer.close();
await store.close();
