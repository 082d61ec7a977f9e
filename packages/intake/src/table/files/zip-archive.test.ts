import assert from "node:assert/strict";
import { test } from "node:test";
import { strToU8, zipSync } from "fflate";
import { openZipArchive } from "./zip-archive.ts";

test("an archive is read the same with a line end or zeros after it, and refused if it is cut short", () => {
  const table = strToU8("number,holder\n1,Ana\n");
  const zip = zipSync({ "titles.csv": table });
  for (const padding of [[], [0x0d, 0x0a], Array(512).fill(0)]) {
    const archive = openZipArchive(Uint8Array.of(...zip, ...padding));
    assert.deepEqual(archive.unpack(archive.fileNames), { "titles.csv": table });
  }
  assert.throws(() => openZipArchive(zip.subarray(0, -1)), { code: "USAGE_FILE" });
});
