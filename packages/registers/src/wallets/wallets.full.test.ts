// A wallet of another maker fetches credentials. `npm run interop` also shows them to another maker's verifier.
import assert from "node:assert/strict";
import { X509Certificate } from "node:crypto";
import { type TestContext, test } from "node:test";
import { inflateSync } from "node:zlib";
import { encodeUtf8, sha256 } from "@attestry/core";
import { reachNotary } from "@attestry/core/client";
import { judgeContent } from "../../../core/src/client/judge/judge-content.ts";
import { contentOf } from "../../../core/src/client/judge/read-content.ts";
import { temporaryFolder } from "../../../files/test-kit/folder.ts";
import { createFileSigner } from "../../../platform/src/keys/file-signer.ts";
import { startCertificateAuthority } from "../../../platform/test-kit/certificate-authority.ts";
import { backUp, restore } from "../../../server/src/app/backup/index.ts";
import type { ServerOptions } from "../../../server/src/app/server.ts";
import { findingsOf } from "../../../server/test-kit/backup.ts";
import { startTestServer, trustIn } from "../../../server/test-kit/notary.ts";
import { startOnFolder } from "../../../server/test-kit/reopening.ts";
import { countyAt, createPeople, populate } from "../../test-kit/county.ts";
import { clientOf } from "../../test-kit/register.ts";
import { createWallet } from "../../test-kit/wallet.ts";

const partOf = (jwt: string, at: number) =>
  JSON.parse(Buffer.from(jwt.split(/[.~]/)[at] ?? "", "base64url").toString());
const refused = (error: string, text: string) => new RegExp(`${error}[^]*${text}`);
const wallet = createWallet();

async function startCounty(t: TestContext, options: Partial<ServerOptions> = {}) {
  const server = await startTestServer(t, options);
  const [county, people] = [countyAt(server), createPeople()];
  await populate(county, people);
  const offer = async (): Promise<string> => (await clientOf(server, people.owner).walletOffer("land", "1")).offer;
  const context = {
    pins: { list: () => [], add() {} },
    trust: trustIn(server.notary),
    reach: () => reachNotary({ url: server.url }),
  };
  const judge = async (credential: string): Promise<string> => {
    const bytes = encodeUtf8(credential);
    return (await judgeContent({ digest: sha256(bytes), content: contentOf(bytes) }, context)).outcome;
  };
  return { server, county, people, offer, judge };
}

async function statusOf(credential: string): Promise<{ bit: number; bitsSet: number }> {
  const { uri, idx } = partOf(credential, 1).status.status_list;
  const list = partOf(await (await fetch(uri)).text(), 1);
  const bits = [...inflateSync(Buffer.from(list.status_list.lst, "base64url"))].flatMap((byte) =>
    Array.from({ length: 8 }, (_, at) => (byte >> at) & 1),
  );
  assert.equal(list.sub, uri);
  return { bit: bits[idx] ?? -1, bitsSet: bits.filter(Boolean).length };
}

test("a person's wallet gets a credential once, and its status follows the record", async (t) => {
  const time = { ahead: 0 };
  const { server, county, people, offer, judge } = await startCounty(t, { clock: () => Date.now() + time.ahead });
  const { mother, neighbour, clerk, officer } = people;

  await t.test("a certificate is bound to the wallet's key, and ends with a correction", async () => {
    const own = clientOf(server, mother);
    await assert.rejects(
      own.walletOffer("births", "B1"),
      { code: "POLICY_FORBIDDEN" },
      "the office has not approved one",
    );
    await county.apply({ about: ["births", "B1", "certify"] }, mother, clerk);
    await assert.rejects(clientOf(server, neighbour).walletOffer("births", "B1"), { code: "NOT_FOUND" });
    await assert.rejects(clientOf(server, neighbour).walletOffer("land", "1"), { code: "POLICY_FORBIDDEN" });
    const birth = await (await wallet.accept((await own.walletOffer("births", "B1")).offer))();
    const title = await (await wallet.accept(await offer()))();
    const late = await wallet.accept((await own.walletOffer("births", "B1")).offer);

    const { cnf, vct } = partOf(birth, 1);
    assert.deepEqual(cnf.jwk, wallet.jwk);
    assert.equal((await (await fetch(vct)).json()).vct, vct);
    const leaf = new X509Certificate(Buffer.from(partOf(birth, 0).x5c[0], "base64"));
    assert.ok(leaf.verify(new X509Certificate(await (await server.fetch("/wallet/root")).text()).publicKey));
    assert.deepEqual([await judge(birth), await statusOf(birth)], ["verified", { bit: 0, bitsSet: 0 }]);

    await county.apply({ about: ["births", "B1", "correct"], set: { name: "Eva Díaz" } }, mother, officer);
    assert.deepEqual([await judge(birth), await statusOf(birth)], ["superseded", { bit: 1, bitsSet: 1 }]);
    assert.deepEqual([await judge(title), await statusOf(title)], ["verified", { bit: 0, bitsSet: 1 }]);
    await assert.rejects(late(), /credential_request_denied/);
  });

  await t.test("a code and a token work once, also when they are used at the same moment", async () => {
    const code = await offer();
    const tries = await Promise.allSettled([1, 2, 3].map(() => wallet.accept(code)));
    const [request, ...more] = tries.flatMap((one) => (one.status === "fulfilled" ? [one.value] : []));
    assert.ok(request !== undefined && more.length === 0);
    await assert.rejects(wallet.accept(code), refused("invalid_grant", "has been used"));
    await assert.rejects(
      wallet.accept(code.replace(/(?<=code%22%3A%22)..../, "AAAA")),
      refused("invalid_grant", "not known"),
    );
    await assert.rejects(request({ jwk: createWallet().jwk }), /invalid_proof|signature/i);
    await assert.rejects(request({ nonce: "old" }), /invalid_nonce/);
    const issued = await Promise.allSettled([request(), request(), request()]);
    assert.equal(issued.filter(({ status }) => status === "fulfilled").length, 1);
    await assert.rejects(request(), refused("invalid_token", "has been used"));
  });

  await t.test("a wallet whose clock is an hour off gets its credential", async () => {
    for (const errorMs of [-3_600_000, 3_600_000]) {
      const request = await wallet.accept(await offer());
      assert.equal(await judge(await request({ issuedAt: new Date(Date.now() + errorMs) })), "verified");
    }
  });

  await t.test("a proof is accepted only in the period that it states", async () => {
    const now = Math.floor(Date.now() / 1000);
    const request = await wallet.accept(await offer());
    for (const claims of [{ exp: now - 3600 }, { exp: 0 }, { nbf: now + 3600 }])
      await assert.rejects(request({ claims }), /invalid_proof/, JSON.stringify(claims));
    assert.equal(await judge(await request({ claims: { nbf: now, exp: now + 3600 } })), "verified");
  });

  await t.test("a code expires", async () => {
    const code = await offer();
    time.ahead = 301_000;
    await assert.rejects(wallet.accept(code), refused("invalid_grant", "has expired"));
  });

  await t.test("malformed requests, and a flood of them, get the protocol's refusals", async () => {
    const post = async (path: string, type: string, body: string): Promise<string> => {
      const response = await server.fetch(path, { method: "POST", headers: { "content-type": type }, body });
      return `${response.status} ${(await response.json()).error}`;
    };
    const form = "application/x-www-form-urlencoded";
    assert.equal(await post("/wallet/credential", "application/json", "{}"), "401 invalid_token");
    assert.equal(await post("/wallet/token", form, "grant_type=password"), "400 unsupported_grant_type");
    const grant = "grant_type=urn:ietf:params:oauth:grant-type:pre-authorized_code&pre-authorized_code=unknown";
    assert.equal(await post("/wallet/token", form, `${grant}&scope=&code_verifier=`), "400 invalid_grant");
    assert.equal(await post("/wallet/token", "application/json", "null"), "400 invalid_request");
    const flood = await Promise.all(Array.from({ length: 90 }, () => post("/wallet/token", form, "")));
    assert.deepEqual([...new Set(flood)].sort(), ["400 invalid_request", "429 temporarily_unavailable"]);
  });

  await server.close();
  assert.deepEqual(await findingsOf({ data: server.data }), []);
});

test("the agency's certificate signs, without its root", async (t) => {
  const { keyFile, certificates } = await (await startCertificateAuthority(t, temporaryFolder(t))).certify("Deeds", {
    kind: "P-256",
  });
  const { offer, judge } = await startCounty(t, {
    pdfCertificate: { key: await createFileSigner(keyFile), certificates },
  });
  const credential = await (await wallet.accept(await offer()))();
  const names = partOf(credential, 0).x5c.map((der: string) => new X509Certificate(Buffer.from(der, "base64")).subject);
  assert.deepEqual(
    names.map((name: string) => name.split("CN=")[1]),
    ["Deeds", "State Issuing CA"],
  );
  assert.equal(await judge(credential), "verified");
});

test("a rehearsal signs neither a credential nor a PDF with the agency's certificate", async (t) => {
  const { keyFile, certificates } = await (await startCertificateAuthority(t, temporaryFolder(t))).certify("Deeds");
  const pdfCertificate = { key: await createFileSigner(keyFile), certificates };
  const { server, people } = await startCounty(t, { pdfCertificate });
  const [location, data] = [temporaryFolder(t), temporaryFolder(t)];
  await backUp({ data: server.data, location });
  await restore({ location, data, isRehearsal: true });
  const copy = await startOnFolder(t, { data, pdfCertificate });
  const origin = await copy.client.decide();
  await copy.client.confirm("all");

  const isSigned = async (office: typeof server) =>
    (await (await office.fetch("/v1/entries/0/certificate.pdf")).text()).includes("/ByteRange");
  assert.deepEqual([await isSigned(server), await isSigned(copy)], [true, false]);
  const renamed = { ...copy, notary: { ...copy.notary, origin } };
  await assert.rejects(clientOf(renamed, people.owner).walletOffer("land", "1"), /This is a rehearsal/);
});
