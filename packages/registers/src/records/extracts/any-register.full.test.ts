// Registers that are only data: their profiles, certificates and expiry.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { type TestContext, test } from "node:test";
import { inflateSync } from "node:zlib";
import { sha256, verify } from "@attestry/core";
import { reachNotary } from "@attestry/core/client";
import { endOfDay } from "@attestry/core/internal/time-zone";
import { judgeContent } from "../../../../core/src/client/judge/judge-content.ts";
import { contentOf } from "../../../../core/src/client/judge/read-content.ts";
import { temporaryFolder } from "../../../../files/test-kit/folder.ts";
import type { ServerOptions } from "../../../../server/src/app/server.ts";
import { findingsOf } from "../../../../server/test-kit/backup.ts";
import { startTestServer, trustIn } from "../../../../server/test-kit/notary.ts";
import { countyAt, createPeople, opening } from "../../../test-kit/county.ts";
import { clientOf, hashOf } from "../../../test-kit/register.ts";
import { createWallet } from "../../../test-kit/wallet.ts";
import { loadTemplates } from "../../store/state/templates.ts";

const skip = spawnSync("pdftotext", ["-v"]).error !== undefined && "needs pdftotext: apt-get install poppler-utils";
const textOf = (input: Uint8Array): string =>
  spawnSync("pdftotext", ["-", "-"], { input, encoding: "utf8" }).stdout.replaceAll(/\s+/g, " ");
const partOf = (jwt: string) => JSON.parse(Buffer.from(jwt.split(/[.~]/)[1] ?? "", "base64url").toString());
const people = createPeople();
const { clerk, officer, owner, stranger } = people;
const entitled = { verb: "add", kind: "entitled", party: owner.party } as const;

async function startWith(t: TestContext, register: string, options: Partial<ServerOptions> = {}) {
  const server = await startTestServer(t, options);
  const county = countyAt(server);
  const { rules = "", profile = "" } = loadTemplates().get(register) ?? {};
  assert.ok(!(await county.admin.registers()).some(({ name }) => name === register), "nobody gains it unasked");
  await county.admin.proposeRules(register, rules, profile);
  await county.admin.proposeOfficials(register, { clerk: [clerk.party], officer: [officer.party] });
  return { server, ...county, rules, profile };
}

test("a licence expires at the agency's midnight: on its page, its papers, their verdict and in the wallet", {
  skip,
}, async (t) => {
  const [time, data] = [{ ahead: 0 }, temporaryFolder(t)];
  const options = { data, timeZone: "America/Los_Angeles", clock: () => Date.now() + time.ahead };
  const { server, admin, anybody, apply } = await startWith(t, "licenses", options);
  const dayOf = (at: number): string => new Date(at).toLocaleDateString("sv", { timeZone: options.timeZone });
  const lastDay = dayOf(Date.now() + 3_600_000);
  await apply(
    { about: ["licenses", "L1", "apply"], change: [opening, entitled], set: { name: "Café Sol" } },
    owner,
    clerk,
  );
  const own = clientOf(server, owner);
  await assert.rejects(own.certificate("licenses", "L1"), /L1 is applied: no certificates/);
  await apply({ about: ["licenses", "L1", "issue"], set: { "valid-until": lastDay, contact: "555-0100" } }, officer);
  await assert.rejects(clientOf(server, stranger).certificate("licenses", "L1"), { code: "POLICY_FORBIDDEN" });
  const certificate = await own.certificate("licenses", "L1");
  assert.match(textOf(certificate), /^(?!.*555-0100).*License.*Café Sol Valid until/);
  const credential = await (await createWallet().accept((await own.walletOffer("licenses", "L1")).offer))();
  const judge = (bytes: Uint8Array) =>
    judgeContent(
      { digest: sha256(bytes), content: contentOf(bytes) },
      {
        pins: { list: () => [], add() {} },
        trust: trustIn(server.notary),
        reach: () => reachNotary({ url: server.url }),
      },
    );
  async function standing(): Promise<unknown[]> {
    const { uri, idx } = partOf(credential).status.status_list;
    const bits = inflateSync(Buffer.from(partOf(await (await fetch(uri)).text()).status_list.lst, "base64url"));
    return [
      (await anybody.record("licenses", "L1")).state,
      (await anybody.search("licenses", "L1"))[0]?.state,
      (await anybody.versionStatus("licenses", "L1", 2)).standing,
      (await judge(certificate)).verdict,
      ((bits[idx >> 3] ?? 0) >> (idx & 7)) & 1,
    ];
  }
  assert.deepEqual(await standing(), ["active", "active", "current", "verified", 0]);

  time.ahead = (endOfDay(lastDay, options.timeZone) + 1) * 1000 - Date.now();
  assert.deepEqual(await standing(), ["expired", "expired", "expired", "revoked", 1]);
  await assert.rejects(admin.certificate("licenses", "L1"), /L1 is expired/);
  const { pdf } = await admin.extract("licenses", "L1");
  assert.match(textOf(pdf), /^(?!.*In force).*Not in force: Expired/);

  await apply({ about: ["licenses", "L1", "renew"], set: { "valid-until": "2999-01-01" } }, clerk);
  assert.match(textOf(await admin.certificate("licenses", "L1", "es")), /Válida hasta 1 de enero de 2999/);
  await server.close();
  assert.deepEqual(await findingsOf({ data }), []);
});

test("the verdict on an extract of a licence that had expired says so", { skip }, async (t) => {
  const { server, admin } = await startWith(t, "licenses");
  const fields = { name: "Café Sol", "valid-until": "2020-06-30" };
  await admin.importRecords("licenses", { records: [{ number: "L1", holders: [], fields }] });
  const { pdf, proof } = await admin.extract("licenses", "L1");
  const { checks } = await verify({ proof, digest: sha256(pdf), trust: trustIn(server.notary) });
  assert.match(checks.find(({ name }) => name === "register")?.detail ?? "", /L1, expired after 2020-06-30\./);
});

test("a death's certificate has its cause only after the step for that", { skip }, async (t) => {
  const { server, admin, apply } = await startWith(t, "deaths");
  const fields = {
    name: "Ida Old",
    "date-of-death": "2020-02-03",
    cause: "Pneumonia",
    "date-of-registration": "2020-02-05",
  };
  const entries = [{ kind: "entitled", key: owner.party }];
  await admin.importRecords("deaths", { records: [{ number: "D1", holders: [], entries, fields }] });
  const own = clientOf(server, owner);
  await assert.rejects(own.certificate("deaths", "D1"), /Apply for the change "certify", and wait/);
  await apply({ about: ["deaths", "D1", "certify"] }, owner, clerk);
  const plain = textOf(await own.certificate("deaths", "D1"));
  assert.match(
    plain,
    /^(?!.*Pneumonia).*Death Certificate.*Ida Old.*February 3, 2020 Registered on February 5, 2020.*Clerk/,
  );
  await assert.rejects(own.certificate("deaths", "D1", "en", "with-cause"), /"certify-with-cause"/);
  await assert.rejects(own.certificate("deaths", "D1", "en", "long"), /It has certificate, with-cause/);
  await apply({ about: ["deaths", "D1", "certify-with-cause"] }, owner, officer);
  assert.match(textOf(await own.certificate("deaths", "D1")), /Cause of death Pneumonia/);
});

test("a new profile is logged, ends no application, and outlives a restart; a preview stores nothing", {
  skip,
}, async (t) => {
  const data = temporaryFolder(t);
  const { server, admin, anybody, apply, rules, profile } = await startWith(t, "marriages", { data });
  const set = { "first-spouse": "Ana", "second-spouse": "Ben" };
  const pending = await apply({ about: ["marriages", "M1", "license"], change: [opening], set }, owner);
  const changed = profile.replace("Marriage Certificate", "Wedding Paper");
  const size = async (): Promise<number> =>
    (await server.notary.find({ subject: "administration", limit: 100 })).entries.length;
  const before = await size();
  const specimen = await admin.previewCertificate({ rules, profile: changed, values: { officiant: "Judge Wu" } });
  assert.match(textOf(specimen), /Wedding Paper.*Specimen.*\[First spouse’s full name\].*Judge Wu/);
  await assert.rejects(anybody.proposeProfile("marriages", changed), { code: "POLICY_UNAUTHORISED" });
  const wider = changed.replace('"headline": [', '"headline": ["first-spouse-born", ');
  await assert.rejects(admin.proposeProfile("marriages", wider), { code: "MALFORMED_RULES" });
  assert.equal(await size(), before);
  assert.equal((await admin.proposeProfile("marriages", changed)).version, 2);
  assert.equal(await size(), before + 1);
  const approved = await anybody.approve("marriages", pending.application, await clerk.sign(hashOf(pending)));
  assert.equal(approved.state, "registered");
  await server.close();
  assert.equal((await countyAt(await startTestServer(t, { data })).anybody.profile("marriages")).text, changed);
});
