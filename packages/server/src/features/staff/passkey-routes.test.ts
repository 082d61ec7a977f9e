// Accepting an invitation, and signing in with a passkey, over HTTP.
import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { type SignWithPasskey, signInHash } from "@attestry/core/internal/staff-client";
import { writeApproval } from "@attestry/core/register";
import { pino } from "pino";
import { acceptLink, type Member, newMember } from "../../../../notary/test-kit/access/staff.ts";
import { openOffice } from "../../../test-kit/access/office.ts";

const notValid = { code: "POLICY_SIGN_IN" };
const secretOf = (link: string): string => new URL(link).hash.slice(1);

test("passkeys", async (t) => {
  let time = Date.now();
  const logLines: string[] = [];
  const logger = pino({ level: "trace" }, { write: (line: string) => void logLines.push(line) });
  const { server, staff, hire } = await openOffice(t, { logger, clock: () => time, registers: ["land"] });
  const olga = await hire("Olga Reyes", "reader");
  const memberOf = async (id: string) => (await staff.list()).find((member) => member.id === id) ?? assert.fail();
  const isSignedIn = async (member: Member): Promise<boolean> => (await member.session()).signedIn;
  const challengeCookie = ({ browser }: Member) => browser.cookies(server.url).get("attestry-challenge")?.value;

  /** Sends the visitor's cookies, and no `StatementSource` unless it is among the headers. */
  async function post(visitor: Member, path: string, body: object, headers: Record<string, string> = {}) {
    const response = await visitor.browser.fetch(server.url + path, {
      method: "POST",
      headers: { "content-type": "application/json", accept: "application/json", ...headers },
      body: JSON.stringify(body),
    });
    return (await response.json()) as { code?: string; challenge: string };
  }

  async function answerChallenge(visitor: Member, sign: SignWithPasskey) {
    const { challenge } = await post(visitor, "/auth/challenge", {});
    return { challenge, signatures: await sign(signInHash(challenge)) };
  }

  for (const [header, value] of Object.entries({ origin: "https://other.example", "sec-fetch-site": "cross-site" })) {
    const headers = { [header]: value };

    await t.test(`another site, known by ${header}, gets no challenge`, async () => {
      const visitor = newMember(server.url);
      assert.equal((await post(visitor, "/auth/challenge", {}, headers)).code, "POLICY_CROSS_SITE");
      assert.equal(challengeCookie(visitor), undefined);
    });

    await t.test(`another site, known by ${header}, cannot sign in with a valid answer`, async () => {
      const visitor = newMember(server.url);
      const answer = await answerChallenge(visitor, olga.sign);
      assert.equal((await post(visitor, "/auth/passkey", answer, headers)).code, "POLICY_CROSS_SITE");
      assert.equal(await isSignedIn(visitor), false);
      await post(visitor, "/auth/passkey", answer);
      assert.equal(await isSignedIn(visitor), true);
    });

    await t.test(`another site, known by ${header}, cannot accept an invitation`, async () => {
      const [visitor, { link, person }] = [newMember(server.url), await staff.invite("Invited", [])];
      const body = { ...(await answerChallenge(visitor, visitor.sign)), secret: secretOf(link), name: "" };
      assert.equal((await post(visitor, "/auth/acceptance", body, headers)).code, "POLICY_CROSS_SITE");
      assert.deepEqual([await isSignedIn(visitor), (await memberOf(person.id)).state], [false, "invited"]);
    });
  }

  const wrongAnswers: Record<string, (visitor: Member, signer: Member) => SignWithPasskey> = {
    "for another hash": (_, signer) => () => signer.sign("0".repeat(64)),
    "from another page": (_, signer) => async (hash) => [
      writeApproval(signer.approve(hash, { client: { origin: "https://other.example" } })),
    ],
    "without a verified user": (_, signer) => async (hash) => [writeApproval(signer.approve(hash, { flags: 1 }))],
    "without a key": (_, signer) => async (hash) => [{ ...writeApproval(signer.approve(hash)), key: "!" }],
    "from another browser": (visitor, signer) => (hash) => {
      visitor.browser.setCookie(server.url, "attestry-challenge", "x".repeat(43));
      return signer.sign(hash);
    },
    "after ten minutes": (_, signer) => (hash) => {
      time += 600_000;
      return signer.sign(hash);
    },
  };
  const waiting = await staff.invite("Waiting", []);
  for (const [name, signWrongly] of Object.entries(wrongAnswers))
    await t.test(`an answer ${name} neither signs in nor accepts an invitation`, async () => {
      const visitor = newMember(server.url);
      await assert.rejects(visitor.staff.signIn(signWrongly(visitor, olga)), notValid);
      await assert.rejects(
        visitor.staff.acceptInvitation(secretOf(waiting.link), "", signWrongly(visitor, visitor)),
        notValid,
      );
      assert.equal(await isSignedIn(visitor), false);
    });

  await t.test("a passkey that is not of the staff does not sign in", async () => {
    const stranger = newMember(server.url);
    await assert.rejects(stranger.staff.signIn(stranger.sign), { code: "POLICY_FORBIDDEN" });
    assert.equal(await isSignedIn(stranger), false);
  });

  await t.test("a sign-in may name two candidate keys, and an acceptance only one", async () => {
    const visitor = newMember(server.url);
    const signBoth: SignWithPasskey = async (hash) => [...(await visitor.sign(hash)), ...(await olga.sign(hash))];
    await assert.rejects(visitor.staff.acceptInvitation(secretOf(waiting.link), "", signBoth), {
      code: "MALFORMED_REQUEST",
    });
    assert.deepEqual(await visitor.staff.signIn(signBoth), { name: "Olga Reyes", party: olga.party });
  });

  await t.test("a sign-in is logged, and clears the challenge's cookie", async () => {
    const [visitor, before] = [newMember(server.url), logLines.length];
    await visitor.staff.signIn(olga.sign);
    assert.partialDeepStrictEqual(
      logLines.slice(before).map((line) => JSON.parse(line)),
      [{ msg: "signed in", who: "Olga Reyes", roles: ["reader"], provider: "passkey" }],
    );
    assert.equal(challengeCookie(visitor), undefined);
  });

  await t.test("an answer opens one session, and no other after signing out", async () => {
    const visitor = newMember(server.url);
    const answer = await answerChallenge(visitor, olga.sign);
    const cookie = challengeCookie(visitor) ?? assert.fail();
    const replay = async (): Promise<string | undefined> => {
      const other = newMember(server.url);
      other.browser.setCookie(server.url, "attestry-challenge", cookie);
      return (await post(other, "/auth/passkey", answer)).code;
    };
    await post(visitor, "/auth/passkey", answer);
    assert.deepEqual([await replay(), await isSignedIn(visitor)], ["POLICY_SIGN_IN", true]);
    await visitor.fetch(`${server.url}/auth/logout`, { method: "POST" });
    assert.deepEqual([await replay(), await isSignedIn(visitor)], ["POLICY_SIGN_IN", false]);
  });

  await t.test("a link tells only its person's name, and a wrong one tells nothing", async () => {
    const { staff: visitor } = newMember(server.url);
    const page = new URL(waiting.link).origin;
    assert.deepEqual(await visitor.readInvitation(secretOf(waiting.link)), { name: "Waiting", page });
    await assert.rejects(visitor.readInvitation("x".repeat(43)), notValid);
  });

  await t.test("a link works once, under the invited name, and only until it is replaced", async () => {
    const replaced = await staff.invite("Pia Lund", ["reader"]);
    const { link } = await staff.invite(" pia  lund", ["registrar"]);
    await assert.rejects(acceptLink(server.url, replaced.link), notValid);
    const pia = await acceptLink(server.url, link, "Somebody else");
    assert.partialDeepStrictEqual(await pia.session(), { name: "Pia Lund", roles: ["registrar"], party: pia.party });
    await assert.rejects(acceptLink(server.url, link), notValid);
  });

  await t.test("a passkey serves only one person", async () => {
    await assert.rejects(olga.staff.acceptInvitation(secretOf(waiting.link), "", olga.sign), {
      code: "CONFLICT_EXISTS",
    });
  });

  const ben = await hire("Ben");
  const renewBen = async (): Promise<Member> => acceptLink(server.url, (await staff.resetPasskey(ben.id)).link);

  await t.test("a new passkey is proposed for the lost one's offices", async () => {
    await staff.appoint("land", [{ office: "officer", party: ben.party, how: "joins" }]);
    const { party } = await renewBen();
    assert.deepEqual((await memberOf(ben.id)).offices, [
      { register: "land", office: "officer", party, state: "held", isNeeded: false },
    ]);
  });

  await t.test("a new passkey signs in although its offices could not be proposed, which is logged", async (t) => {
    const { record } = server.access.actions;
    t.mock.method(server.access.actions, "record", (...action: Parameters<typeof record>) =>
      action[1] === "officials-appointed" ? Promise.reject(new Error("The disk is full")) : record(...action),
    );
    assert.equal(await isSignedIn(await renewBen()), true);
    assert.match(logLines.join("").match(/.*a new passkey was not proposed.*/)?.[0] ?? "", /The disk is full/);
    assert.partialDeepStrictEqual((await memberOf(ben.id)).offices, [{ state: "stale" }]);
  });

  await t.test("a link expires after its days", async () => {
    const { link, person } = await staff.invite("Late", [], 1);
    time += 86_399_000;
    assert.equal((await memberOf(person.id)).state, "invited");
    time += 1000;
    await assert.rejects(acceptLink(server.url, link), notValid);
    assert.equal((await memberOf(person.id)).state, "expired");
  });

  await t.test("no file or log has a link's secret, and no statement a name", async () => {
    const files = readdirSync(server.data, { withFileTypes: true }).filter((entry) => entry.isFile());
    const stored = files.map(({ name }) => readFileSync(join(server.data, name), "latin1")).join() + logLines.join();
    assert.ok(!stored.includes(secretOf(waiting.link)));
    const entries = await server.fetch(`/log/tile/entries/000.p/${server.notary.status.head.size}`);
    assert.deepEqual([entries.status, /Olga|Waiting/.test(await entries.text())], [200, false]);
  });
});
