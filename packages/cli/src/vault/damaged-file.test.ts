import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { createNotaryClient } from "@attestry/core/client";
import { startVaultServer } from "../../../server/test-kit/http/vault.ts";
import { run, temporaryHome } from "../../test-kit/program.ts";

test("a damaged stored file is named, with its repair, even if its download has begun", async (t) => {
  const home = temporaryHome(t);
  const { data, url, token, store, ask } = await startVaultServer(t, { registers: [] });
  for (const size of [5000, 4_000_000]) {
    const { id, hash } = await store(new Uint8Array(size));
    const path = join(data, "objects", id.slice(0, 2), id);
    writeFileSync(path, readFileSync(path).fill(0, size - 8, size));
    const expected = new RegExp(`The stored file ${id} is damaged.*attestry repair`);

    const get = ["vault", "get", hash, "--purpose", "trial", "--out", "photo.jpg", "--server", url, "--data", data];
    const { code, stderr } = await run(get, { home });
    assert.match(stderr, expected);
    assert.equal(code, 1);

    const response = await ask("GET", `/v1/objects/${id}/content`, { headers: { range: `bytes=${size - 100}-` } });
    assert.match((await response.json()).detail, expected);
    const { alarms } = await createNotaryClient({ url, token }).status();
    assert.ok(alarms?.some(({ item }) => item?.id === id));
  }
});
