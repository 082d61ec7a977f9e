import fs, { fstatSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { syncBuiltinESMExports } from "node:module";
import { join } from "node:path";
import type { TestContext } from "node:test";
import { encodeUtf8 } from "@attestry/core";
import { temporaryFolder } from "../../../../../files/test-kit/folder.ts";
import { stub, testCases } from "../../../../test-kit/cases.ts";
import type { DamagedChunk } from "../backup-files.ts";
import { encodePatch } from "../repository/increment.ts";
import { applyIncrements } from "./apply-increments.ts";

/** One increment on the files a and b, which have four bytes each. */
interface Case {
  readonly sizes?: Record<string, number>;
  readonly patches?: readonly (readonly [path: string, offset: number, text: string])[];
  readonly lacksPart?: boolean;
}

async function apply({ sizes = { a: 4, b: 4 }, patches = [], lacksPart }: Case, t: TestContext) {
  const folder = temporaryFolder(t);
  for (const path of "ab") writeFileSync(join(folder, path), path.repeat(4));
  const part = Buffer.concat(
    patches.flatMap(([path, offset, text]) => encodePatch({ path, offset, bytes: encodeUtf8(text) })),
  );
  const files = Object.entries(sizes).map(([path, size]) => ({ path, size }));
  const damage = await applyIncrements(
    stub({ read: async () => (lacksPart ? undefined : part) }),
    stub({ snapshot: { files: [{ path: "a" }, { path: "b" }] }, increments: [{ files, parts: ["part"] }] }),
    folder,
    [stub<DamagedChunk>({ path: "a", offset: 0 })],
  );
  return {
    damage,
    texts: readdirSync(folder)
      .sort()
      .map((path) => readFileSync(join(folder, path), "utf8")),
  };
}

testCases("an increment", async (given: Case, t) => (await apply(given, t)).texts, {
  "patches a file": [{ patches: [["a", 1, "xy"]] }, ["axya", "bbbb"]],
  "shortens one": [{ sizes: { a: 1, b: 4 } }, ["a", "bbbb"]],
  "deletes one that it does not list": [{ sizes: { b: 4 } }, ["bbbb"]],
  "writes to no unlisted file": [{ patches: [["c", 0, "x"]] }, "FATAL_CORRUPT"],
  "is not applied without its part": [{ lacksPart: true }, "FATAL_CORRUPT"],
});

testCases(
  "a snapshot's damaged chunk is reported",
  async (given: Case, t) => (await apply(given, t)).damage.length > 0,
  {
    "if only its start is replaced": [{ patches: [["a", 0, "xxx"]] }, true],
    "if only its end is replaced": [{ patches: [["a", 1, "xxx"]] }, true],
    "if another file is replaced": [{ patches: [["b", 0, "xxxx"]] }, true],
    "not if it is replaced": [
      {
        patches: [
          ["a", 0, "xxxx"],
          ["a", 1, "y"],
        ],
      },
      false,
    ],
    "not if its file is deleted": [{ sizes: { b: 4 } }, false],
  },
);

testCases(
  "the files are synced at their last sizes",
  async (given: Case, t) => {
    const syncedSizes: number[] = [];
    const { mock } = t.mock.method(fs, "fsyncSync", (file: number) => {
      const stats = fstatSync(file);
      if (stats.isFile()) syncedSizes.push(stats.size);
    });
    syncBuiltinESMExports();
    t.after(() => {
      mock.restore();
      syncBuiltinESMExports();
    });
    await apply(given, t);
    return syncedSizes;
  },
  {
    "a shortened one and a new one": [{ sizes: { a: 1, b: 4, c: 2 } }, [1, 4, 2]],
    "not a deleted one": [{ sizes: { b: 4 } }, [4]],
  },
);
