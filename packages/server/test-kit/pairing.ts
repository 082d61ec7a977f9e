/** Offices that can be paired with each other on the loopback address. */
import assert from "node:assert/strict";
import type { TestContext } from "node:test";
import { createPairingClient, type Pairing, type PairingClient } from "@attestry/core/client";
import { waitUntil } from "../../platform/test-kit/postgres/until.ts";
import type { ServerOptions } from "../src/app/server.ts";
import { startTestServer, type TestServer } from "./notary.ts";

export interface Office extends TestServer {
  readonly client: PairingClient;
  /** Its newest pairing. */
  newest(): Promise<Pairing>;
  /** The codes that a scheduled run of the checks finds about partners and witnesses. */
  findings(): Promise<string[]>;
  /** Stops the notary, and starts it at the same address. */
  restart(options?: Partial<ServerOptions>, whileStopped?: () => unknown): Promise<Office>;
}

export async function startOffice(t: TestContext, name: string, options: Partial<ServerOptions> = {}): Promise<Office> {
  const settings = { agency: { name }, alertNetworks: ["127.0.0.1"], registers: [], witnessWait: 60_000, ...options };
  const server = await startTestServer(t, settings);
  const client = createPairingClient({ url: server.url, token: server.token });
  return {
    ...server,
    client,
    newest: async () => (await client.list()).pairings.at(-1) ?? assert.fail("There is no pairing."),
    async findings() {
      await server.checks.run();
      return (await server.checks.list())
        .filter(({ code }) => /^(partner|witness)-/.test(code))
        .map(({ code }) => code);
    },
    async restart(changes, whileStopped) {
      await server.close();
      await whileStopped?.();
      return startOffice(t, name, {
        ...options,
        data: server.data,
        port: Number(new URL(server.url).port),
        ...changes,
      });
    },
  };
}

/** Resolves when both sides are active. The invited office always asks the inviter to cosign. */
export async function pairOffices(inviter: Office, invited: Office, inviterAsks = true): Promise<string> {
  await inviter.client.invite(inviterAsks);
  const { id, invitation = "" } = await inviter.newest();
  await invited.client.accept(invitation, true);
  const { code = "" } = await invited.newest();
  for (const office of [inviter, invited])
    await office.client.confirm(id, code, (await office.newest()).missingEntries);
  for (const [office, asks] of [
    [inviter, inviterAsks],
    [invited, true],
  ] as const)
    await waitUntil(async () => {
      const { head, witnesses } = office.notary.status;
      const isCosigned = !asks || witnesses.some(({ lastSize }) => lastSize === head.size);
      return isCosigned && (await office.newest()).state === "active";
    });
  return id;
}
