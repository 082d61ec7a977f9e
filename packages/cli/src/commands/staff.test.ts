import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import { createAccessClient, createNotaryClient, createRegisterClient } from "@attestry/core/client";
import { acceptLink } from "../../../notary/test-kit/access/staff.ts";
import { openOffice } from "../../../server/test-kit/access/office.ts";
import { createIssuer, startTestServer, type TestServer } from "../../../server/test-kit/notary.ts";
import { run, temporaryHome } from "../../test-kit/program.ts";

/** `attestry staff`, which must exit with the given code. */
function commandAt(t: TestContext, server: TestServer) {
  const home = temporaryHome(t);
  return async (code: number, ...args: string[]): Promise<string> => {
    const result = await run(["staff", ...args, "--server", server.url, "--data", server.data], { home });
    assert.equal(result.code, code, result.stdout + result.stderr);
    return result.stdout + result.stderr;
  };
}

test("staff are invited, appointed, listed and removed by name", async (t) => {
  const server = await startTestServer(t);
  const staff = commandAt(t, server);
  const { link } = JSON.parse(await staff(0, "invite", "Olga Reyes", "--role", "registrar:land", "creator", "--json"));
  assert.match(await staff(2, "appoint", "olga", "land", "officer"), /Olga Reyes has no passkey/);
  await acceptLink(server.url, link);
  const text = await staff(0, "invite", "Olga Berg", "--role", "administrator");
  await acceptLink(server.url, /http\S+/.exec(text)?.[0] ?? "");
  assert.match(await staff(2, "appoint", "olga", "land", "officer"), /"Olga Reyes" or "Olga Berg"/);
  assert.match(await staff(2, "appoint", "reyes", "land", "boss"), /no position "boss"/);
  await staff(0, "appoint", "reyes", "land", "officer");
  await staff(0, "appoint", "berg", "land", "senior");
  assert.match(
    await staff(0, "list"),
    /Olga Reyes: registrar:land, creator \(has a passkey\)\n {2}land, officer: holds the position/,
  );
  assert.match(await staff(2, "roles", "berg", "--none"), /Olga Berg is the last administrator/);
  assert.match(await staff(2, "remove", "reyes"), /Give the full name: "Olga Reyes"/);
  const notary = createNotaryClient({ url: server.url, token: server.token });
  await notary.addIssuer({ key: createIssuer().signer.publicKey, issuer: "Olga Reyes" });
  assert.match(await staff(2, "remove", "Olga Reyes", "--require-successor"), /7 days.*Appoint a successor first/s);
  assert.match(await staff(2, "remove", "Olga Reyes", "--require-successor", "--now"), /Give either/);
  const removed = await staff(0, "remove", "Olga Reyes");
  assert.match(removed, /no role \(left .*removal proposed.*without this passkey/s);
  assert.match(removed, /revoked keys: Olga Reyes/);
});

test("the options for what a person gave out, and for a lost office", async (t) => {
  const weekMs = 7 * 86_400_000;
  const clock = { ms: Date.now() - weekMs };
  const { server, hire, staff: staffClient } = await openOffice(t, { registers: ["land"], clock: () => clock.ms });
  const { url } = server;
  const staff = commandAt(t, server);
  const [ana, eva] = [await hire("Ana", "administrator"), await hire("Eva", "administrator")];
  const addToken = (name: string) =>
    createAccessClient({ url, fetch: eva.fetch }).addToken({ name, roles: ["reader"] });
  const [permits] = [await addToken("Permits"), await addToken("Scanner"), await addToken("Spare")];
  const listTokens = async () => (await staffClient.list()).flatMap(({ tokens }) => tokens).sort();
  await staffClient.appoint("land", [
    { office: "officer", party: ana.party, how: "joins" },
    { office: "senior", party: eva.party, how: "joins" },
  ]);

  await t.test("--keep ends all tokens but those, and an unknown one changes nothing", async () => {
    const dashedId = "-VAAAAAAAAAAAAAA";
    assert.match(await staff(2, "remove", "Eva", "--keep", "Scanner", dashedId), /Eva has no token .* "-VA+"/);
    assert.match(await staff(0, "roles", "Eva", "--none", "--keep", permits.id, "Scanner"), /revoked tokens: Spare\n/);
    assert.deepEqual(await listTokens(), ["Permits", "Scanner"]);
  });

  await t.test("a lost passkey ends tokens only with --end, and none that was taken over", async () => {
    await createAccessClient({ url, token: server.token }).addToken({ name: "Eva", roles: ["reader"] });
    assert.match(await staff(0, "reset", "Eva"), /taken over, and works: token Permits.*takes 7 days/s);
    assert.deepEqual(await listTokens(), ["Eva", "Permits", "Scanner"]);
    const { link } = JSON.parse(await staff(0, "reset", "Eva", "--end", "--json"));
    assert.deepEqual(await listTokens(), ["Permits", "Scanner"]);
    await acceptLink(url, link);
  });

  await t.test("--recover replaces the only senior officer's passkey after a week", async () => {
    const recover = (code: number) => staff(code, "appoint", "Eva", "land", "senior", "--recover");
    assert.match(await recover(2), /only a week after it ended/);
    clock.ms += weekMs;
    assert.match(await recover(2), /must approve it first/);
    const registers = createRegisterClient({ url });
    const { id } = (await registers.proposals("land")).at(-1) ?? assert.fail();
    await registers.approveRules("land", id, ana.approve(id));
    assert.match(await recover(0), /^Done\./);
    const seats = (await staffClient.list()).flatMap(({ name, offices }) =>
      offices.map(({ state }) => `${name} ${state}`),
    );
    assert.deepEqual(seats.sort(), ["Ana held", "Eva held"]);
  });
});
