// Managing the staff over HTTP: who may, what is refused, and what ends when somebody leaves.
import assert from "node:assert/strict";
import { test } from "node:test";
import { createAccessClient, createDeviceClient, createNotaryClient } from "@attestry/core/client";
import { createStaffClient, type StaffClient } from "@attestry/core/internal/staff-client";
import { pino } from "pino";
import { passkeyAddressOf } from "../../../../notary/src/access/people/passkey-address.ts";
import { acceptLink } from "../../../../notary/test-kit/access/staff.ts";
import { tokenWith } from "../../../../registers/test-kit/register.ts";
import { openOffice } from "../../../test-kit/access/office.ts";
import { createIssuer } from "../../../test-kit/notary.ts";

const lockOut = { code: "POLICY_LOCK_OUT" };
const malformed = { code: "MALFORMED_REQUEST" };

test("the staff", async (t) => {
  const logLines: string[] = [];
  const logger = pino({ level: "warn" }, { write: (line: string) => void logLines.push(line) });
  const time = Math.floor(Date.now() / 1000) * 1000;
  const { server, staff, hire } = await openOffice(t, { logger, clock: () => time, registers: ["land"] });
  const { url } = server;
  const access = createAccessClient({ url, token: server.token });
  const memberOf = async (id: string) => (await staff.list()).find((member) => member.id === id) ?? assert.fail();
  const inDays = (days: number): string => new Date(time + days * 86_400_000).toISOString();

  async function assertUnchanged(act: () => Promise<unknown>): Promise<void> {
    const before = [await staff.list(), await access.listActions(1)];
    await act();
    assert.deepEqual([await staff.list(), await access.listActions(1)], before);
  }

  let ana = await acceptLink(url, (await server.inviteAdministrator()).link, "Ana");
  const [{ id: anaId } = assert.fail()] = await staff.list();
  const rita = await hire("Rita", "reader");

  await t.test("only an administrator lists or changes it", async () => {
    const calls: Record<string, (client: StaffClient) => Promise<unknown>> = {
      list: (client) => client.list(),
      invite: (client) => client.invite("Friend", ["administrator"]),
      setRoles: (client) => client.setRoles(rita.id, ["administrator"]),
      reset: (client) => client.resetPasskey(rita.id),
      remove: (client) => client.remove(rita.id),
      appoint: (client) => client.appoint("land", [{ office: "officer", party: rita.party, how: "joins" }]),
    };
    const token = await tokenWith(server, "reader", "creator", "custodian", "auditor", "registrar");
    await assertUnchanged(async () => {
      for (const [name, call] of Object.entries(calls)) {
        await assert.rejects(call(createStaffClient({ url })), { code: "POLICY_UNAUTHORISED" }, name);
        await assert.rejects(call(createStaffClient({ url, token })), { code: "POLICY_FORBIDDEN" }, name);
      }
    });
  });

  await t.test("no cache may keep the list", async () => {
    const { status, headers } = await ana.fetch(`${url}/v1/staff`);
    assert.deepEqual([status, headers.get("cache-control")], [200, "no-store"]);
  });

  await t.test("a name that is taken or could mislead is refused", () =>
    assertUnchanged(async () => {
      for (const name of ["", " ", "Administrator", "entra:ana", "notary (start)", "a\nb", "a\u202eb", "x".repeat(65)])
        await assert.rejects(staff.invite(name, []), { ...malformed, message: /A name has 1 to 64/ }, name);
      await assert.rejects(staff.invite("RITA", []), { code: "CONFLICT_EXISTS" });
    }),
  );

  await t.test("a role that cannot be used is refused with the reason, in an invitation and later", () =>
    assertUnchanged(async () => {
      for (const [role, message] of [
        ["device", /People's roles are/],
        ["boss", /People's roles are/],
        ["reader:land", /Only registrar and auditor/],
        ["registrar:boats", /no register "boats". This notary keeps land/],
      ] as const) {
        await assert.rejects(staff.invite("Ben", ["reader", role]), { ...malformed, message });
        await assert.rejects(staff.setRoles(rita.id, ["reader", role]), { ...malformed, message });
      }
    }),
  );

  await t.test("a link for less than a day or more than thirty is refused", () =>
    assertUnchanged(async () => {
      for (const days of [0, 31]) {
        await assert.rejects(staff.invite("Ben", [], days), malformed);
        await assert.rejects(staff.resetPasskey(rita.id, days), malformed);
      }
    }),
  );

  await t.test("the list shows each stage, from the invitation to leaving, and never the link", async () => {
    const { link, person } = await staff.invite("Sam", ["registrar:land"], 30);
    const { id } = person;
    const sam = {
      id,
      name: "Sam",
      roles: ["registrar:land"],
      addedAt: inDays(0),
      offices: [],
      tokens: [],
      givenOut: [],
      keys: [],
    };
    assert.deepEqual(await memberOf(id), { ...sam, state: "invited", expiresAt: inDays(30) });
    const { party } = await acceptLink(url, link);
    assert.deepEqual(await memberOf(id), { ...sam, state: "active", party });
    assert.deepEqual((await staff.resetPasskey(id, 1)).person, { ...sam, state: "invited", expiresAt: inDays(1) });
    assert.deepEqual(await staff.remove(id), { ...sam, state: "left", roles: [], leftAt: inDays(0) });
  });

  await t.test("new roles count in a session that is open", async () => {
    await staff.setRoles(rita.id, ["auditor", "registrar:land"]);
    assert.deepEqual((await rita.session()).roles, ["auditor"]);
  });

  await t.test("the last administrator with a passkey cannot be locked out", async () => {
    await staff.invite("Only invited", ["administrator"]);
    await assertUnchanged(async () => {
      await assert.rejects(ana.staff.remove(anaId), lockOut);
      await assert.rejects(staff.remove(anaId), lockOut);
      await assert.rejects(staff.setRoles(anaId, ["reader"]), lockOut);
      await assert.rejects(ana.staff.resetPasskey(anaId), lockOut);
    });
  });

  await t.test("a reset ends the passkey and its sessions for good", async () => {
    const [lost, { link }] = [ana, await staff.resetPasskey(anaId)];
    assert.equal((await lost.session()).signedIn, false);
    await assert.rejects(lost.staff.acceptInvitation(new URL(link).hash.slice(1), "", lost.sign), {
      code: "CONFLICT_EXISTS",
    });
    ana = await acceptLink(url, link);
    assert.equal((await lost.session()).signedIn, false);
    await assert.rejects(lost.staff.signIn(lost.sign), { code: "POLICY_FORBIDDEN" });
  });

  await t.test("when somebody leaves", async (t) => {
    const ben = await hire("Ben", "reader");
    await staff.setRoles(ben.id, ["administrator"]);
    const script = await createAccessClient({ url, fetch: ben.fetch }).addToken({
      name: "script",
      roles: ["administrator"],
    });
    const accessWith = ({ token = "" }: { readonly token?: string | undefined }) => createAccessClient({ url, token });
    const tokens = [
      script,
      await accessWith(script).addToken({ name: "second hand", roles: ["auditor"] }),
      await access.addToken({ name: "ben", roles: ["auditor"] }),
    ];
    const kept = await createAccessClient({ url, fetch: ana.fetch }).addToken({ name: "other", roles: ["auditor"] });
    const notary = createNotaryClient({ url, fetch: ben.fetch });
    await notary.addIssuer({ key: createIssuer().signer.publicKey, issuer: "Deeds", holder: "Ben" });
    const unnamed = await notary.addIssuer({ key: createIssuer().signer.publicKey, holder: "Ben" });
    const devices = createDeviceClient({ url, fetch: ben.fetch });
    const camera = await devices.enrol((await devices.invite("camera")).code, createIssuer().signer.publicKey);
    const { code } = await devices.invite("unused");
    const { link } = await ben.staff.invite("Friend", ["administrator"]);
    await staff.appoint("land", [{ office: "surveyor", party: ben.party, how: "joins" }]);
    const [before, after] = [await memberOf(ben.id), await ana.staff.remove(ben.id)];

    await t.test("their session and passkey end", async () => {
      assert.equal((await ben.session()).signedIn, false);
      await assert.rejects(ben.staff.signIn(ben.sign), { code: "POLICY_FORBIDDEN" });
      await assert.rejects(staff.resetPasskey(ben.id), { code: "NOT_FOUND" });
      assert.deepEqual((await access.listSessions()).map(({ name }) => name).sort(), ["Ana", "Rita"]);
    });

    await t.test("the tokens and keys that the list showed as theirs end", async () => {
      assert.deepEqual(before.tokens, ["script", "second hand", "ben"]);
      assert.deepEqual(before.keys, ["Deeds", unnamed.issuer ?? unnamed.id]);
      assert.deepEqual([after.tokens, after.keys], [[], []]);
      for (const token of tokens)
        await assert.rejects(accessWith(token).listActions(), { code: "POLICY_UNAUTHORISED" });
    });

    await t.test("the links and codes that they have seen end", async () => {
      await assert.rejects(acceptLink(url, link), { code: "POLICY_SIGN_IN" });
      await assert.rejects(devices.enrol(code, createIssuer().signer.publicKey), { code: "POLICY_UNAUTHORISED" });
    });

    await t.test("other people's tokens, and the devices that they enrolled, go on working", async () => {
      await accessWith(kept).listActions();
      const headers = { authorization: `Bearer ${camera.token}` };
      assert.equal((await server.fetch("/v1/record-classes", { headers })).status, 200);
    });

    await t.test("they are removed from their offices", () => {
      assert.deepEqual([before.offices.map(({ office }) => office), after.offices], [["surveyor"], []]);
    });

    await t.test("each act is logged once, under the name of whoever did it", async () => {
      await staff.remove(ben.id);
      const acts = (await access.listActions()).filter(
        ({ action, facts }) => facts["id"] === ben.id || action === "officials-appointed",
      );
      assert.deepEqual(acts.map(({ action, who }) => `${who} ${action}`).reverse(), [
        "administrator staff-invited",
        "Ben staff-joined",
        "administrator staff-roles-changed",
        "administrator officials-appointed",
        "Ana staff-left",
        "Ana officials-appointed",
      ]);
    });
  });

  await t.test("somebody leaves although a register refuses their removal, which is logged and listed", async () => {
    await staff.appoint("land", [
      { office: "officer", party: ana.party, how: "joins" },
      { office: "officer", party: rita.party, how: "joins" },
      { office: "senior", party: ana.party, how: "joins" },
    ]);
    assert.partialDeepStrictEqual(await staff.remove(rita.id), { state: "left", offices: [{ state: "stale" }] });
    assert.match(logLines.find((line) => line.includes("a removal was not proposed")) ?? "", /POLICY_LOCK_OUT/);
  });

  await t.test("while an action is missing, leaving does not claim that all tokens have ended", async (t) => {
    const { person } = await staff.invite("Dora", ["reader"]);
    t.mock.method(server.access.actions, "listAll", async () => ({ knownItems: [] }));
    await assert.rejects(staff.remove(person.id), { code: "UNAVAILABLE_MISMATCH", message: /Dora has left, but/ });
    assert.equal((await memberOf(person.id)).state, "left");
  });

  await t.test("of two administrators who remove each other at once, one stays", async () => {
    const eva = await hire("Eva", "administrator");
    await Promise.allSettled([ana.staff.remove(eva.id), eva.staff.remove(anaId)]);
    assert.equal((await staff.list()).filter(({ state }) => state === "active").length, 1);
  });
});

test("links use the public address, and an address without passkeys is refused with a hint", async (t) => {
  const problems = [
    ["https://192.0.2.7", /bare IP address/],
    ["https://[2001:db8::1]", /bare IP address/],
    ["http://notary.example.gov", /plain HTTP/],
    [undefined, /it has none/],
  ] as const;
  for (const [url, reason] of problems) assert.match(passkeyAddressOf(url, "http://intranet").problem ?? "", reason);
  const named = await openOffice(t, { publicUrl: "https://notary.example.gov", registers: [] });
  assert.match(
    (await named.staff.invite("Ana", [])).link,
    /^https:\/\/notary\.example\.gov\/staff\/invitation#[\w-]{43}$/,
  );
  const { staff } = await openOffice(t, { publicUrl: "http://notary.example.gov", registers: [] });
  await assert.rejects(staff.invite("Ana", []), { code: "POLICY_PASSKEY_ADDRESS", message: /--public-url https:/ });
  assert.deepEqual(await staff.list(), []);
});
