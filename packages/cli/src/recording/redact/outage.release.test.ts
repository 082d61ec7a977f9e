/** A video is recorded, redacted and packed while the only partner is silent. */
import assert from "node:assert/strict";
import { mkdirSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { test } from "node:test";
import { createDeviceClient, createVaultClient } from "@attestry/core/client";
import { withoutFfmpeg } from "../../../../agent/test-kit/videos.ts";
import { startDiscloser, unpack } from "../../../../evidence/test-kit/disclosure.ts";
import { seededCameras, writeSeededVideo } from "../../../../evidence/test-kit/seeded-video.ts";
import { waitUntil } from "../../../../platform/test-kit/postgres/until.ts";
import { pairOffices, startOffice } from "../../../../server/test-kit/pairing.ts";
import { run, temporaryHome } from "../../../test-kit/program.ts";

test("a redacted copy from an outage verifies once the partner is back", { skip: withoutFfmpeg }, async (t) => {
  const home = temporaryHome(t);
  const [partner, office] = [await startOffice(t, "Birch County"), await startOffice(t, "Alder County")];
  await pairOffices(partner, office, false);
  await office.close();
  await partner.close();
  const options = {
    data: office.data,
    port: Number(new URL(office.url).port),
    alertNetworks: ["127.0.0.1"],
    witnessWait: 1,
  };
  const server = await startDiscloser(t, options);
  const { url, token } = server;
  async function expectExit(expected: number, ...args: string[]): Promise<void> {
    const { code, stdout, stderr } = await run([...args, "--data", "device"], { home });
    assert.equal(code, expected, stdout + stderr);
  }
  const invitation = await createDeviceClient({ url, token: await server.tokenFor("it", "administrator") }).invite(
    "dock",
  );
  await expectExit(0, "devices", "enroll", invitation.code, "--server", url);
  const [camera = assert.fail()] = seededCameras;
  const name = `video.${camera.container}`;
  const { recipe } = await writeSeededVideo(camera, join(home, name));
  const storing = ["--name", "dock", "--out", "proofs", "--store", "--token-file", "device/device.token"];
  await expectExit(0, "record", name, ...storing, "--server", url);
  const vault = createVaultClient({ url, token });
  const [original = assert.fail()] = (await vault.find({ device: "dock", withoutParts: true })).objects;
  const copyId = await vault.redact(original.id, { purpose: "discovery", recipe });
  await Array.fromAsync(await vault.read(copyId, "review"));
  const request = { exhibits: [copyId], purpose: "Discovery" };
  const { id } = await server.sender.export({ ...request, key: "in the outage" });
  for (const [path, bytes] of await unpack(await (await server.ask("GET", `/v1/packages/${id}`)).bytes())) {
    mkdirSync(dirname(join(home, "package", path)), { recursive: true });
    writeFileSync(join(home, "package", path), bytes);
  }
  const verify = ["verify", "package", "--manifest", "--trust", "package/trust.json"];
  await expectExit(3, ...verify, "--server", url);

  await partner.restart();
  await server.close();
  const { notary, sender } = await startDiscloser(t, options);
  await waitUntil(() => notary.status.witnesses[0]?.lastSize === notary.status.head.size);
  await expectExit(0, ...verify, "--server", url);
  await expectExit(0, "proof", "refresh", "package", "--server", url);
  await expectExit(0, ...verify, "--offline");
  assert.equal((await sender.export({ ...request, key: "after the outage" })).unconfirmedBy, undefined);
});
