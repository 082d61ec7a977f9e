/** What the server and the command say before a redacted copy, or its original, leaves the agency. */
import assert from "node:assert/strict";
import { existsSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { encodeUtf8 } from "@attestry/core";
import { createVaultClient } from "@attestry/core/client";
import { createDisclosureSenderClient } from "@attestry/core/internal/disclosure";
import { createStaffClient } from "@attestry/core/internal/staff-client";
import { startDiscloser, unpack, wishFor } from "../../../evidence/test-kit/disclosure.ts";
import { acceptLink } from "../../../notary/test-kit/access/staff.ts";
import { run, temporaryHome } from "../../test-kit/program.ts";

test("a redacted copy that a program made", async (t) => {
  const [server, home] = [await startDiscloser(t), temporaryHome(t)];
  const program = { url: server.url, token: await server.tokenFor("records", "custodian") };
  const [vault, sender] = [createVaultClient(program), createDisclosureSenderClient(program)];
  const { link } = await createStaffClient({ url: server.url, token: server.token }).invite("Lee", ["reader"]);
  const lee = createVaultClient({ url: server.url, fetch: (await acceptLink(server.url, link)).fetch });
  writeFileSync(join(home, "token"), program.token, { mode: 0o600 });
  const where = ["--server", server.url, "--data", "data", "--token-file", "token"];
  const get = (id: string) => run(["vault", "get", id, "--out", id, "--purpose", "request 8", ...where], { home });

  const store = async (text: string, subject: string) => (await server.store(encodeUtf8(text), { subject })).id;
  const redact = async (text: string) =>
    vault.fileRedactedCopy(original, { file: await store(text, text), reason: "a name", purpose: "Informant Roe" });
  const original = await store("Jane Roe called.", "note-1");
  const copy = await redact("XXX Roe called.");

  await t.test("leaves by no way until a person has seen it, also if it is stored again", async () => {
    const storedAgain = await store("XXX Roe called.", "note-2");
    const isUnseen = ({ data }: { data: Record<string, unknown> }): boolean => data["fault"] === "unseen";
    for (const id of [copy, storedAgain]) {
      await Array.fromAsync(await vault.read(id, "a program's check"));
      const { key, exhibits, purpose } = wishFor([id]);
      await assert.rejects(vault.export(id, purpose), isUnseen);
      await assert.rejects(sender.export({ key, exhibits, purpose }), isUnseen);
      await assert.rejects(sender.disclose(wishFor([id])), isUnseen);
    }
    const refused = await get(copy);
    assert.ok(refused.stderr.includes(`${server.url}/vault/${copy}`), refused.stderr);
    assert.deepEqual([refused.code, existsSync(join(home, copy))], [2, false]);

    await Array.fromAsync(await lee.read(copy, "review"));
    assert.equal((await get(copy)).code, 0);
    assert.equal((await sender.disclose(wishFor([copy]))).disclosure.state, "delivered");
  });

  await t.test("does not tell its recipient why the original was opened", async () => {
    const { key, exhibits, purpose } = wishFor([copy]);
    const { id } = await server.sender.export({ key, exhibits, purpose });
    const files = await unpack(await (await server.ask("GET", `/v1/packages/${id}`)).bytes());
    const text = Buffer.concat([...files.values()]).toString();
    assert.deepEqual([text.includes("making a redacted copy"), text.includes("Informant Roe")], [true, false]);
  });

  await t.test("makes every object with the original's content an unredacted original", async () => {
    const twin = await store("Jane Roe called.", "note-3");
    await vault.addCase(twin, "26-2");
    for (const [id, expected] of [
      [original, true],
      [twin, true],
      [copy, undefined],
    ] as const)
      assert.equal((await sender.preview({ exhibits: [id] })).exhibits[0]?.hasRedactedCopy, expected);
    assert.match((await get(twin)).stderr, /unredacted original/);
  });

  await t.test("names a newer copy, until that is erased", async () => {
    const newer = await redact("XXX XXX called.");
    const newerCopyOf = async (id: string) => (await vault.object(id)).newerCopy;
    assert.deepEqual([await newerCopyOf(copy), await newerCopyOf(newer)], [newer, undefined]);
    await vault.erase(newer, "order 1", "a mistake");
    assert.equal(await newerCopyOf(copy), undefined);
  });
});
