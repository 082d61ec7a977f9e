/** The county's notary, with a witness and the local chain. The tour stops and starts it. */
import { join } from "node:path";
import { createNotary, localLedger, type RunningServer, startServer, startWitness } from "@attestry/server";
import type { DemoFolder } from "./folder.ts";

export interface DemoNotary extends AsyncDisposable {
  /** Undefined while it is stopped. */
  running(): RunningServer | undefined;
  /** Starts witness, notary and chain, unless they run. Calls of `start` and `stop` must not overlap. */
  start(): Promise<void>;
  stop(): Promise<void>;
}

export interface NotarySettings {
  readonly folder: DemoFolder;
  readonly publicUrl: string;
  readonly portal: string;
}

/** Milliseconds. A visitor should not have to wait for a block. */
const anchorEvery = 3000;

export async function openNotary({ folder, publicUrl, portal }: NotarySettings): Promise<DemoNotary> {
  const log = { data: folder.path, origin: folder.origin };
  // The witness and the notary each need the other's keys to start.
  const bare = await createNotary(log);
  const logs = bare.verifierKeys;
  await bare.close();
  let server: RunningServer | undefined;
  let parts: AsyncDisposableStack | undefined;

  async function start(): Promise<void> {
    if (server !== undefined) return;
    await using starting = new AsyncDisposableStack();
    const name = "state-archive.example/witness";
    const { url, witness, close } = await startWitness({ data: join(folder.path, "witness"), logs, name, port: 0 });
    starting.defer(close);
    server = await startServer({
      ...log,
      isDemo: true,
      port: 0,
      publicUrl,
      portal,
      agency: { name: "Larkspur County" },
      witnesses: [{ url, verifierKeys: witness.verifierKeys.map(({ text }) => text) }],
      anchoring: [localLedger({ folder: join(folder.path, "ledger"), everyMs: anchorEvery })],
      endPendingApplications: true, // the next start may get another port
      stopTimeout: 1000,
    });
    starting.defer(server.close);
    parts = starting.move();
  }

  async function stop(): Promise<void> {
    server = undefined;
    await parts?.disposeAsync();
  }

  await start();
  return { running: () => server, start, stop, [Symbol.asyncDispose]: stop };
}
