import assert from "node:assert/strict";
import { test } from "node:test";
import { encodeBase64Url, sha256 } from "@attestry/core";
import type { Finding } from "../../log/audit/finding.ts";
import { checkIssuers } from "./issuers.ts";

test("a revocation whose time was edited is reported, since statements registered before that time stay valid", () => {
  const material = new Uint8Array(3);
  const id = encodeBase64Url(sha256(material));
  const find = (at: number): Finding[] => {
    const found: Finding[] = [];
    const stored = [
      { id, kind: "root", issuer: "cam-7", material, addedAt: 10, revoked: { at, reason: "lost" } },
    ] as const;
    const acts = new Map([[id, { issuer: "cam-7", addedBy: 1, revoked: { by: 2, reason: "lost", at: 5000 } }]]);
    const parts = { mark: undefined, ownIds: new Set<string>(), ownName: "own", isWhole: true, location: "issuers.db" };
    checkIssuers({ stored, acts, ...parts }, found);
    return found;
  };
  assert.deepEqual(find(5001), []);
  const [finding] = find(1000);
  assert.match(
    finding?.message ?? "",
    /is revoked as of 1970-01-01T00:16:40.* and as of 1970-01-01T01:23:20.* by the log/,
  );
});
