/** A notary's features without HTTP and background work, for tests that build one feature with their own dependencies. */
import assert from "node:assert/strict";
import type { TestContext } from "node:test";
import { waitFor } from "@attestry/core/internal/every";
import { type Logger, pino } from "pino";
import type { Notary } from "../../notary/src/notary/notary.ts";
import type { Peers } from "../../notary/src/notary/peers/peers.ts";
import { createTestGate } from "../../notary/test-kit/task-gate.ts";
import type { ServerOptions } from "../src/app/server.ts";
import { startBaseServices } from "../src/app/start-base-services.ts";
import { type Features, startFeatures } from "../src/app/start-features.ts";
import { temporaryFolder } from "./notary.ts";

export interface BareFeatures extends Features {
  readonly notary: Notary;
}

/** Its own `apiClients` and `disclosureService` are closed, so that they do not compete with those of the test. */
export async function openBareFeatures(t: TestContext, settings: Partial<ServerOptions> = {}): Promise<BareFeatures> {
  const options = { data: temporaryFolder(t), ...settings };
  const opening = new AsyncDisposableStack();
  t.after(() => opening.disposeAsync());
  const base = await startBaseServices(options, opening, () => false);
  const features = await startFeatures(options, base, opening, { reportProgress() {} });
  await Promise.all([features.apiClients.close(), features.disclosureService.close(), features.access.start()]);
  return { ...features, notary: base.notary };
}

/** A view of an object with some members replaced. Getters of both stay live. */
export function override<T extends object>(real: T, members: NoInfer<Partial<T>>): T {
  return Object.create(real, Object.getOwnPropertyDescriptors(members));
}

/** The notary as one of several that share a database. */
export function withPeers(notary: Notary, isLeader: () => boolean): Notary {
  const peers: Pick<Peers, "publish" | "readPublished" | "sendHeartbeat"> = {
    publish() {},
    readPublished: () => [],
    async sendHeartbeat() {},
  };
  return override(notary, { peers: peers as Peers, gate: createTestGate([], isLeader) });
}

export interface LogRecorder {
  readonly logger: Logger;
  /** In JSON. */
  readonly lines: string[];
}

export function recordLog(): LogRecorder {
  const lines: string[] = [];
  return { lines, logger: pino({ level: "trace" }, { write: (line) => void lines.push(line) }) };
}

/** Waits for background work, and fails if it never ends. */
export async function eventually(what: string, holds: () => boolean | Promise<boolean>): Promise<void> {
  assert.ok(await waitFor(async () => holds(), 20_000, 25), `timed out waiting until ${what}`);
}
