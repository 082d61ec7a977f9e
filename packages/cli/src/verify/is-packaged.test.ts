// A revoked paper that somebody has stored, with the proof of that. Only a genuine manifest makes it an exhibit.

import assert from "node:assert/strict";
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { encodeHex, manifestName, sha256 } from "@attestry/core";
import { createVaultClient } from "@attestry/core/client";
import { encodeManifest, manifestContentType } from "@attestry/core/manifest";
import { testZip } from "../../../core/test-kit/containers.ts";
import { randomContent, startVaultServer } from "../../../server/test-kit/http/vault.ts";
import { startTestServer } from "../../../server/test-kit/notary.ts";
import { temporaryHome } from "../../test-kit/program.ts";
import { verifyFile } from "../library/index.ts";

test("a stored file's proof hides a revocation only in a genuine package", async (t) => {
  const server = await startVaultServer(t);
  const vault = createVaultClient({ url: server.url, token: await server.tokenFor("Clerk", "creator") });
  const token = await server.tokenFor("Permits", "issuer");

  async function notarize(content: Uint8Array, contentType: string): Promise<number> {
    const body = { sha256: encodeHex(sha256(content)), contentType };
    return (await (await server.ask("POST", "/v1/notarize", { token, body })).json()).entry;
  }

  async function store(content: Uint8Array): Promise<number> {
    const id = await vault.beginUpload({ size: content.length, recordClass: "general" });
    await vault.append(id, 0, content);
    await vault.labelUpload(id, { file: { name: "file.txt" } });
    return (await vault.storeUpload(id, { sha256: encodeHex(sha256(content)) })).entryIndex;
  }

  const stranger = await startTestServer(t, { origin: "stranger.example/log" });
  async function notarizeElsewhere(content: Uint8Array, contentType: string): Promise<number> {
    const digest = sha256(content);
    await stranger.notary.register([await stranger.issuer.statement({ digest, contentType })]);
    return (await stranger.notary.find({ digest, limit: 1 })).entries[0]?.index ?? assert.fail();
  }

  const permit = randomContent(100);
  const body = { entry: await notarize(permit, "text/plain"), reason: "a mistake" };
  await server.ask("POST", "/v1/revoke", { token, body });
  const storedProof = await server.notary.proofFile(await store(permit));
  const manifestOf = (content: Uint8Array, path = "exhibit/permit.txt") =>
    encodeManifest([[path, encodeHex(sha256(content))]]);

  const cases = [
    { name: "is empty", manifest: new Uint8Array(), verdict: "revoked" },
    { name: "is unsigned", manifest: manifestOf(permit), verdict: "revoked" },
    { name: "was only stored", manifest: manifestOf(permit), enter: store, verdict: "revoked" },
    { name: "lists other content", manifest: manifestOf(randomContent(9)), enter: notarize, verdict: "revoked" },
    { name: "lists another file", manifest: manifestOf(permit, "other.txt"), enter: notarize, verdict: "revoked" },
    {
      name: "is of a stranger's notary",
      manifest: manifestOf(permit),
      enter: notarizeElsewhere,
      notary: stranger.notary,
      verdict: "revoked",
    },
    {
      name: "is in another folder",
      manifest: manifestOf(permit),
      enter: notarize,
      folder: "other/",
      verdict: "revoked",
    },
    { name: "is signed and lists it", manifest: manifestOf(permit), enter: notarize, verdict: "verified" },
  ];
  for (const { name, manifest, enter, notary = server.notary, folder = "", verdict } of cases)
    await t.test(`the manifest ${name}`, async (t) => {
      const proof = enter && (await notary.proofFile(await enter(manifest, manifestContentType)));
      const files = {
        "exhibit/permit.txt": permit,
        "exhibit/permit.txt.proof": storedProof,
        [folder + manifestName]: manifest,
        ...(proof && { [`${folder}${manifestName}.proof`]: proof }),
      };
      const home = temporaryHome(t);
      for (const name of ["exhibit", "other"]) mkdirSync(join(home, name));
      for (const [path, bytes] of Object.entries(files)) writeFileSync(join(home, path), bytes);
      const onDisk = await verifyFile(join(home, "exhibit/permit.txt"), { server: server.url, data: home });
      assert.equal(onDisk.verdict, verdict, "on the disk");

      writeFileSync(join(home, "all.zip"), testZip(Object.entries(files)));
      const { contents } = await verifyFile(join(home, "all.zip"), { server: server.url, data: home });
      assert.equal(contents?.find(({ path }) => path.endsWith("permit.txt"))?.verdict, verdict, "in an archive");
    });
});
