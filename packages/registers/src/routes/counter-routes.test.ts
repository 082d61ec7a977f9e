// Who may use which route of a counter, under the template's rules and under stricter ones.
import assert from "node:assert/strict";
import { test } from "node:test";
import { Worker } from "node:worker_threads";
import { createCounterClient, createRegisterClient, createVaultClient } from "@attestry/core/client";
import { testPdf } from "../../../core/test-kit/pdf.ts";
import { startTestServer } from "../../../server/test-kit/notary.ts";
import { tokenWith } from "../../test-kit/register.ts";
import { loadTemplates } from "../store/state/templates.ts";

const template = loadTemplates().get("instruments") ?? assert.fail();
const lines = [{ role: "grantor", name: "OAK, BEN" }];
const area = { page: 1, left: 0, top: 0, width: 1, height: 0.5 };

test("the counter's routes", async (t) => {
  const server = await startTestServer(t, { registers: ["instruments", "land"] });
  const { url, notary } = server;
  const admin = createRegisterClient({ url, token: server.token });
  const token = await tokenWith(server, "registrar");
  const others = await tokenWith(server, "reader", "creator", "custodian", "administrator", "auditor");
  const clerk = createCounterClient("instruments", { url, token });
  const { scan } = await clerk.storeScan(testPdf("Deed"));
  const { number } = await clerk.record({ scan, values: { kind: "deed" }, lines });

  /** Each route's path below the register, with a valid body. */
  const staffRoutes: Record<string, object | undefined> = {
    scans: testPdf("Lease"),
    [`scans/${scan}/pages/1`]: undefined,
    instruments: { scan, values: { kind: "deed" }, lines },
    unshielded: { names: ["OAK, BEN"] },
    rejections: { reason: "Not signed", request: "1" },
    [`records/${number}/corrections`]: { version: 1, note: "Misread", lines },
    [`records/${number}/shielding`]: { version: 1, names: ["OAK, BEN"] },
    [`records/${number}/rescans`]: { version: 1, note: "Folded", scan },
    [`records/${number}/fee-corrections`]: { version: 1, note: "Misread", price: 100 },
    [`records/${number}/scans-and-bills`]: undefined,
    [`records/${number}/release`]: { version: 1, hidden: [{ page: 1, left: 0, top: 0, width: 1, height: 1 }] },
    [`records/${number}/stamped-copy`]: {},
    [`records/${number}/receipt`]: {},
  };
  const certifiedCopy = `records/${number}/certified-copy`;

  /** The refusal's code and message, or the content type of the answer. */
  async function call(register: string, path: string, body: object | undefined, bearer?: string): Promise<string> {
    const isFile = body instanceof Uint8Array;
    const headers = new Headers(bearer === undefined ? {} : { authorization: `Bearer ${bearer}` });
    if (body) headers.set("content-type", isFile ? "application/octet-stream" : "application/json");
    const post = body && { method: "POST", body: isFile ? (body as BodyInit) : JSON.stringify(body) };
    const response = await server.fetch(`/v1/registers/${register}/${path}`, { headers, ...post });
    const text = await response.text();
    if (response.ok) return response.headers.get("content-type") ?? "";
    const { code, detail } = JSON.parse(text);
    return `${code}: ${detail}`;
  }

  async function assertAllRefused(register: string, bearer: string | undefined, refusal: RegExp): Promise<void> {
    const { size } = notary.status.head;
    for (const [path, body] of Object.entries(staffRoutes))
      assert.match(await call(register, path, body, bearer), refusal, path);
    assert.equal(notary.status.head.size, size);
  }

  /** A register like the template, with one imported instrument that has no image. */
  async function addRegister(register: string, visibility: object): Promise<void> {
    const rules = JSON.parse(template.rules);
    await admin.proposeRules(
      register,
      JSON.stringify({ ...rules, register, visibility: { ...rules.visibility, ...visibility } }),
      JSON.stringify({ ...JSON.parse(template.profile), register }),
    );
    await admin.importRecords(register, { records: [{ number, holders: [] }] });
  }

  await t.test("all but the certified copy need an account", () =>
    assertAllRefused("instruments", undefined, /^POLICY_UNAUTHORISED/),
  );

  await t.test("all but the certified copy need a registrar", () =>
    assertAllRefused("instruments", others, /^POLICY_FORBIDDEN/),
  );

  await t.test("a register whose profile has no stamp has none of them", async () => {
    await assertAllRefused("land", token, /^NOT_FOUND.*has no recording desk/);
    assert.match(await call("land", certifiedCopy, {}), /^NOT_FOUND.*has no recording desk/);
  });

  await t.test("a registrar who may not see whole records gets only the public's copy", async () => {
    await addRegister("partial", { officers: ["all but values"] });
    await assertAllRefused("partial", token, /^POLICY_FORBIDDEN.*whole records/);
    assert.match(await call("partial", certifiedCopy, {}, token), /^NOT_FOUND.*has no image/);
  });

  const stricterRules: Record<string, [visibility: object, refusal: RegExp]> = {
    "hide names": [{ public: ["all but values", "field kind", "field copy"] }, /^POLICY_FORBIDDEN/],
    "hide the field `copy`": [{ public: ["all but values", "names", "field kind"] }, /^POLICY_FORBIDDEN/],
    "let a court make records confidential": [{ confidentialBy: "kind" }, /^POLICY_FORBIDDEN/],
    "hide which records exist": [{ public: ["names", "field kind", "field copy"] }, /^NOT_FOUND: There is no record/],
  };
  for (const [index, [name, [visibility, refusal]]] of Object.entries(stricterRules).entries())
    await t.test(`only staff get a certified copy under rules that ${name}`, async () => {
      const register = `strict-${index}`;
      await addRegister(register, visibility);
      assert.match(await call(register, certifiedCopy, {}), refusal);
      assert.match(await call(register, `records/${number}/pages/1`, undefined), refusal);
      assert.match(await call(register, certifiedCopy, {}, token), /^NOT_FOUND.*has no image/);
    });

  await t.test("an unknown record has no copy", async () => {
    assert.match(await call("instruments", "records/77/certified-copy", {}), /^NOT_FOUND: There is no record/);
  });

  await t.test("a scan has a picture of each of its pages, and no other", async () => {
    const pictureOf = (page: number) => call("instruments", `scans/${scan}/pages/${page}`, undefined, token);
    assert.equal(await pictureOf(1), "image/png");
    assert.match(await pictureOf(2), /^NOT_FOUND.*no page 2/);
    assert.match(await pictureOf(0), /^MALFORMED_REQUEST/);
  });

  await t.test("an empty scan is refused", async () => {
    assert.match(await call("instruments", "scans", new Uint8Array(), token), /^MALFORMED_REQUEST.*is empty/);
    const headers = { authorization: `Bearer ${token}` };
    const bodiless = await server.fetch("/v1/registers/instruments/scans", { method: "POST", headers });
    assert.partialDeepStrictEqual(await bodiless.json(), { code: "MALFORMED_REQUEST" });
  });

  await t.test("a scan may be larger than other requests", async () => {
    assert.match(await call("instruments", "scans", new Uint8Array(2 ** 21), token), /neither a PDF nor a TIFF/);
  });

  await t.test("an instrument without lines, or with an area outside its page, is refused", async () => {
    const instrument = { scan, values: { kind: "deed" }, lines };
    for (const change of [{ lines: [] }, { hidden: [{ ...area, page: 0 }] }, { hidden: [{ ...area, top: 1.1 }] }])
      assert.match(await call("instruments", "instruments", { ...instrument, ...change }, token), /^MALFORMED_REQUEST/);
  });

  await t.test("the public's copy is made on a thread of its own, and the custody record says who read", async (t) => {
    for (const title of ["Three", "later", "scans"]) await clerk.storeScan(testPdf(title));
    const { mock } = t.mock.method(Worker.prototype, "postMessage");
    assert.equal(await call("instruments", certifiedCopy, {}), "application/pdf");
    assert.equal(await call("instruments", certifiedCopy, {}, token), "application/pdf");
    assert.equal(await call("instruments", `scans/${scan}/pages/1`, undefined, token), "image/png");
    const threadsOf = (job: string) =>
      mock.calls.filter(({ arguments: [message] }) => message?.task?.[0] === job).map((sent) => sent.this);
    const [clerksThread] = threadsOf("picture");
    assert.deepEqual(
      threadsOf("stamp").map((thread) => thread === clerksThread),
      [false, true],
    );
    const vault = createVaultClient({ url, token: server.token });
    const oldest = (await vault.find({})).objects.toSorted((a, b) => a.entryIndex - b.entryIndex)[0];
    assert.deepEqual(
      (await vault.custody(oldest?.id ?? "")).events.map(({ who, action }) => `${who} ${action}`),
      ["as registrar (token) stored", "a member of the public read"],
    );
  });

  await t.test("a withheld image is refused as a certified copy, and given to a clerk as a stamped one", async () => {
    await clerk.shield(number, { version: 1, names: ["OAK, BEN"] });
    for (const bearer of [undefined, token])
      assert.match(await call("instruments", certifiedCopy, {}, bearer), /^POLICY_FORBIDDEN.*not public/);
    assert.equal(await call("instruments", `records/${number}/stamped-copy`, {}, token), "application/pdf");
  });
});
