// What a released notary gave out still works after the upgrade, and can be withdrawn as if today's had given it out.
// The released packages are too large for the repository.
import assert from "node:assert/strict";
import { execFileSync, spawn } from "node:child_process";
import { randomUUID } from "node:crypto";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { basename, join } from "node:path";
import { createInterface } from "node:readline";
import { type TestContext, test } from "node:test";
import { encodeUtf8, sha256 } from "@attestry/core";
import { createAccessClient, createDeviceClient, createNotaryClient, createVaultClient } from "@attestry/core/client";
import { createDisclosureSenderClient } from "@attestry/core/internal/disclosure";
import { createStaffClient } from "@attestry/core/internal/staff-client";
import { findSamples } from "../../../../core/test-kit/samples.ts";
import { holderOf, unpack, wishFor } from "../../../../evidence/test-kit/disclosure.ts";
import { acceptLink, type Member, newMember } from "../../../../notary/test-kit/access/staff.ts";
import { findingsOf } from "../../../test-kit/backup.ts";
import { bytesOf, createIssuer, postJson, startTestServer, temporaryFolder } from "../../../test-kit/notary.ts";

const releases = findSamples("released");
const { skip } = releases;
const publicUrl = "http://localhost:1";
const report = "The witness saw a red car.";

async function startReleased(t: TestContext, archive: string, data: string) {
  const home = temporaryFolder(t);
  execFileSync("tar", ["xzf", archive, "-C", home]);
  const args = ["up", "--data", data, "--port", "0", "--public-url", publicUrl, "--no-ledger", "--json"];
  const child = spawn(process.execPath, [join(home, "package/dist/start.js"), ...args], {
    cwd: home,
    env: { HOME: home, ATTESTRY_STAND_IN_AUTHORITIES: "none" },
  });
  const exited = once(child, "exit");
  t.after(() => child.kill("SIGKILL"));
  const messages = child.stderr.toArray();
  for await (const line of createInterface(child.stdout))
    return {
      url: String(JSON.parse(line).url),
      token: readFileSync(join(data, "admin.token"), "utf8").trim(),
      async stop(): Promise<void> {
        child.kill("SIGINT");
        await exited;
      },
    };
  assert.fail(`It does not start: ${(await messages).join("")}`);
}

/** Olga, an administrator and custodian, gives out one of everything. */
async function giveOut({ url, token }: { readonly url: string; readonly token: string }) {
  const staff = createStaffClient({ url, token });
  await acceptLink(url, (await staff.invite("Ana Chief", ["administrator"])).link);
  const { link, person } = await staff.invite("Olga Reyes", ["administrator", "custodian"]);
  const olga = await acceptLink(url, link);
  const session = { url, fetch: olga.fetch };

  const [vault, issuer, content] = [createVaultClient({ url, token }), createIssuer(), encodeUtf8(report)];
  await createNotaryClient({ url, token }).addIssuer({ key: issuer.signer.publicKey });
  const exhibit = await vault.beginUpload({ size: content.length });
  await vault.append(exhibit, 0, content);
  await vault.commit(exhibit, await issuer.statement({ digest: sha256(content) }), "filing");
  await vault.addCase(exhibit, "2026-100");
  const sender = createDisclosureSenderClient(session);
  const disclosed = (await sender.disclose(wishFor([exhibit]))).link ?? assert.fail();
  const counsel = newMember(url, publicUrl);
  await holderOf(url, disclosed, counsel).signInWithPasskey(counsel.sign, true);

  const addToken = async (maker: Parameters<typeof createAccessClient>[0], name: string, role: string) =>
    (await createAccessClient(maker).addToken({ name, roles: [role] })).token ?? assert.fail();
  const script = await addToken(session, "Nightly script", "administrator");
  const program = await addToken({ url, token: script }, "Permit system", "issuer");
  const twice = async <T>(make: (name: string) => Promise<T>): Promise<[T, T]> => [
    await make("One"),
    await make("Two"),
  ];
  return {
    olga,
    counsel,
    disclosed,
    script,
    program,
    olgaId: person.id,
    entry: (await (await notarize(url, program, "1")).json()).entry,
    courtPackage: (await sender.export({ key: randomUUID(), exhibits: [exhibit], purpose: "Trial" })).id,
    invitations: await twice(async (name) => (await olga.staff.invite(`Clerk ${name}`, ["administrator"])).link),
    codes: await twice(async (name) => (await createDeviceClient(session).invite(`camera ${name}`)).code),
  };
}

function notarize(url: string, token: string, digit: string): Promise<Response> {
  const { headers, ...request } = postJson({ sha256: digit.repeat(64) }, token);
  return fetch(`${url}/v1/notarize`, { ...request, headers: { ...headers, "idempotency-key": "order 17" } });
}

/** The same browser and passkey, at a notary that listens on another port. */
function moveMember(member: Member, from: string, to: string): Member {
  const moved = newMember(to);
  for (const [name, { value }] of member.browser.cookies(from)) moved.browser.setCookie(to, name, value);
  return { ...moved, sign: member.sign };
}

async function hasReport(response: Response): Promise<boolean> {
  assert.equal(response.status, 200);
  return (await unpack(await bytesOf(response))).values().some((file) => file.toString() === report);
}

test("tokens, invitations, links and packages of released versions", { skip }, async (t) => {
  for (const archive of releases.list()) {
    const data = temporaryFolder(t);
    const released = await startReleased(t, archive, data);
    const given = await giveOut(released);
    await released.stop();
    const server = await startTestServer(t, { data, publicUrl });
    const { url, token } = server;
    const olga = moveMember(given.olga, released.url, url);
    const counsel = holderOf(url, given.disclosed, moveMember(given.counsel, released.url, url));
    const enroll = (code: string) => createDeviceClient({ url }).enrol(code, createIssuer().signer.publicKey);
    const listTokens = () => createAccessClient({ url, token: given.script }).listTokens();

    await t.test(`${basename(archive)}: all of them work`, async () => {
      assert.equal((await olga.session()).name, "Olga Reyes");
      assert.ok(await hasReport(await olga.fetch(`${url}/v1/packages/${given.courtPackage}`)));
      await olga.staff.signIn(olga.sign);
      await listTokens();
      assert.equal((await (await notarize(url, given.program, "1")).json()).entry, given.entry);
      await acceptLink(url, given.invitations[0]);
      await enroll(given.codes[0]);
      assert.ok(await hasReport(await counsel.download()));
      await counsel.signInWithPasskey(given.counsel.sign, false);
    });

    await t.test(`${basename(archive)}: the checklist names the tokens, if they have no owner`, async () => {
      const { items } = await createAccessClient({ url, token }).checklist();
      const ownerless = /-0\.[34]\.0\.tgz$/.test(archive) ? ["Nightly script", "Permit system"] : undefined;
      assert.deepEqual(items.find(({ code }) => code === "owners-missing")?.names, ownerless);
    });

    await t.test(`${basename(archive)}: they end when their maker leaves`, async () => {
      await createStaffClient({ url, token }).remove(given.olgaId);
      assert.equal((await olga.session()).signedIn, false);
      await assert.rejects(olga.staff.signIn(olga.sign), { code: "POLICY_FORBIDDEN" });
      await assert.rejects(listTokens(), { code: "POLICY_UNAUTHORISED" });
      assert.equal((await notarize(url, given.program, "1")).status, 401);
      await assert.rejects(acceptLink(url, given.invitations[1]), { code: "POLICY_SIGN_IN" });
      await assert.rejects(enroll(given.codes[1]), { code: "POLICY_UNAUTHORISED" });
      await assert.rejects(counsel.readLink(), { code: "NOT_FOUND" });
    });
    await server.close();
    assert.deepEqual(await findingsOf({ data }), []);
  }
});
