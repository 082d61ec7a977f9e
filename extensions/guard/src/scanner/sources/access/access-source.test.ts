// Files that are refused before the library reads them. Real files are in the command's full tests.
import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { temporaryFolder } from "../../../../../../packages/files/test-kit/folder.ts";
import { type Drivers, openSnapshot } from "../open-snapshot.ts";

const header = "\0\x01\0\0Standard ACE DB\0\x02";

for (const [what, content, code, message] of [
  ["is missing", undefined, "USAGE_FILE", /cannot be read \(ENOENT\)/],
  ["is of another program", "id,owner\n", "USAGE_FILE", /not an Access database/],
  ["is encrypted", header.padEnd(3 * 4096, "x"), "USAGE_FILE", /is encrypted/],
  ["is cut off", header, "UNAVAILABLE_STORAGE", /Compact and Repair/],
] as const)
  test(`a file that ${what} is refused`, async (t) => {
    const path = join(temporaryFolder(t), "county.accdb");
    if (content !== undefined) writeFileSync(path, content);
    const drivers = { access: async () => class {} } as unknown as Drivers;
    await assert.rejects(
      openSnapshot({ source: `access:${path}`, tables: [] }, () => [], drivers, ""),
      { code, message },
    );
  });
