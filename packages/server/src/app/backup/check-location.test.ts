import assert from "node:assert/strict";
import { test } from "node:test";
import type { ObjectsConfig } from "../../../../vault/src/configured-store.ts";
import { checkOutsideObjectStore } from "./check-location.ts";

function refused(objects: ObjectsConfig | undefined, locations: readonly string[], endpoint?: string): string[] {
  return locations.filter((location) => {
    try {
      checkOutsideObjectStore(location, objects, { AWS_ENDPOINT_URL: endpoint });
      return false;
    } catch (error) {
      assert.match(String(error), /among the stored records/);
      return true;
    }
  });
}

test("a backup is refused where its files would be among the vault's objects, and nowhere else", () => {
  const inside = ["s3://records/vault", "S3://records//vault/", "s3://records/vault/backup"];
  const all = [...inside, "s3://records", "s3://records/vault2", "s3://records2/vault", "/mnt/records/vault"];
  const vault = { kind: "s3", url: "s3://records/vault" } as const;
  assert.deepEqual(refused(vault, all), inside);
  assert.deepEqual(refused({ ...vault, endpoint: "https://s3-fips.us-gov-west-1.amazonaws.com" }, all), inside);
  assert.deepEqual(refused({ ...vault, endpoint: "https://one.example" }, all, "https://one.example/"), inside);
  assert.deepEqual(refused({ ...vault, endpoint: "https://one.example" }, all, "https://two.example"), []);
  assert.deepEqual(refused({ ...vault, url: "s3://records/objects" }, all), ["s3://records"]);
  assert.deepEqual(refused(undefined, all), []);

  const endpoint = "https://account.example";
  const containers = [`${endpoint}/vault`, `${endpoint}/vault/backup`, `${endpoint}/vault2`];
  assert.deepEqual(refused({ kind: "azure-blob", endpoint, container: "vault" }, containers), containers.slice(0, 2));
});
