import assert from "node:assert/strict";
import { test } from "node:test";
import { AttestryError } from "@attestry/core";
import { stub } from "../../server/test-kit/cases.ts";
import { findCopies } from "./find-copies.ts";

test("damaged data does not pass for a file without copies", async () => {
  const deps = stub<Parameters<typeof findCopies>[0]>({
    lookup: {
      findLatest: async (id) => ({ id, state: "erased", contentHash: new Uint8Array(32) }),
      findAll: () => Promise.reject(new AttestryError("UNAVAILABLE_MISMATCH")),
    },
  });
  assert.deepEqual(await findCopies(deps, "a"), { copies: [], isComplete: false });
});
