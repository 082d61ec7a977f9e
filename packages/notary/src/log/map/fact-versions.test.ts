import assert from "node:assert/strict";
import { test } from "node:test";
import { encodeHex, encodeUtf8, sha256 } from "@attestry/core";
import { encodeLoggedFact, factKey } from "../../../../core/src/map/map-keys.ts";
import { createFactReader, nextFactVersion } from "./fact-versions.ts";

const secret = Uint8Array.of(1);
const thumbprint = new Uint8Array(32);
const keys = [{ thumbprint, replacedAt: Number.POSITIVE_INFINITY }];
const valueAt = (version: number): Uint8Array => sha256(encodeUtf8(String(version)));

/** A map in which entry N states version N of the fact "owner". */
function createMap() {
  const leaves = new Map<string, Uint8Array>();
  return {
    lookUps: 0,
    get(key: Uint8Array): Uint8Array | undefined {
      this.lookUps += 1;
      return leaves.get(encodeHex(key));
    },
    /** Returns the newest version. */
    addVersions(count: number): number {
      for (let added = 0; added < count; added++) {
        const index = leaves.size + 1;
        const { name, value } = nextFactVersion(secret, { name: "owner", version: index - 1 }, valueAt(index));
        leaves.set(encodeHex(factKey(thumbprint, name)), encodeLoggedFact({ index, value }));
      }
      return leaves.size;
    },
  };
}

test("a reader finds the newest version however many were added, and an unchanged one with one look-up", () => {
  const map = createMap();
  const readFact = createFactReader(secret);
  assert.equal(readFact(map, keys, "owner").version, 0);
  for (let count = 1; count <= 20; count++) {
    const version = map.addVersions(count);
    const newest = { name: "owner", version, value: valueAt(version), index: version };
    assert.deepEqual([readFact(map, keys, "owner"), createFactReader(secret)(map, keys, "owner")], [newest, newest]);
    map.lookUps = 0;
    assert.deepEqual([readFact(map, keys, "owner"), map.lookUps], [newest, 1]);
  }
});

test("a version that was read no longer counts once its key turns out to have been replaced before it", () => {
  const map = createMap();
  const readFact = createFactReader(secret);
  map.addVersions(5);
  assert.equal(readFact(map, keys, "owner").version, 5);
  assert.equal(readFact(map, [{ thumbprint, replacedAt: 4 }], "owner").version, 3);
});
