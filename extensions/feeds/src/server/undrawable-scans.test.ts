// A feed keeps a file that cannot be drawn. Only its copy is refused.
import assert from "node:assert/strict";
import { test } from "node:test";
import { createCounterClient } from "@attestry/core/client";
import { createDeed } from "../../../../packages/notary/test-kit/hiding-places.ts";
import { writeTiff } from "../../../../packages/notary/test-kit/write-tiff.ts";
import { startFeedOffice, tiffOf } from "../../test-kit/server/feeds.ts";

test("a record with a damaged or unknown image, or a placeholder page, is added, and its copy is refused", async (t) => {
  const register = "instruments";
  const office = await startFeedOffice(t);
  const table = { file: "list.csv", number: "{no}", fields: { kind: "deed" }, files: ["{no}.tif"] };
  await office.setUp(register, { scope: "changes", tables: [table] }, "records");
  const tags = { width: 16, height: 16, photometric: 0 };
  const images = {
    1: writeTiff({ tags: { ...tags, compression: 4 }, strip: Uint8Array.of(0xff) }),
    2: writeTiff({ tags: { ...tags, compression: 34661 }, strip: Uint8Array.of(0xff) }),
    3: tiffOf("cut before its directory").subarray(0, 30),
    4: tiffOf("whole"),
    5: createDeed({ catalog: "/NeedsRendering true" }),
    6: createDeed({ catalog: "/Collection<<>>" }),
  };
  const files = Object.fromEntries(Object.entries(images).map(([number, image]) => [`${number}.tif`, image]));
  const { night } = await office.deliver(register, { "list.csv": "no\n1\n2\n3\n4\n5\n6", ...files });
  assert.equal(night.counts.added, 6);

  const stranger = createCounterClient(register, { url: office.server.url });
  for (const number of [1, 2, 3, 5, 6] as const) {
    assert.equal((await office.findSteps(images[number])).length, 1);
    await assert.rejects(stranger.paper(String(number), "certified-copy"), {
      data: { fault: "undrawable", status: 400 },
      message: new RegExp(`image of ${number} cannot be drawn whole`),
    });
  }
  assert.ok(await stranger.paper("4", "certified-copy"));
});
