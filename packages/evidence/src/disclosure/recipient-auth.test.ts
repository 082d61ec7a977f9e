// What lets a recipient in: the link, a code or a passkey, and the pass; and how often a code may be guessed.
import assert from "node:assert/strict";
import { test } from "node:test";
import { AttestryError } from "@attestry/core";
import { createSealedStore } from "../../../notary/src/log/state/sealed-collection.ts";
import { override } from "../../../server/test-kit/bare-features.ts";
import { openDisclosureFixture } from "../../test-kit/disclosure-fixture.ts";
import { type Disclosure, packageRows } from "./disclosure-collections.ts";
import { deriveDisclosureSecret } from "./disclosure-deps.ts";
import { createDisclosureService } from "./disclosure-service.ts";
import { createGuessLimiter } from "./guess-limiter.ts";
import { createRecipientAuth } from "./recipient-auth.ts";
import { buildCodeMail, buildLinkMail, disclosureLinkOf } from "./recipient-mails.ts";

const notFound = { code: "NOT_FOUND" };
const wrongSignIn = { code: "POLICY_SIGN_IN" };
const unauthorised = { code: "POLICY_UNAUTHORISED" };
const tooOften = { code: "POLICY_RATE" };

test("a recipient's credentials", async (t) => {
  const { deps, clock, mailsTo, newRow, addRow } = await openDisclosureFixture(t);
  const disclosureService = createDisclosureService(deps);
  t.after(disclosureService.close);
  const door = createRecipientAuth(disclosureService);
  const rows = createSealedStore(packageRows, deps.access.sources);
  const secretOf = (row: Disclosure): string => disclosureLinkOf(deps, row).slice(-43);
  async function askForCode(row: Disclosure): Promise<[ticket: string, code: string]> {
    const ticket = await door.sendCode(row);
    return [ticket, /\d{8}/.exec(String(mailsTo(row.address).at(-1)?.paragraphs))?.[0] ?? assert.fail("no code")];
  }
  const [row, other] = [await addRow(), await addRow()];

  await t.test("a link opens its own disclosure, and no other", async () => {
    assert.equal((await door.findByLink(row.id, secretOf(row))).id, row.id);
    for (const secret of ["", secretOf(row).slice(0, -1), secretOf(other)])
      await assert.rejects(door.findByLink(row.id, secret), notFound);
  });

  await t.test("neither link nor pass opens a disclosure that is over, unfinished or unknown", async () => {
    const closed = [{ state: "closed" }, { state: "packing" }, { expires_at: clock.now }];
    for (const over of [...(await Array.fromAsync(closed, (members) => addRow(members))), newRow()]) {
      await assert.rejects(door.findByLink(over.id, secretOf(over)), notFound);
      await assert.rejects(door.findByPass(over.id, door.issuePass(over)), notFound);
    }
  });

  await t.test("a pass opens its own disclosure, and cannot be extended or made from the link", async () => {
    const pass = door.issuePass(row);
    assert.equal((await door.findByPass(row.id, pass)).id, row.id);
    const until = Number.parseInt(pass, 10);
    const forged = [pass.replace(/^\d+/, String(until + 1)), `${until}-${secretOf(row)}`];
    for (const wrong of [undefined, "", door.issuePass(other), ...forged])
      await assert.rejects(door.findByPass(row.id, wrong), unauthorised);
  });

  await t.test("a pass works for twelve hours", async () => {
    const pass = door.issuePass(row);
    clock.now += 12 * 3600 - 1;
    assert.ok(door.isValidPass(row.id, pass));
    clock.now += 1;
    await assert.rejects(door.findByPass(row.id, pass), unauthorised);
  });

  await t.test("secrets end with the notary's key", () => {
    const notaryIssuer = override(deps.access.notaryIssuer, { deriveSecret: () => new Uint8Array(32) });
    assert.notEqual(
      deriveDisclosureSecret({ ...deps, access: { ...deps.access, notaryIssuer } }, "link", row.id),
      secretOf(row),
    );
  });

  await t.test("a code works only with its own ticket and disclosure", async () => {
    const asking = newRow();
    const [[ticket, code], [otherTicket]] = [await askForCode(asking), await askForCode(asking)];
    await assert.rejects(door.checkCode(asking, otherTicket, code), wrongSignIn);
    await assert.rejects(door.checkCode(asking, `9${ticket}`, code), wrongSignIn);
    await assert.rejects(door.checkCode(asking, ticket, ""), wrongSignIn);
    await assert.rejects(door.checkCode(newRow(), ticket, code), wrongSignIn);
    await door.checkCode(asking, ticket, code);
  });

  await t.test("a code works for ten minutes", async () => {
    const asking = newRow();
    const [ticket, code] = await askForCode(asking);
    clock.now += 599;
    await door.checkCode(asking, ticket, code);
    clock.now += 1;
    await assert.rejects(door.checkCode(asking, ticket, code), wrongSignIn);
  });

  await t.test("a link that was handed over neither sends nor takes a code", async () => {
    const mailed = newRow();
    const [ticket, code] = await askForCode(mailed);
    const handed = { ...mailed, address: null };
    await assert.rejects(door.sendCode(handed), { code: "MALFORMED_REQUEST" });
    await assert.rejects(door.checkCode(handed, ticket, code), wrongSignIn);
  });

  await t.test("a link sends ten codes at most, which does not limit other links", async () => {
    const asking = newRow();
    for (let count = 0; count < 10; count++) await door.sendCode(asking);
    await assert.rejects(door.sendCode(asking), tooOften);
    assert.equal(mailsTo(asking.address).length, 10);
    await door.sendCode(newRow());
  });

  await t.test("a failure of the mail server is reported without its details", async (t) => {
    t.mock.method(deps.mail, "send", () => Promise.reject(new Error("smtp.internal refuses the password")));
    await assert.rejects(door.sendCode(newRow()), { code: "UNAVAILABLE_SERVER", message: /^The code could not/ });
  });

  await t.test("after ten wrong codes even the right one is refused", async () => {
    const asking = newRow();
    const [ticket, code] = await askForCode(asking);
    for (let count = 0; count < 10; count++) await assert.rejects(door.checkCode(asking, ticket, "0"), wrongSignIn);
    await assert.rejects(door.checkCode(asking, ticket, code), tooOften);
    await assert.rejects(
      createRecipientAuth(disclosureService).checkCode(asking, ticket, code),
      tooOften,
      "after a restart",
    );
  });

  await t.test("only the first passkey of a link opens it", async () => {
    await assert.rejects(door.checkPasskey(row, ["first"]), wrongSignIn);
    await door.addPasskey(row, "first");
    await door.addPasskey(row, "second");
    await door.checkPasskey(row, ["second", "first"]);
    await assert.rejects(door.checkPasskey(row, ["second"]), wrongSignIn);
    await assert.rejects(door.checkPasskey(other, ["first"]), wrongSignIn);
  });

  await t.test("mails are in the recipient's language, and do not say what the evidence is for", () => {
    const subjects = ["en", "es"].flatMap((language) => {
      const sent = newRow({ language, purpose: "State v. Doe" });
      const letters = [buildLinkMail(deps, sent, "to"), buildCodeMail(sent, "to", "12345678")];
      assert.ok(letters[0]?.paragraphs.includes(`${sent.page}/receive#${sent.id}.${secretOf(sent)}`));
      assert.doesNotMatch(JSON.stringify(letters), new RegExp(`Doe|${sent.exhibits}`));
      return letters.map(({ subject }) => subject);
    });
    assert.deepEqual(subjects, [
      "Evidence was disclosed to you",
      "Your code to open the evidence",
      "Le entregaron pruebas",
      "Su código para abrir las pruebas",
    ]);
  });

  const storedGuesses = ({ id }: Disclosure) => rows.find({ id: `${id} guesses` });
  /** How many of that many guesses at once are examined. Default: by a notary that has just started. */
  async function countAllowed(of: Disclosure, length: number, guess = createGuessLimiter(deps)): Promise<number> {
    const results = await Promise.allSettled(Array.from({ length }, () => guess(of, false)));
    for (const result of results) if (result.status === "rejected") assert.equal(result.reason.code, "POLICY_RATE");
    return results.filter(({ status }) => status === "fulfilled").length;
  }

  await t.test("right codes and two slips leave no row that would show the recipient's visit", async () => {
    const [guessed, guess] = [newRow(), createGuessLimiter(deps)];
    for (const isRight of [true, true, false, false, true]) await guess(guessed, isRight);
    assert.deepEqual(await storedGuesses(guessed), []);
    await guess(guessed, false);
    assert.equal((await storedGuesses(guessed)).length, 1);
  });

  await t.test("guesses stay counted across restarts, and one more is allowed each half hour", async () => {
    const guessed = newRow();
    assert.deepEqual([await countAllowed(guessed, 4), await countAllowed(guessed, 9)], [4, 6]);
    clock.now += 1799;
    await assert.rejects(createGuessLimiter(deps)(guessed, true), { ...tooOften, data: { retryAfter: 1 } });
    clock.now += 1;
    await createGuessLimiter(deps)(guessed, true);
    assert.equal(await countAllowed(guessed, 3), 1);
  });

  await t.test("the sweep removes a guess only when it no longer counts", async () => {
    const guessed = newRow();
    await countAllowed(guessed, 10);
    const counts: number[] = [];
    for (const seconds of [1799, 1, 7 * 1800]) {
      clock.now += seconds;
      await disclosureService.archiveStore.removeExpired();
      counts.push((await storedGuesses(guessed)).length);
    }
    assert.deepEqual(counts, [8, 7, 0]);
  });

  await t.test("deleting the rows gives a running notary no more guesses", async () => {
    const [guessed, guess] = [newRow(), createGuessLimiter(deps)];
    assert.equal(await countAllowed(guessed, 10, guess), 10);
    for (const stored of await storedGuesses(guessed)) await rows.remove(stored);
    assert.equal(await countAllowed(guessed, 1, guess), 0);
  });

  await t.test("a guess or a passkey that cannot be stored is an error", async () => {
    const guessed = newRow();
    await countAllowed(guessed, 3);
    const seal = () => Promise.reject(new AttestryError("UNAVAILABLE_STORAGE"));
    const parts = { ...deps, access: { ...deps.access, sources: override(deps.access.sources, { seal }) } };
    await assert.rejects(createGuessLimiter(parts)(guessed, true), { code: "UNAVAILABLE_STORAGE" });
    await assert.rejects(createRecipientAuth({ ...disclosureService, deps: parts }).addPasskey(guessed, "key"), {
      code: "UNAVAILABLE_STORAGE",
    });
  });
});
