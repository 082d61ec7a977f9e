/** A thread that checks statements: says that it is ready, then answers each message with the results, in order. */
import { parentPort } from "node:worker_threads";
import { checkStatements, createKnownKeys } from "./check.ts";
import { packChecked, unpackWork } from "./pack.ts";

const known = createKnownKeys();

parentPort?.on("message", async (message: Uint8Array) => {
  const { keys, statements } = unpackWork(message);
  for (const [thumbprint, key] of keys) known.add(thumbprint, key);
  const answer = packChecked(await checkStatements(statements, known));
  parentPort?.postMessage(answer, [answer.buffer]);
});

parentPort?.postMessage("ready");
