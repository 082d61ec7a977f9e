import assert from "node:assert/strict";
import { test } from "node:test";
import { createVaultClient } from "@attestry/core/client";
import { createStaffClient } from "@attestry/core/internal/staff-client";
import { fleetMessage } from "../../core/test-kit/telemetry.ts";
import { acceptLink } from "../../notary/test-kit/access/staff.ts";
import { startVaultServer } from "../../server/test-kit/http/vault.ts";

test("a feed is found by a vehicle's id or label, only by those who may see it, and nothing counts as read", async (t) => {
  const server = await startVaultServer(t);
  const store = (subject: string, id: string) =>
    server.store(fleetMessage(0, [{ id, label: `Car ${id.length}x`, latitude: 47, longitude: -122 }]), { subject });
  const feed = await store("fleet-20261218T120000Z", "bus-4402");
  const other = await store("trams/day.pb", "tram-17");
  await server.ask("POST", `/v1/objects/${other.id}/cases`, { body: { number: "26-1" } });
  const { url, token } = server;
  const find = async (text: string, vault = createVaultClient({ url, token })): Promise<string[]> =>
    (await vault.find({ text })).objects.map(({ id }) => id);
  assert.deepEqual([await find("BUS-4402"), await find("car 8x"), await find("bus-4403")], [[feed.id], [feed.id], []]);
  const { link } = await createStaffClient({ url, token }).invite("P. Vance", ["reader:26-1"]);
  const limited = createVaultClient({ url, fetch: (await acceptLink(url, link)).fetch });
  assert.deepEqual([await find("bus-4402", limited), await find("tram-17", limited)], [[], [other.id]]);
  const { events } = await (await server.ask("GET", `/v1/objects/${feed.id}/custody`)).json();
  assert.equal(events.length, 1);
});
