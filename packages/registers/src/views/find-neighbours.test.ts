import assert from "node:assert/strict";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { test } from "node:test";
import { createRegisterClient, createRegisterDataClient, type OldRecord } from "@attestry/core/client";
import { startTestServer } from "../../../server/test-kit/notary.ts";

/** @param size degrees; 0.0005 is about 50 m */
function lot(number: string, x: number, y: number, size = 0.0005): OldRecord {
  const corners = [
    [0, 0],
    [1, 0],
    [1, 1],
    [0, 1],
    [0, 0],
  ] as const;
  const ring = corners.map(([east, north]) => [x + east * size, 40 + y + north * size]);
  const outline = JSON.stringify({ type: "Polygon", coordinates: [ring] });
  return { number, holders: [{ name: "Ana", share: [1, 1] }], parcels: [{ number }], fields: { outline } };
}

test("the index map has a parcel's neighbours of any size, and nothing that is hidden, erased or elsewhere", async (t) => {
  const { url, token, data } = await startTestServer(t);
  const [registrar, stranger] = [createRegisterClient({ url, token }), createRegisterClient({ url })];
  const near = [lot("west", -0.0005, 0), lot("shed", 0.0005, 0, 0.00005), lot("forest", -0.2, 0.0005, 0.3)];
  const records = [lot("own", 0, 0), ...near, lot("across", 0, -0.0007), lot("beyond", 0.0013, 0), lot("far", 1, 1)];
  await registrar.importRecords("land", { records });
  await registrar.importRecords("births", { records: [{ ...lot("B1", 0, 0), holders: [], parcels: [] }] });
  const around = async (number: string): Promise<string[]> =>
    (await stranger.neighbours("land", number)).map((one) => one.number);
  assert.deepEqual(await around("own"), ["forest", "shed", "west", "across"]);
  assert.deepEqual(
    (await stranger.neighbours("land", "own"))[2]?.outline,
    JSON.parse(near[0]?.fields?.["outline"] ?? ""),
  );
  await assert.rejects(stranger.neighbours("births", "B1"), { code: "NOT_FOUND" });

  const erasure = { order: "5".repeat(64), reason: "ordered", fields: ["outline"] };
  await createRegisterDataClient({ url, token }).erase("land", "shed", erasure);
  assert.deepEqual(await around("shed"), []);
  using database = new DatabaseSync(join(data, "registers.db"), { timeout: 10_000 });
  database.exec("UPDATE places SET record = 'far' WHERE record = 'west'");
  database.exec("UPDATE places SET record = 'nobody' WHERE record = 'across'");
  assert.deepEqual(await around("own"), ["forest"], "an edited index misses, and shows nothing false");
});
