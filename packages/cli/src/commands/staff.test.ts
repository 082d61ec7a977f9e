import assert from "node:assert/strict";
import { test } from "node:test";
import { createNotaryClient } from "@attestry/core/client";
import { acceptLink } from "../../../server/test-kit/access/staff.ts";
import { createIssuer, startTestServer } from "../../../server/test-kit/notary.ts";
import { run, temporaryHome } from "../../test-kit/program.ts";

test("staff are invited, appointed, listed and removed by name", async (t) => {
  const [server, home] = [await startTestServer(t), temporaryHome(t)];
  async function staff(code: number, ...args: string[]): Promise<string> {
    const result = await run(["staff", ...args, "--server", server.url, "--data", server.data], { home });
    assert.equal(result.code, code, result.stdout + result.stderr);
    return result.stdout + result.stderr;
  }
  const { link } = JSON.parse(await staff(0, "invite", "Olga Reyes", "--role", "registrar:land", "creator", "--json"));
  assert.match(await staff(2, "appoint", "olga", "land", "officer"), /Olga Reyes has no passkey/);
  await acceptLink(server.url, link);
  const text = await staff(0, "invite", "Olga Berg", "--role", "administrator");
  await acceptLink(server.url, /http\S+/.exec(text)?.[0] ?? "");
  assert.match(await staff(2, "appoint", "olga", "land", "officer"), /"Olga Reyes" or "Olga Berg"/);
  assert.match(await staff(2, "appoint", "reyes", "land", "boss"), /no office "boss"/);
  await staff(0, "appoint", "reyes", "land", "officer");
  await staff(0, "appoint", "berg", "land", "senior");
  assert.match(
    await staff(0, "list"),
    /Olga Reyes: registrar:land, creator \(has a passkey\)\n {2}land, officer: in office/,
  );
  assert.match(await staff(2, "roles", "berg", "--none"), /Olga Berg is the last administrator/);
  assert.match(await staff(2, "remove", "reyes"), /Give the whole name: "Olga Reyes"/);
  const notary = createNotaryClient({ url: server.url, token: server.token });
  await notary.addIssuer({ key: createIssuer().signer.publicKey, issuer: "Olga Reyes" });
  const removed = await staff(0, "remove", "Olga Reyes");
  assert.match(removed, /no role \(left .*removal proposed.*without this passkey/s);
  assert.match(removed, /withdrawn keys: Olga Reyes/);
});
