import assert from "node:assert/strict";
import { test } from "node:test";
import { missing } from "../test-kit/emulators.ts";
import { checkAddress, failureOf, toStorageError } from "./account.ts";
import { openBlobStore } from "./blob-store.ts";
import { openCosmosStore } from "./cosmos-store.ts";
import { openKeyVault } from "./key-vault.ts";

test("remote addresses need TLS, and errors do not repeat the address", async () => {
  const good = [
    "https://a.blob.core.usgovcloudapi.net",
    "http://127.0.0.1:10000/x",
    "http://localhost:1",
    "http://[::1]:1",
  ];
  for (const text of good) assert.equal(checkAddress(text).href, new URL(text).href);
  const bad = [
    "http://a.blob.core.windows.net/?sig=abcdef",
    "http://127.0.0.1.example",
    "ftp://localhost",
    "abcdef",
    "",
  ];
  for (const text of bad) {
    assert.throws(
      () => checkAddress(text),
      (error) => !String(error).includes("abcdef") && /https/.test(String(error)),
    );
  }
});

test("every driver refuses unencrypted connections to remote services", async (t) => {
  if (missing !== undefined) return t.skip(missing);
  const [endpoint, key, container] = ["http://agency.example", "eA==", "c"];
  const connectionString = `DefaultEndpointsProtocol=http;AccountName=a;AccountKey=eA==;EndpointSuffix=core.windows.net`;
  for (const open of [
    () => openBlobStore({ endpoint, key, container }),
    () => openBlobStore({ connectionString, container }),
    () => openCosmosStore({ endpoint, key, database: "d", container }),
    () => openKeyVault({ vault: endpoint, key: "k" }),
  ]) {
    await assert.rejects(open, { code: "USAGE", message: /https/ });
  }
});

test("errors show the service's status and code, and nothing else of the request", () => {
  const blob = { name: "RestError", code: "AuthorizationFailure", statusCode: 403, request: { url: "secret" } };
  const cosmos = { name: "Error", code: 429, body: { message: "secret" } };
  const line = { name: "RestError", code: "ECONNREFUSED", message: "connect secret" };
  for (const [error, message] of [
    [
      blob,
      "Azure refused (403 AuthorizationFailure). Check the key, or the roles of this machine's identity (docs/reference/deployment.md#azure-credentials).",
    ],
    [cosmos, "Azure refused (429 Error)."],
    [line, "Azure cannot be reached (ECONNREFUSED)."],
    [{ name: "AbortError" }, "Azure cannot be reached (AbortError)."],
    [{ code: "a secret" }, "Azure cannot be reached (unknown reason)."],
    [
      { name: "CredentialUnavailableError", message: "secret" },
      "Azure was not asked, since Entra ID returns no token here (CredentialUnavailableError). Give this machine a managed identity, or sign in with az login.",
    ],
  ] as const) {
    assert.equal(toStorageError("Azure", error).message, message);
  }
  assert.equal(failureOf({ statusCode: 404 }).status, 404);
});
