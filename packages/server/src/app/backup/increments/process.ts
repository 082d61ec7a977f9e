/** The process that writes a running notary's increments. It cannot be a thread (see `page-tracker.ts`). */

import { routeRequests } from "@attestry/platform/internal/process-proxy";
import type { BackupOptions } from "../backup-options.ts";
import { describeFailure } from "../describe-failure.ts";
import { type IncrementResult, type IncrementWriter, openIncrementWriter } from "./increment-writer.ts";

/** The next task is sent only after the answer to this one. The process ends after `finish`. */
export interface IncrementTask {
  readonly job: "write" | "finish";
  readonly options: BackupOptions;
}

export type IncrementAnswer = IncrementResult | { readonly failure: string };

let writer: IncrementWriter | undefined;

async function runTask({ job, options }: IncrementTask): Promise<IncrementResult> {
  writer ??= openIncrementWriter(options);
  if (job === "write") return writer.write();
  using lastWriter = writer;
  return await lastWriter.write();
}

// A terminal and some service managers signal all of the notary's processes, but this one must write the last increment.
for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"]) process.on(signal, () => {});
process.once("disconnect", () => process.exit(1)); // the notary has ended
routeRequests();
process.on("message", (task: IncrementTask) => {
  void runTask(task)
    .catch((error: Error): IncrementAnswer => ({ failure: describeFailure(error, task.options) }))
    .then((answer) => process.send?.(answer, () => task.job === "finish" && process.exit(0)));
});
