import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { refusal, startTestServer, temporaryFolder } from "../../server/test-kit/notary.ts";
import { parseVaultConfig } from "./vault-config.ts";

const keyVault = { kind: "key-vault", vault: "https://a.vault.azure.net", key: "k" };
const blob = { kind: "azure-blob", endpoint: "https://a.blob.core.windows.net", container: "c" };
const hsm = { kind: "pkcs11", library: "/l.so", token: "t", pinFile: "pin" };

test("unsupported settings in vault.json are refused by name, before anything is created", async (t) => {
  const data = temporaryFolder(t);
  await (await startTestServer(t, { data })).close();
  for (const [config, message] of [
    [{ key: keyVault }, /json: unknown member "key"; allowed are recordClasses, keys, earlierKeys, objects\./],
    [{ keys: { ...hsm, pin: "1234" } }, /keys: unknown member "pin"; allowed are kind, library, token, pinFile, label/],
    [{ keys: { kind: "hsm" } }, /keys\.kind: it is not "keyring" or "key-vault" or "pkcs11"\./],
    [{ keys: { kind: "key-vault", vault: keyVault.vault } }, /keys\.key: it is missing\./],
    [{ keys: { ...keyVault, vault: "a.vault.azure.net" } }, /keys\.vault: it is not an address that begins with https/],
    [{ keys: null }, /keys: it is not an object/],
    [{ keys: "keyring" }, /keys: it is not an object/],
    [{ earlierKeys: hsm }, /earlierKeys: it is not a list/],
    [{ earlierKeys: [{ ...hsm, slot: 1 }] }, /earlierKeys\[0\]: unknown member "slot"/],
    [
      { objects: { ...blob, account: "a" } },
      /objects: unknown member "account"; allowed are kind, container, endpoint, keyFile\./,
    ],
    [{ objects: { ...blob, connectionStringFile: "f" } }, /objects: unknown member "(connectionStringFile|endpoint)"/],
    [{ objects: { kind: "ftp" } }, /objects\.kind: it is not "azure-blob" or "cosmos" or "s3"\./],
    [{ objects: { kind: "s3" } }, /objects\.url: it is missing\./],
    [{ objects: { kind: "s3", url: "s3://id:secret@records" } }, /objects\.url: it is not an address such as s3:/],
    [
      { recordClasses: { deed: "always" } },
      /recordClasses\.deed: it is not a number of days up to 1000000, or "forever"/,
    ],
    [{ recordClasses: { Deeds: -1 } }, /recordClasses\.Deeds: it is not a number of days/],
    [{ recordClasses: ["deed"] }, /recordClasses: it is not an object/],
    [[], /json: it is not an object/],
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
    message: /^vault\.json: it is not JSON at line 1 column 31\. .*a surplus comma/,
  });
});

test("the example in docs/set-up/storage.md is accepted", () => {
  const page = readFileSync(join(import.meta.dirname, "../../../docs/set-up/storage.md"), "utf8");
  const [, example = ""] = /```json\n(\{\n {2}"recordClasses"[^`]+)```/.exec(page) ?? [];
  const { recordClasses, keys, objects } = parseVaultConfig(example, "f");
  assert.deepEqual([recordClasses.get("deed"), keys.kind, objects?.kind], ["forever", "key-vault", "azure-blob"]);
});
