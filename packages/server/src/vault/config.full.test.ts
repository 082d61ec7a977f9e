import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { refusal, startTestServer, temporaryFolder } from "../../test-kit/notary.ts";
import { parseVaultConfig } from "./config.ts";

const keyVault = { kind: "key-vault", vault: "https://a.vault.azure.net", key: "k" };
const blob = { kind: "azure-blob", endpoint: "https://a.blob.core.windows.net", container: "c" };
const hsm = { kind: "pkcs11", library: "/l.so", token: "t", pinFile: "pin" };

test("unsupported settings in vault.json are refused by name, before anything is created", async (t) => {
  const data = temporaryFolder(t);
  await (await startTestServer(t, { data })).close();
  for (const [config, message] of [
    [{ key: keyVault }, /it has the unknown member "key"\. Allowed are recordClasses, keys, earlierKeys, objects\./],
    [
      { keys: { ...hsm, pin: "1234" } },
      /"keys" has the unknown member "pin"\. Allowed are kind, library, token, pinFile, label/,
    ],
    [{ keys: { kind: "hsm" } }, /The "kind" of "keys" must be one of: keyring, key-vault, pkcs11\./],
    [{ keys: { kind: "key-vault", vault: keyVault.vault } }, /"keys" lacks "key"\./],
    [
      { keys: { ...keyVault, vault: "a.vault.azure.net" } },
      /"vault" in "keys" must be an address that begins with https/,
    ],
    [{ keys: null }, /"keys" must be an object/],
    [{ keys: "keyring" }, /"keys" must be an object/],
    [{ earlierKeys: hsm }, /"earlierKeys" in it must be a list/],
    [{ earlierKeys: [{ ...hsm, slot: 1 }] }, /"earlierKeys" has the unknown member "slot"/],
    [
      { objects: { ...blob, account: "a" } },
      /"objects" has the unknown member "account"\. Allowed are kind, container, endpoint, keyFile\./,
    ],
    [
      { objects: { ...blob, connectionStringFile: "f" } },
      /"objects" has the unknown member "(connectionStringFile|endpoint)"/,
    ],
    [{ objects: { kind: "ftp" } }, /The "kind" of "objects" must be one of: azure-blob, cosmos, s3\./],
    [{ objects: { kind: "s3" } }, /"objects" lacks "url"\./],
    [{ objects: { kind: "s3", url: "s3://id:secret@records" } }, /"url" in "objects" must be an address such as s3:/],
    [
      { recordClasses: { deed: "always" } },
      /"deed" in "recordClasses" must be a number of days up to 1000000, or "forever"/,
    ],
    [{ recordClasses: { Deeds: -1 } }, /"Deeds" in "recordClasses" must be a number of days/],
    [{ recordClasses: ["deed"] }, /"recordClasses" must be an object/],
    [[], /it must be an object/],
  ] as const) {
    writeFileSync(join(data, "vault.json"), JSON.stringify(config));
    await assert.rejects(startTestServer(t, { data }), (error: Error) => {
      assert.match(error.message, message);
      assert.doesNotMatch(error.message, /1234/);
      return refusal("USAGE")(error);
    });
  }
});

test("a syntax error in vault.json is reported with its position", () => {
  assert.throws(() => parseVaultConfig('{"recordClasses": {"deed": 30,}}', "vault.json"), {
    code: "USAGE",
    message: /^vault\.json is not JSON at line 1 column 31\. .*a surplus comma/,
  });
});

test("the example in docs/storage.md is accepted", () => {
  const page = readFileSync(join(import.meta.dirname, "../../../../docs/storage.md"), "utf8");
  const [, example = ""] = /```json\n(\{\n {2}"recordClasses"[^`]+)```/.exec(page) ?? [];
  const { recordClasses, keys, objects } = parseVaultConfig(example, "f");
  assert.deepEqual([recordClasses.get("deed"), keys.kind, objects?.kind], ["forever", "key-vault", "azure-blob"]);
});
