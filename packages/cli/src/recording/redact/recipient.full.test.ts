/** The seeded videos go from a device to a package. Every byte and name in it is searched for what was to be hidden. */
import assert from "node:assert/strict";
import { join } from "node:path";
import { test } from "node:test";
import { createDeviceClient, createVaultClient } from "@attestry/core/client";
import { withoutFfmpeg } from "../../../../agent/test-kit/videos.ts";
import { sampleCases } from "../../../../core/test-kit/runs.ts";
import { startDiscloser, unpack, wishFor } from "../../../../evidence/test-kit/disclosure.ts";
import {
  describeCamera,
  privateName,
  seededCameras,
  writeSeededVideo,
} from "../../../../evidence/test-kit/seeded-video.ts";
import { run, temporaryHome } from "../../../test-kit/program.ts";

test("the recipient gets no covered frame, no muted sound and no file name", { skip: withoutFfmpeg }, async (t) => {
  const home = temporaryHome(t);
  const server = await startDiscloser(t);
  const vault = createVaultClient({ url: server.url, token: server.token });
  const where = ["--server", server.url, "--data", "device"];
  const admin = { url: server.url, token: await server.tokenFor("it", "administrator") };
  const invitation = await createDeviceClient(admin).invite("dock");
  assert.equal((await run(["devices", "enroll", invitation.code, ...where], { home })).code, 0);

  for (const [number, camera] of sampleCases(seededCameras, 1).entries())
    await t.test(describeCamera(camera), async () => {
      const name = `${privateName}_${number}.${camera.container}`;
      const { recipe, findLeaks } = await writeSeededVideo(camera, join(home, name));
      const storing = ["--name", "dock", "--out", "proofs", "--store", "--token-file", "device/device.token"];
      const recorded = await run(["record", name, ...storing, ...where], { home });
      assert.equal(recorded.code, 0, recorded.stderr);
      const [original = assert.fail()] = (await vault.find({ device: "dock", withoutParts: true })).objects;
      const copyId = await vault.redact(original.id, { purpose: "discovery", recipe });
      await Array.fromAsync(await vault.read(copyId, "review"));

      const { key, exhibits, purpose } = wishFor([copyId]);
      const { id } = await server.sender.export({ key, exhibits, purpose });
      const response = await server.ask("GET", `/v1/packages/${id}`);
      const zip = await response.bytes();
      const files = await unpack(zip);
      assert.ok(
        files.keys().some((path) => path.endsWith(`.${camera.container}`)),
        "the package has the copy",
      );
      const received = [
        ["the headers", JSON.stringify([...response.headers])],
        ["the ZIP file", zip],
        ...files,
      ] as const;
      assert.deepEqual(
        received.flatMap(([path, bytes]) =>
          [...findLeaks(path), ...findLeaks(bytes)].map((leak) => `${path}: ${leak}`),
        ),
        [],
      );
    });
});
