/** The thread that `buckets.ts` starts. It gets rows as lines of JSON, and answers with their cells, joined. */
import { parentPort } from "node:worker_threads";
import { makeCells } from "../state/cells.ts";

parentPort?.on("message", (lines: string) => {
  const rows = lines.split("\n").map((line) => makeCells(JSON.parse(line)));
  const length = rows[0]?.length ?? 0;
  const joined = new Uint8Array(rows.length * length);
  for (const [at, cells] of rows.entries()) joined.set(cells, at * length);
  parentPort?.postMessage(joined, [joined.buffer]);
});
