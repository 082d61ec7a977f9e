import { existsSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { temporaryFolder } from "../../../../files/test-kit/folder.ts";
import { stub, testCases } from "../../../../server/test-kit/cases.ts";
import type { SealedNotes } from "../peers/sealed-notes.ts";
import { createPaceStore } from "./pace-store.ts";

const fileName = "witness-pace.json";

testCases(
  "the pace is saved in a file",
  async ({ notes, isBlocked }: { notes?: SealedNotes; isBlocked?: boolean }, t) => {
    const folder = join(temporaryFolder(t), isBlocked ? "a file" : "");
    if (isBlocked) writeFileSync(folder, "");
    await createPaceStore(folder, notes).write([]);
    return existsSync(join(folder, fileName));
  },
  {
    "on embedded storage": [{}, true],
    "not beside a shared database": [{ notes: stub<SealedNotes>({ write: async () => {} }) }, false],
    "or else the save is an error": [{ isBlocked: true }, "USAGE_FILE"],
  },
);
