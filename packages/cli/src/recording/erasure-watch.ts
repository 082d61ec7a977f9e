/** Notes each minute which of a device's uploads were erased. After a restore, the notary may no longer know. */
import type { RecorderConnection } from "@attestry/agent";
import { createDeviceClient } from "@attestry/core/client";
import { runEvery, type Schedule } from "@attestry/core/internal/every";
import { asAttestryError } from "../file-errors.ts";
import { copyErasures } from "../notarize/erased-uploads.ts";
import { sanitize } from "../terminal/output.ts";

export interface ErasureWatchDeps {
  readonly target: { readonly server: string; readonly data: string; readonly deviceToken: string | undefined };
  readonly connection: Pick<RecorderConnection, "connect">;
  note(text: string): void;
}

const intervalMs = 60_000;
const timeoutMs = 10_000;

/** Undefined for a recorder that is not enrolled. */
export function watchErasures({ target, connection, note }: ErasureWatchDeps): Schedule | undefined {
  const { server: url, data, deviceToken: token } = target;
  if (token === undefined) return undefined;
  const notary = createDeviceClient({ url, token, timeout: timeoutMs });
  let lastMessage: string | undefined;
  const schedule = runEvery("asking about erasures", intervalMs, async (stop) => {
    try {
      await connection.connect(intervalMs);
      await copyErasures(data, notary, stop);
      lastMessage = undefined;
    } catch (error) {
      const { facts, message } = asAttestryError(error);
      if (facts.retry || message === lastMessage) return;
      lastMessage = message;
      note(`This device does not learn which of its recordings were erased: ${sanitize(message)}`);
    }
  });
  void schedule.run();
  return schedule;
}
