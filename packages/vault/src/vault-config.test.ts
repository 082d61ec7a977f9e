import assert from "node:assert/strict";
import { test } from "node:test";
import { inspect } from "node:util";
import { parseVaultConfig } from "./vault-config.ts";

test("a syntax error in vault.json does not quote the file, which may hold a secret", () => {
  assert.throws(
    () => parseVaultConfig('{"keys": {"pin": hunter2}}', "vault.json"),
    (error) => /vault\.json: it is not JSON/.test(String(error)) && !inspect(error).includes("hunter2"),
  );
});
