/** A thread that checks statements: answers each message with the results, in order. */
import { serveTasks } from "@attestry/files/internal/serve";
import { checkStatements, createKnownKeys } from "./check-statement.ts";
import { decodeCheckJob, encodeCheckResults } from "./thread-messages.ts";

const knownKeys = createKnownKeys();

serveTasks(async (message: Uint8Array, { transfer }) => {
  const { keys, statements } = decodeCheckJob(message);
  for (const [thumbprint, key] of keys) knownKeys.add(thumbprint, key);
  const response = encodeCheckResults(await checkStatements(statements, knownKeys));
  transfer(response.buffer);
  return response;
});
