// Crosses each owner and state of a stored file with each role, and with each route and job that reads or deletes one.

import assert from "node:assert/strict";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { test } from "node:test";
import { type CheckItem, createRegisterDataClient, createVaultClient } from "@attestry/core/client";
import { createStaffClient } from "@attestry/core/internal/staff-client";
import { enterByCode, holderOf, linkMailedTo, startDiscloser, wishFor } from "../../../evidence/test-kit/disclosure.ts";
import { can, type Permission, type Role } from "../../../notary/src/access/roles.ts";
import { acceptLink } from "../../../notary/test-kit/access/staff.ts";
import { startMailServer } from "../../../notary/test-kit/mail.ts";
import { passOf } from "../../../registers/test-kit/register.ts";
import { vitalOfficeAt } from "../../../registers/test-kit/vital.ts";
import {
  fileRequests,
  inRegister,
  otherFileRoutes,
  readFileRoutePolicies,
} from "../../../vault/test-kit/file-routes.ts";
import {
  ownedPapersRegisters,
  type PaperState,
  redactPaper,
  storeOwnedPapers,
} from "../../../vault/test-kit/owned-papers.ts";
import { listRegisterRequests } from "../../../vault/test-kit/register-requests.ts";
import { confirmRestore, findingsOf, startCopy } from "../../test-kit/backup.ts";
import { randomContent } from "../../test-kit/http/vault.ts";
import { temporaryFolder } from "../../test-kit/notary.ts";
import type { ExportPart } from "../features/export/export-page.ts";
import { backUp } from "./backup/backup.ts";
import { restore } from "./backup/restore.ts";
import { repair } from "./repair/repair.ts";

type FileName = PaperState | "exhibit" | "copy" | "copyProof";

const open: readonly FileName[] = ["exhibit", "open"];
/** The copy is a redacted one of the shielded scan. */
const atCounter: readonly FileName[] = [...open, "withheld", "shielded", "unrecorded", "copy", "copyProof"];
const forStaff: readonly FileName[] = [...atCounter, "order", "sealed"];
/** The expunged order's paper is under a hold. */
const all: readonly FileName[] = [...forStaff, "expunged", "adopted"];

/** What each account reaches, by the routes that its roles permit. `keeps`: by those that show no content. */
const accounts: Readonly<Record<string, { reads: readonly FileName[]; keeps?: readonly FileName[] }>> = {
  reader: { reads: open },
  "reader:7": { reads: open },
  custodian: { reads: open },
  "custodian registrar:instruments": { reads: atCounter },
  "custodian registrar": { reads: forStaff, keeps: all },
  auditor: { reads: [], keeps: all },
  "administrator creator device issuer registrar": { reads: [] },
};

const recorded: readonly FileName[] = ["open", "withheld", "shielded"];
/** What the registers' own routes serve. A shielded scan's public form has its black areas. */
const servedByRegister: Readonly<Record<string, { public?: readonly FileName[]; staff: readonly FileName[] }>> = {
  "GET applications/:application/documents": { staff: ["order", "sealed"] },
  "GET applications/:application/documents/:sha256": { staff: ["order", "sealed"] },
  "POST records/:number/certified-copy": { public: ["open", "shielded"], staff: recorded },
  "POST records/:number/order-copy": { staff: ["order", "sealed"] },
  "POST records/:number/stamped-copy": { staff: recorded },
  "GET records/:number/pages/:page": { public: ["open", "shielded"], staff: recorded },
  "GET records/:number/scans-and-bills": { staff: recorded },
  "GET scans/:scan/pages/:page": { staff: [...recorded, "unrecorded"] },
};

const policies = readFileRoutePolicies();

test("every route that reaches a stored file is listed", () => {
  const listed = [
    ...Object.keys(fileRequests),
    ...Object.keys(servedByRegister).map(inRegister),
    ...Object.values(otherFileRoutes).flat(),
  ];
  assert.deepEqual(listed.sort(), [...policies.keys()].sort());
});

test("a stored file obeys its owner", async (t) => {
  const time = { aheadMs: 0 };
  const data = temporaryFolder(t);
  const mail = await startMailServer(t);
  mail.configure(data);
  const server = await startDiscloser(t, {
    data,
    registers: ownedPapersRegisters,
    clock: () => Date.now() + time.aheadMs,
  });
  const { url, ask } = server;
  const vault = createVaultClient({ url, token: server.token });
  assert.equal((await ask("POST", "/v1/record-classes", { body: { name: "general", retention: 86_400 } })).status, 200);
  const keep = (id: string) => vault.hold(id, "suit 7", "a suit").then(() => vault.addCase(id, "7"));
  const registerRequests = new Map<string, Map<string, string>>();
  const {
    ids: paperIds,
    people,
    court,
  } = await storeOwnedPapers(server, async (id) => {
    await keep(id);
    registerRequests.set(id, await listRegisterRequests(server, id, Object.keys(servedByRegister)));
  });
  const copy = await redactPaper(server, paperIds.shielded);
  await keep(copy);
  // Its signer has given it a scan's subject.
  const ids = {
    ...paperIds,
    copy,
    copyProof: (await vault.object(copy)).parts?.[0]?.id ?? assert.fail(),
    exhibit: (await server.store(randomContent(50), { subject: `scan ${"a".repeat(64)}` })).id,
  };
  await keep(ids.exhibit);
  const namesIn = (text: string): FileName[] => all.filter((name) => text.includes(ids[name]));
  const find = async (query: string, askAs = ask) => namesIn(await (await askAs("GET", `/v1/objects?${query}`)).text());
  const custodian = { url, token: await server.tokenFor("Evidence room", "custodian") };

  /** Only a person can have a role that is limited to a case or a register. */
  async function signIn(account: string): Promise<typeof ask> {
    const roles = account.split(" ");
    if (!account.includes(":")) {
      const token = await server.tokenFor(`as ${account}`, ...(roles as Role[]));
      return (method, path, options) => ask(method, path, { ...options, token });
    }
    const name = account.replace(":", " of ");
    const { link } = await createStaffClient({ url, token: server.token }).invite(name, roles);
    const member = await acceptLink(url, link, name);
    const headers = { "content-type": "application/json" };
    return (method, path, { body } = {}) =>
      member.fetch(url + path, { method, ...(body && { headers, body: JSON.stringify(body) }) });
  }

  async function checkRegisterRoutes(account: string, askAs: typeof ask): Promise<void> {
    const served: Record<string, FileName[]> = {};
    const expected: Record<string, readonly FileName[]> = {};
    for (const [route, names] of Object.entries(servedByRegister)) {
      const [method = ""] = route.split(" ");
      const isStaff =
        account.endsWith("registrar") ||
        (account === "auditor" && route.includes("documents")) ||
        (account.endsWith(":instruments") && names.staff.includes("open"));
      expected[route] = isStaff ? names.staff : (names.public ?? []);
      served[route] = [];
      for (const name of all) {
        const address = registerRequests.get(ids[name])?.get(route);
        if (address === undefined) continue;
        const response = await askAs(method, address, method === "POST" ? { body: {} } : {});
        const text = await response.text();
        if (response.ok && (!route.endsWith("documents") || text.includes("readable"))) served[route].push(name);
      }
    }
    assert.deepEqual(served, expected);
  }

  for (const [account, { reads, keeps = reads }] of Object.entries(accounts))
    await t.test(`as ${account}`, async () => {
      const askAs = await signIn(account);
      const roles = new Set(account.split(" ").map((role) => role.split(":")[0] as Role));
      for (const [route, requestFor] of Object.entries(fileRequests)) {
        const [method = "", path = ""] = route.split(" ");
        const answerFor = async (id: string): Promise<string> => {
          const { query = "", body } = requestFor(id);
          const address = `${path.replace(":ref", id).replace(":page", "9")}?${query}`;
          const response = await askAs(method, address, body && { body });
          const text = await response.text();
          return response.ok ? "served" : `${response.status} ${JSON.parse(text).detail}`;
        };
        // A hidden file gets the very answer that an unknown file gets.
        const unknownAnswer = await answerFor("a".repeat(26));
        const answers = await Promise.all(all.map((name) => answerFor(ids[name])));
        const [permission = "", byCase] = policies.get(route)?.split(", ") ?? [];
        const isPermitted =
          can({ roles }, permission as Permission) && (account !== "reader:7" || byCase !== undefined);
        const expected = /\/(:ref|cases|hold|release|erase|disposal|custody)$/.test(route) ? keeps : reads;
        const reached = all.filter((_, index) => answers[index] !== unknownAnswer);
        assert.deepEqual(reached, isPermitted ? expected : [], `${route}: ${reached}; unknown: ${unknownAnswer}`);
      }
      const downloaded: FileName[] = [];
      for (const name of all) {
        const response = await askAs("HEAD", `/v1/files/${(await vault.object(ids[name])).entryIndex}`);
        if (response.ok) downloaded.push(name);
      }
      assert.deepEqual(downloaded, account === "reader:7" ? [] : reads);
      for (const query of ["", "case=7"]) assert.deepEqual(await find(query, askAs), reads);
      assert.deepEqual(
        (await find("text=pdf", askAs)).filter((name) => name !== "shielded"), // its copy names it
        reads.filter((name) => /copy|order|sealed/.test(name)),
      );
      await checkRegisterRoutes(account, askAs);
    });

  await t.test(
    "an export has an adoption's decree and imported original only for the court that opened them",
    async () => {
      async function readExport(headers = {}): Promise<string> {
        let text = "";
        let cursor: string | undefined;
        do {
          const page: { parts: ExportPart[]; next?: string } = await (
            await ask("POST", "/v1/export", { headers, body: { cursor } })
          ).json();
          for (const { line, content = "" } of page.parts) text += line + Buffer.from(content, "base64");
          cursor = page.next;
        } while (cursor !== undefined);
        return text;
      }
      await vitalOfficeAt(server, people).take(
        { about: ["births", "B1", "open-original"] },
        people.clerk,
        people.judge,
      );
      const plain = await readExport();
      assert.deepEqual(namesIn(plain), forStaff);
      assert.doesNotMatch(plain, /Quist|decree\.pdf/);
      assert.match(plain, /were left out/);
      const headers = { "x-attestry-pass": await passOf(server, people.judge) };
      const opened = await readExport(headers);
      assert.deepEqual(namesIn(opened), [...forStaff, "adopted"]);
      assert.match(opened, /Zelda Quist/);
      const download = await ask("POST", `/v1/objects/${ids.adopted}/export`, { headers, body: { purpose: "export" } });
      assert.match(await download.text(), /Decree/);
    },
  );

  await t.test("a backup has every paper, and neither a restore nor a repair opens one", async (t) => {
    const [location, restored] = [join(temporaryFolder(t), "backup"), join(temporaryFolder(t), "notary")];
    await backUp({ data, location });
    await restore({ location, data: restored });
    {
      using db = new DatabaseSync(join(restored, "vault.db"));
      db.prepare("UPDATE vault_object SET subject = 'memo' WHERE id IN (?, ?)").run(ids.sealed, ids.copy);
    }
    assert.ok((await repair({ data: restored })).ok);
    assert.deepEqual(await findingsOf({ data: restored }), []);
    const notary = await startCopy(t, { data: restored });
    await confirmRestore(notary);
    const vaultAs = (token: string) => createVaultClient({ url: notary.url, token });
    assert.deepEqual(namesIn(JSON.stringify(await vaultAs(custodian.token).find({}))), open);
    assert.deepEqual(namesIn(JSON.stringify(await vaultAs(notary.token).find({}))), forStaff);
    for (const name of all) assert.equal((await vaultAs(notary.token).object(ids[name])).state, "whole");
  });

  await t.test("a disclosure stops serving an order that is sealed afterwards, and can be withdrawn", async () => {
    await server.sender.disclose(wishFor([ids.order], "roe@example.org"));
    const counsel = holderOf(url, await linkMailedTo(mail, "roe@example.org"));
    await enterByCode(mail, counsel);
    assert.match(await (await counsel.download()).text(), /%PDF/);
    await court.take("PO-1", "seal-record", { change: [{ verb: "add", kind: "seal" }] });
    assert.equal((await counsel.download()).status, 403);
    await assert.rejects(counsel.readContents(), { code: "POLICY_FORBIDDEN" });
    const list = async (token = server.token) =>
      (await (await ask("GET", `/v1/disclosures?exhibit=${ids.order}`, { token })).json()).disclosures;
    assert.deepEqual(await list(custodian.token), []);
    assert.equal((await ask("POST", `/v1/disclosures/${(await list())[0].id}/withdrawal`)).status, 200);
  });

  await t.test("an unfinished expungement fails a check, until nothing keeps the paper", async () => {
    const readCheck = async () =>
      ((await (await ask("GET", "/v1/checks")).json()).items as CheckItem[])
        .filter(({ check }) => check === "expungements")
        .map(({ result, code, about, names }) => ({ result, code, about, names }));
    const failure = { result: "fail", about: "court-orders/PO-3", names: [ids.expunged] };
    assert.deepEqual(await readCheck(), [{ ...failure, code: "erasure-held" }]);
    for (const name of all.filter((name) => name !== "copyProof")) await vault.release(ids[name], "suit 7", "settled");
    assert.deepEqual(await readCheck(), [{ ...failure, code: "erasure-in-case" }]);
    await vault.setCase("7", { isOpen: false });
    assert.deepEqual(await readCheck(), []);
    assert.equal((await vault.object(ids.expunged)).state, "erased");
  });

  const deed = await vault.object(ids.open);
  const deedNumber = deed.paper?.records[0]?.number ?? assert.fail();
  const twin = await server.store(await (await ask("GET", `/v1/objects/${ids.open}/content`)).bytes());

  await t.test("no class, disposal or sweep reaches a paper", async () => {
    time.aheadMs += 2 * 86_400_000;
    for (const query of ["disposal=due", "recordClass=general"]) assert.deepEqual(await find(query), ["exhibit"]);
    for (const name of all.filter((name) => name !== "exhibit" && name !== "expunged"))
      await assert.rejects(vault.approveDisposal(ids[name], "schedule"), /belongs to a register/);
    await assert.rejects(vault.reclassify(ids.open, "general", "schedule"), /belongs to a register/);
    await vault.approveDisposal(ids.exhibit, "schedule");
    time.aheadMs += 8 * 86_400_000;
    await ask("POST", "/v1/vault/sweep");
    assert.deepEqual(await find("state=erased"), ["exhibit"]);
  });

  await t.test(
    "a court's order erases a paper through its record, and leaves an exhibit with the same bytes",
    async () => {
      const { key, exhibits, purpose } = wishFor([ids.open]);
      const made = await server.sender.export({ key, exhibits, purpose });
      await assert.rejects(createVaultClient(custodian).erase(ids.open, "order 1", "ordered"), {
        code: "POLICY_FORBIDDEN",
      });
      const erase = (register: string, number: string, paper: string) =>
        createRegisterDataClient(custodian).erase(register, number, {
          order: "5".repeat(64),
          reason: "ordered",
          paper,
        });
      for (const other of [ids.shielded, twin.id])
        await assert.rejects(erase("instruments", deedNumber, other), { code: "NOT_FOUND" });
      await erase("instruments", deedNumber, ids.open);
      await erase("births", "B1", ids.adopted);
      assert.equal((await vault.custody(ids.adopted)).events.at(-1)?.action, "erased");
      assert.equal((await vault.object(twin.id)).state, "whole");
      assert.equal((await ask("GET", `/v1/registers/instruments/records/${deedNumber}/pages/1`)).status, 410);
      assert.equal((await ask("GET", `/v1/packages/${made.id}`)).status, 410);
    },
  );

  await t.test("erasing an exhibit by its hash leaves a hidden paper with the same bytes", async () => {
    await ask("POST", "/v1/record-classes", { body: { name: "scratch", retention: 0 } });
    const bytes = await (await ask("GET", `/v1/objects/${ids.sealed}/content`)).bytes();
    const copy = await server.store(bytes, { recordClass: "scratch" });
    assert.equal((await createVaultClient(custodian).erase(copy.hash, "order 2", "ordered")).id, copy.id);
    assert.equal((await vault.object(ids.sealed)).state, "whole");
  });

  assert.deepEqual(await findingsOf({ data }), []);
});
