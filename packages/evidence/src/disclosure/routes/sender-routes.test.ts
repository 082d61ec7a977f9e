// The staff's routes: who may export, disclose, list and withdraw, and what each of them is shown.
import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { test } from "node:test";
import { AttestryError } from "@attestry/core";
import { type Principal, type Role, roles } from "../../../../notary/src/access/roles.ts";
import { createApp } from "../../../../server/src/app/app.ts";
import { eventually } from "../../../../server/test-kit/bare-features.ts";
import type { Json } from "../../../../server/test-kit/http/programs.ts";
import { custodian, openDisclosureFixture } from "../../../test-kit/disclosure-fixture.ts";
import type { Disclosure } from "../disclosure-collections.ts";
import { createDisclosureService } from "../disclosure-service.ts";

const ana = custodian("Ana");
const withRole = (role: Role): Principal => ({ ...ana, roles: new Set([role]) });
/** A custodian of case 1, who may read case 2. */
const limited: Principal = {
  name: "Vance",
  kind: "sso",
  id: "limited",
  roles: new Set(),
  caseRoles: [
    { role: "custodian", caseNumber: "1" },
    { role: "reader", caseNumber: "2" },
  ],
};
const exportOf = (...exhibits: string[]) => ({ key: randomUUID(), exhibits, purpose: "Discovery" });
const disclosureOf = (...exhibits: string[]) => ({ ...exportOf(...exhibits), recipient: "D. Counsel", days: 30 });

test("the sender's routes", async (t) => {
  const { deps, clock, mailsTo, store, custody, addRow } = await openDisclosureFixture(t);
  const { notary, access, vault } = deps;
  const disclosureService = createDisclosureService(deps);
  t.after(disclosureService.close);
  let caller: Principal | undefined;
  const app = await createApp({ notary, disclosureService, access: { ...access, identify: async () => caller } });
  t.after(() => app.close());

  function send(who: Principal | undefined, url: string, body?: object, host = "localhost:8080") {
    caller = who;
    return app.inject({ method: body ? "POST" : "GET", url: `/v1/${url}`, headers: { host }, ...(body && { body }) });
  }
  /** The final answer's members. */
  async function ask(...request: Parameters<typeof send>): Promise<Json> {
    let answer: Json = {};
    await eventually("the package is made", async () => {
      const response = await send(...request);
      answer = response.headers["content-type"] === "application/zip" ? { isZip: true } : response.json();
      return answer.progress === undefined;
    });
    return answer;
  }
  async function storeIn(...cases: string[]): Promise<string> {
    const { id } = await store();
    for (const number of cases) await vault.addCase(id, number, { who: "Ana", purpose: "filing" });
    return id;
  }
  const addFor = (ids: string[], members: Partial<Disclosure> = {}) =>
    addRow({ exhibits: ids.join(" "), objects: ids.join(" "), ...members });
  const listed = async (who: Principal, query: string) =>
    (await ask(who, `disclosures?${query}`)).disclosures.map(({ id }: Json) => id);
  const stateOf = async ({ id }: Disclosure) => (await disclosureService.disclosures.read(id))?.state;
  const [own, readable, secret] = [await storeIn("1"), await storeIn("2"), await storeIn("secret")];

  await t.test("refuse everybody but a custodian, and change nothing", async () => {
    const id = await storeIn();
    const [made, row] = [await ask(ana, "packages", exportOf(id)), await addFor([id])];
    const requests: [string, object?][] = [
      ["packages", exportOf(id)],
      [`packages/${made.package.id}`],
      ["disclosures", disclosureOf(id)],
      [`disclosures?exhibit=${id}`],
      [`disclosures/${row.id}/withdrawal`, {}],
    ];
    for (const [url, body] of requests) {
      assert.equal((await ask(undefined, url, body)).code, "POLICY_UNAUTHORISED", url);
      for (const role of roles.filter((role) => role !== "custodian"))
        assert.equal((await ask(withRole(role), url, body)).code, "POLICY_FORBIDDEN", `${role}: ${url}`);
    }
    assert.deepEqual([await custody(id), await stateOf(row)], [["exported by Ana"], "delivered"]);
  });

  for (const [url, bodyOf] of [
    ["packages", exportOf],
    ["disclosures", disclosureOf],
  ] as const)
    await t.test(`make ${url} only if the caller may export every exhibit`, async () => {
      const before = await custody(own);
      assert.equal((await ask(limited, url, bodyOf(own, secret))).code, "NOT_FOUND");
      assert.equal((await ask(limited, url, bodyOf(secret, own))).code, "NOT_FOUND");
      assert.equal((await ask(limited, url, bodyOf(own, readable))).code, "POLICY_FORBIDDEN");
      assert.deepEqual(await custody(own), before);
    });

  await t.test("refuse a request beyond the limits", async () => {
    const changes = [
      { days: 0 },
      { days: 366 },
      { key: "7 chars" },
      { exhibits: [] },
      { page: "https://evil.example" },
    ];
    for (const change of [...changes, { exhibits: Array(501).fill(own) }, { language: "fr" }])
      assert.equal((await ask(ana, "disclosures", { ...disclosureOf(own), ...change })).code, "MALFORMED_REQUEST");
  });

  await t.test("give a package only to its maker, and only while they may export all of it", async () => {
    const ids = [await storeIn("1"), await storeIn("1")] as const;
    const url = `packages/${(await ask(limited, "packages", exportOf(...ids))).package.id}`;
    assert.deepEqual(await ask(limited, url), { isZip: true });
    assert.equal((await ask(ana, url)).code, "NOT_FOUND");
    assert.equal((await ask(ana, `packages/${"0".repeat(20)}`)).code, "NOT_FOUND");
    await vault.removeCase(ids[1], "1", { who: "Ana", purpose: "misfiled" });
    assert.equal((await ask(limited, url)).code, "NOT_FOUND");
  });

  await t.test("refuse a package before its first byte, once one of its exhibits is erased", async () => {
    const ids = [await storeIn(), await storeIn()] as const;
    const url = `packages/${(await ask(ana, "packages", exportOf(...ids))).package.id}`;
    await vault.erase(ids[1], "an order", { who: "Ana", purpose: "a test" });
    const response = await send(ana, url);
    assert.deepEqual([response.statusCode, response.json().code], [410, "POLICY_ERASED"]);
    assert.match(response.json().detail, /Export the other exhibits again/);
    assert.equal((await ask(custodian("Ben"), url)).code, "NOT_FOUND");
  });

  await t.test(
    "write a package in English and the language that is asked for, but its declaration in English alone",
    async () => {
      const made = await ask(ana, "packages", { ...exportOf(await storeIn()), language: "es" });
      const { body } = await send(ana, `packages/${made.package.id}`);
      assert.match(
        body,
        /<html lang="en">.*<section lang="es">.*Traducción.*<h2>Schedule<\/h2><h3>Exhibit 1.*?<th scope="row">File</s,
      );
    },
  );

  await t.test("mail a link to the public address, whatever host the request names", async (t) => {
    const address = { publicUrl: "https://notary.example.gov" };
    const published = createDisclosureService({ ...deps, access: { ...access, address } });
    t.after(published.close);
    const other = await createApp({
      notary,
      disclosureService: published,
      access: { ...access, identify: async () => ana },
    });
    t.after(() => other.close());
    const body = { ...disclosureOf(await storeIn()), address: "c@defense.example" };
    await eventually("the package is made", async () => {
      const response = await other.inject({ method: "POST", url: "/v1/disclosures", body });
      return response.json<Json>().progress === undefined;
    });
    assert.match(String(mailsTo(body.address)[0]?.paragraphs), /https:\/\/notary\.example\.gov\/receive#/);
  });

  await t.test("never show the sender a link that was mailed, nor its package", async () => {
    const made = await ask(ana, "disclosures", { ...disclosureOf(await storeIn()), address: "a@defense.example" });
    assert.deepEqual([made.link, made.disclosure.address], [undefined, "a@defense.example"]);
    assert.equal((await ask(ana, `packages/${made.disclosure.id}`)).code, "NOT_FOUND");
  });

  await t.test("show a link to hand over only while it is open", async () => {
    const body = { ...disclosureOf(await storeIn()), language: "es" };
    const { link, disclosure } = await ask(ana, "disclosures", body);
    assert.match(link, new RegExp(`^http://localhost:8080/receive#${disclosure.id}\\.[\\w-]{43}$`));
    assert.deepEqual([disclosure.address, disclosure.receivedAt], [undefined, undefined]);
    assert.equal((await disclosureService.disclosures.read(disclosure.id))?.language, "es");
    assert.equal((await ask(ana, `disclosures/${disclosure.id}/withdrawal`, {})).state, "withdrawn");
    const repeated = await ask(ana, "disclosures", body);
    assert.deepEqual([repeated.link, repeated.disclosure.state], [undefined, "withdrawn"]);
  });

  await t.test("make a link for a passkey only at an address where passkeys work", async () => {
    const body = disclosureOf(await storeIn());
    assert.equal((await ask(ana, "disclosures", body, "notary.internal")).code, "POLICY_PASSKEY_ADDRESS");
    const mailed = await ask(ana, "disclosures", { ...body, address: "b@defense.example" }, "notary.internal");
    assert.equal(mailed.disclosure.state, "delivered");
  });

  await t.test("tell each state truly, even before the sweep has noticed an end", async () => {
    const id = await storeIn();
    const cases: [Partial<Disclosure>, string][] = [
      [{ state: "packing" }, "packing"],
      [{ state: "packed" }, "unsent"],
      [{ state: "delivered" }, "delivered"],
      [{ state: "confirmed", received_at: 1 }, "received"],
      [{ state: "ending", ending: "withdrawn", received_at: 1 }, "withdrawn"],
      [{ expires_at: clock.now }, "expired"],
      [{ own_key: "an old key", expires_at: clock.now + 1 }, "interrupted"],
    ];
    for (const [members] of cases) await addFor([id], members);
    const { disclosures } = await ask(ana, `disclosures?exhibit=${id}`);
    assert.deepEqual(
      disclosures.reverse().map(({ state, receivedAt }: Json) => [state, receivedAt !== undefined]),
      cases.map(([{ received_at }, state]) => [state, received_at !== undefined]),
    );
  });

  await t.test("list and withdraw a disclosure only if the caller may export all its exhibits", async () => {
    const mine = await addFor([own]);
    const others = await Array.fromAsync([[secret], [own, secret], [own, readable]], (ids) => addFor(ids));
    for (const query of ["case=1", `exhibit=${own}`, `case=1&exhibit=${secret}`])
      assert.deepEqual(await listed(limited, query), [mine.id], query);
    const unknown = await ask(limited, `disclosures/${"0".repeat(20)}/withdrawal`, {});
    for (const row of others) {
      const { code, detail } = await ask(limited, `disclosures/${row.id}/withdrawal`, {});
      assert.deepEqual([code, detail, await stateOf(row)], ["NOT_FOUND", unknown.detail, "delivered"]);
    }
    assert.equal((await ask(limited, `disclosures/${mine.id}/withdrawal`, {})).state, "withdrawn");
    assert.equal((await disclosureService.disclosures.read(mine.id))?.ended_by, "Vance");
  });

  await t.test("list the disclosures of all exhibits of a case, and none without a case or an exhibit", async () => {
    const rows = [await addFor([await storeIn("3")]), await addFor([await storeIn("3")])];
    assert.deepEqual(await listed(ana, "case=3"), rows.map(({ id }) => id).reverse());
    assert.deepEqual(await listed(ana, ""), []);
  });

  await t.test("do not tell that an exhibit is in another case too", async () => {
    const { id } = await addFor([await storeIn("1", "juvenile")]);
    assert.deepEqual([await listed(ana, "case=juvenile"), await listed(limited, "case=juvenile")], [[id], []]);
  });

  await t.test("give an error, and no shorter list, if a permission cannot be checked", async (t) => {
    t.mock.method(vault, "authorize", () => Promise.reject(new AttestryError("UNAVAILABLE_MISMATCH")));
    assert.equal((await ask(ana, "disclosures?case=1")).code, "UNAVAILABLE_MISMATCH");
  });

  await t.test("forbid caching", async () => {
    assert.equal((await send(ana, "disclosures")).headers["cache-control"], "no-store");
  });
});
