// Exporting and disclosing: what is refused, what the custody records, and what a repeated request gets.
import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { test } from "node:test";
import { AttestryError } from "@attestry/core";
import { principalOfPerson } from "../../../notary/src/access/people/person.ts";
import { localPrincipal, type Principal } from "../../../notary/src/access/roles.ts";
import { eventually, override, withPeers } from "../../../server/test-kit/bare-features.ts";
import { temporaryFolder } from "../../../server/test-kit/notary.ts";
import { sampleSubtitles } from "../../../vault/test-kit/sample-vault.ts";
import { custodian, openDisclosureFixture, sampleArchive } from "../../test-kit/disclosure-fixture.ts";
import type { DisclosureDeps } from "./disclosure-deps.ts";
import { createDisclosureService, type DisclosureRequest } from "./disclosure-service.ts";
import type { PackingProgress } from "./package/inspect-exhibits.ts";

const [ana, ben] = [custodian("Ana"), custodian("Ben")];
const day = 86_400;

/** Repeats a request until it is done, as a client does. */
async function finish<T extends object>(ask: () => Promise<T | PackingProgress>): Promise<T> {
  let answer = await ask();
  await eventually("the package is made", async () => {
    if ("read" in answer) answer = await ask();
    return !("read" in answer);
  });
  return answer as T;
}

function requestFor(exhibits: readonly string[], members: Partial<DisclosureRequest> = {}): DisclosureRequest {
  const common = { key: randomUUID(), purpose: "Discovery", language: "en", page: "http://localhost" } as const;
  return { ...common, exhibits, recipient: "D. Counsel", days: 30, ...members };
}

test("handing evidence over", async (t) => {
  const { deps, clock, mailsTo, store, custody, addRow } = await openDisclosureFixture(t);
  function open(members: Partial<DisclosureDeps> = {}) {
    const disclosureService = createDisclosureService({ ...deps, ...members });
    t.after(disclosureService.close);
    return disclosureService;
  }
  const main = open();
  const { disclosures, archiveStore } = main;
  const exportAs = (who: Principal, request: DisclosureRequest, by = main) => finish(() => by.export(who, request));
  const discloseAs = (who: Principal, request: DisclosureRequest, by = main) => finish(() => by.disclose(who, request));
  /** A recording with a sidecar and a stored proof, and a second exhibit. */
  async function storeExhibits() {
    const name = `unit-1/${randomUUID()}`;
    const [video, track] = [await store(`${name}.MP4`), await store(`${name}.GPX`, sampleSubtitles())];
    const proof = await store(`${name}.MP4.proof`, await deps.notary.proofFile(video.entryIndex), "application/cose");
    const report = await store();
    return { exhibits: [video.id, report.id], objects: [video.id, track.id, proof.id, report.id] };
  }

  await t.test("an export is in the custody of every object of every exhibit, sidecars and proofs too", async () => {
    const { exhibits, objects } = await storeExhibits();
    await exportAs(ana, requestFor(exhibits));
    for (const id of objects) assert.deepEqual(await custody(id), ["exported by Ana"]);
  });

  await t.test("a disclosure holds every object of every exhibit, and is listed for each exhibit", async () => {
    const { exhibits, objects } = await storeExhibits();
    const made = await discloseAs(ana, requestFor(exhibits));
    for (const id of objects) assert.deepEqual(await custody(id), ["disclosed by Ana", "delivered by Ana"]);
    for (const id of exhibits) assert.deepEqual(await disclosures.listByExhibits([id]), [made]);
  });

  await t.test("a second person with the same request gets their own export, and their own custody event", async () => {
    const { id } = await store();
    const request = requestFor([id]);
    const [first, second] = [await exportAs(ana, request), await exportAs(ben, request)];
    assert.deepEqual([first.by, second.by], ["Ana", "Ben"]);
    assert.deepEqual(await custody(id), ["exported by Ana", "exported by Ben"]);
  });

  await t.test("a second person with the same request makes their own disclosure", async () => {
    const request = requestFor([(await store()).id]);
    const [first, second] = [await discloseAs(ana, request), await discloseAs(ben, request)];
    assert.deepEqual([first.sender, second.sender], ["Ana", "Ben"]);
  });

  await t.test("an export is kept for a day, in which only a new key records it again", async () => {
    const { id } = await store();
    const request = requestFor([id]);
    const { list } = await exportAs(ana, request);
    clock.now += day - 1;
    assert.deepEqual([(await exportAs(ana, request)).list, await custody(id)], [list, ["exported by Ana"]]);
    await exportAs(ana, requestFor([id]));
    assert.deepEqual(await custody(id), ["exported by Ana", "exported by Ana"]);
    clock.now += 1;
    assert.equal(await archiveStore.get("export", list.id), undefined);
  });

  await t.test("an export that is repeated after a crash is recorded once", async (t) => {
    const { objects, exhibits } = await storeExhibits();
    const request = requestFor(exhibits);
    const doomed = open();
    t.mock.method(doomed.archiveStore, "put", () => Promise.reject(new AttestryError("UNAVAILABLE_STOPPING")));
    await assert.rejects(exportAs(ana, request, doomed), { code: "UNAVAILABLE_STOPPING" });
    await assert.rejects(exportAs(ana, request, doomed), { code: "UNAVAILABLE_STOPPING" });
    for (const id of objects) assert.deepEqual(await custody(id), ["exported by Ana"]);
  });

  await t.test("a disclosure and its package last for the days that were asked for", async () => {
    const made = await discloseAs(ana, requestFor([(await store()).id], { days: 2, recipient: " D. Counsel " }));
    assert.deepEqual([made.expires_at, made.recipient], [clock.now + 2 * day, "D. Counsel"]);
    clock.now += 2 * day - 1;
    assert.ok(await archiveStore.get("disclosure", made.id));
    clock.now += 1;
    assert.equal(await archiveStore.get("disclosure", made.id), undefined);
  });

  await t.test("a repeated request neither mails again nor reopens what was withdrawn and erased", async () => {
    const [{ id }, address] = [await store(), "once@defense.example"];
    const request = requestFor([id], { address });
    const made = await discloseAs(ana, request);
    await disclosures.withdraw(ana, made.id);
    await deps.vault.erase(id, "an order", { who: "Ana", purpose: "a test" });
    assert.deepEqual([(await discloseAs(ana, request)).state, mailsTo(address).length], ["closed", 1]);
  });

  const { id: untouched } = await store();
  const mailOff = { mail: { ...deps.mail, isEnabled: () => false } };
  const both = [exportAs, discloseAs];
  const refusals: [string, typeof both, Partial<DisclosureRequest>, Partial<DisclosureDeps>, string][] = [
    ["an empty purpose", both, { purpose: "" }, {}, "MALFORMED_REQUEST"],
    ["a purpose with a line break", both, { purpose: "a\nb" }, {}, "MALFORMED_REQUEST"],
    ["a blank recipient", [discloseAs], { recipient: "  " }, {}, "MALFORMED_REQUEST"],
    ["an address that is none", [discloseAs], { address: "counsel" }, {}, "MALFORMED_REQUEST"],
    ["an address with a header", [discloseAs], { address: "a@b.example\r\nBcc: c@d" }, {}, "MALFORMED_REQUEST"],
    ["an address without a mail server", [discloseAs], { address: "a@b.example" }, mailOff, "MALFORMED_REQUEST"],
    ["an unknown second exhibit", both, { exhibits: [untouched, "a".repeat(26)] }, {}, "NOT_FOUND"],
    ["a notary without a portal", both, {}, { portalFolder: undefined }, "UNAVAILABLE_SERVER"],
    ["a portal without the verifying page", both, {}, { portalFolder: temporaryFolder(t) }, "UNAVAILABLE_SERVER"],
  ];
  for (const [name, acts, members, changed, code] of refusals)
    await t.test(`${name} is refused before anything is read or recorded`, async (t) => {
      const read = t.mock.method(deps.vault, "readWithoutLogging");
      for (const act of acts) await assert.rejects(act(ana, requestFor([untouched], members), open(changed)), { code });
      assert.deepEqual(
        [read.mock.callCount(), await custody(untouched), await disclosures.listByExhibits([untouched])],
        [0, [], []],
      );
    });

  await t.test("a link can be handed over without a mail server", async () => {
    assert.equal((await discloseAs(ana, requestFor([(await store()).id]), open(mailOff))).state, "delivered");
  });

  await t.test("an export that the custody cannot record is not made, even on repetition", async (t) => {
    const request = requestFor([untouched]);
    t.mock.method(deps.vault, "logDisclosure", () => Promise.reject(new AttestryError("UNAVAILABLE_LOG")));
    for (const _attempt of [1, 2]) await assert.rejects(exportAs(ana, request), { code: "UNAVAILABLE_LOG" });
  });

  await t.test("a package that would not verify does not leave", async () => {
    const [{ id, entryIndex }, address] = [await store(), "never@defense.example"];
    const notary = override(deps.notary, { proofFile: () => deps.notary.proofFile(entryIndex) });
    await assert.rejects(discloseAs(ana, requestFor([id], { address }), open({ notary })), { code: "UNAVAILABLE_LOG" });
    const [made] = await disclosures.listByExhibits([id]);
    assert.deepEqual([made?.ending, mailsTo(address)], ["interrupted", []]);
  });

  const { people } = deps.access;
  const losses: [string, (id: string) => Promise<unknown>, string][] = [
    ["leaves", (id) => people.offboard(localPrincipal, id, async () => {}), "POLICY_UNAUTHORISED"],
    ["loses the role", (id) => people.setRoles(localPrincipal, id, ["reader"]), "POLICY_FORBIDDEN"],
    ["loses the passkey", (id) => people.resetPasskey(localPrincipal, id), "POLICY_FORBIDDEN"],
  ];
  for (const [name, lose, code] of losses)
    await t.test(`no link is sent if its sender ${name} while the package is made`, async (t) => {
      const [{ id }, address, sessionParty] = [await store(), "late@defense.example", `key of one who ${name}`];
      const { secret } = await people.invite(localPrincipal, `One who ${name}`, ["custodian"]);
      const person = await people.accept(secret, sessionParty, "");
      t.mock.method(archiveStore, "put", () => lose(person.id));
      const sender = { ...principalOfPerson(person), sessionParty };
      await assert.rejects(discloseAs(sender, requestFor([id], { address })), { code });
      const [made] = await disclosures.listByExhibits([id]);
      assert.deepEqual([made?.ending, mailsTo(address)], ["interrupted", []]);
    });

  await t.test("a package that was not kept is an error", async (t) => {
    t.mock.method(archiveStore, "put", async () => {});
    await assert.rejects(exportAs(ana, requestFor([(await store()).id])), { code: "UNAVAILABLE_STORAGE" });
  });

  await t.test("a disclosure that is being packed gives its progress, and survives a sweep", async (t) => {
    const { id } = await store();
    const request = requestFor([id]);
    const { put } = archiveStore;
    let answers: unknown[] = [];
    t.mock.method(archiveStore, "put", async (...args: Parameters<typeof put>) => {
      await main.start();
      answers = await Promise.all([main, open()].map((notary) => notary.disclose(ana, request)));
      await put(...args);
    });
    assert.equal((await discloseAs(ana, request)).state, "delivered");
    const [here, atAnotherNotary] = answers;
    assert.deepEqual(here, { read: 10, size: 10 });
    assert.deepEqual(atAnotherNotary, { read: 0, size: 0 });
  });

  await t.test("only a notary that has started and leads ends what has expired", async (t) => {
    const row = await addRow({ objects: untouched, expires_at: clock.now });
    await archiveStore.put("export", sampleArchive("expired"), clock.now);
    async function readRemains(): Promise<unknown[]> {
      const stored = await open({ now: () => 0 }).archiveStore.get("export", "expired");
      return [(await disclosures.read(row.id))?.state, stored !== undefined];
    }
    t.mock.timers.enable({ apis: ["setTimeout"] });
    const unstarted = open();
    t.mock.timers.tick(60_000);
    t.mock.timers.reset();
    await readRemains();
    await unstarted.close();
    await open({ notary: withPeers(deps.notary, () => false) }).start();
    assert.deepEqual(await readRemains(), ["delivered", true]);
    await open({ notary: withPeers(deps.notary, () => true) }).start();
    assert.deepEqual(await readRemains(), ["closed", false]);
  });

  await t.test("a notary that runs alone ends what has expired", async () => {
    const row = await addRow({ objects: untouched, expires_at: clock.now });
    await open().start();
    assert.equal((await disclosures.read(row.id))?.state, "closed");
  });

  await t.test("a notary that is stopping exports nothing more", async () => {
    const [{ id }, stopping] = [await store(), open()];
    await stopping.close();
    await assert.rejects(exportAs(ana, requestFor([id]), stopping), { code: "UNAVAILABLE_STOPPING" });
    assert.deepEqual(await custody(id), []);
  });
});
