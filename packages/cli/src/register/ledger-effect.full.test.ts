// A notary serves the sale of a tenth with the ledger's effect of a sale of everything.
import assert from "node:assert/strict";
import { generateKeyPairSync } from "node:crypto";
import { once } from "node:events";
import { writeFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { test } from "node:test";
import { AttestryError, encodeBase64Url } from "@attestry/core";
import { findLedgerEffect, stepOf } from "@attestry/core/internal/signing";
import { encodeStep, partyOf, signApproval } from "@attestry/core/register";
import { eventually } from "../../../ledger/test-kit/chain.ts";
import { createMemoryRegisterLedger } from "../../../ledger/test-kit/memory-register-ledger.ts";
import type { LedgerConfig } from "../../../notary/src/notary/anchoring/ledger-config.ts";
import { createPerson, fillOffices, type Person } from "../../../registers/test-kit/register.ts";
import { awaitLedger } from "../../../registers/test-kit/register-sale.ts";
import { signerOf, startTestServer } from "../../../server/test-kit/notary.ts";
import { run, temporaryHome } from "../../test-kit/program.ts";
import { withYes } from "../../test-kit/with-yes.ts";
import { approveStep, readApplication } from "../library/index.ts";
import { fetchRules } from "./describe-application.ts";

test("a signer reads a step's effect on the ledger, and signs no other", async (t) => {
  const ledger = createMemoryRegisterLedger();
  const config: LedgerConfig = {
    name: "memory",
    kind: "ledger",
    everyMs: 3_600_000,
    everyEntries: 1_000_000,
    registers: Promise.resolve({ openRegister: async () => ledger }),
    open: () => Promise.reject(new AttestryError("UNAVAILABLE_LEDGER")),
  };
  const server = await startTestServer(t, {
    anchoring: [config],
    ledgerRegisters: ["land"],
    publicUrl: "https://titles.example.gov",
  });
  await awaitLedger(server.url);
  const { anybody, apply, ownTitle } = await fillOffices(server);
  await eventually(
    () => anybody.proposals("land"),
    ({ length }) => length === 0,
  );
  const home = temporaryHome(t);
  const { privateKey } = generateKeyPairSync("ec", { namedCurve: "P-256" });
  writeFileSync(join(home, "owner.pem"), privateKey.export({ type: "pkcs8", format: "pem" }), { mode: 0o600 });
  const key = signerOf(privateKey);
  const owner: Person = { party: partyOf(key.publicKey), sign: (hash) => signApproval(hash, key) };
  const buyer = createPerson();
  await ownTitle("1", owner, "A. Moreau");
  const sell = (share: [number, number]) =>
    apply(
      {
        record: "1",
        name: "transfer",
        change: [{ verb: "move", from: { party: owner.party }, to: { party: buyer.party }, share }],
      },
      buyer,
    );
  const tenth = await sell([1, 10]);
  const whole = stepOf(await sell([1, 1])).step;
  // The effect has deadlines, which follow from the time of arrival.
  const mixed = { ...stepOf(tenth).step, at: { ...whole.at, number: tenth.application }, ledger: whole.ledger };
  const step = encodeBase64Url(encodeStep(mixed));

  let changedMembers: object = { step };
  let signatures = 0;
  const proxy = createServer(async (request, response) => {
    if (request.method === "POST") signatures++;
    const pass = request.headers["x-attestry-pass"];
    const answer = await fetch(server.url + request.url, { headers: pass ? { "x-attestry-pass": String(pass) } : {} });
    const body = Buffer.from(await answer.arrayBuffer());
    response.statusCode = answer.status;
    response.end(body.includes(tenth.step) ? JSON.stringify({ ...JSON.parse(String(body)), ...changedMembers }) : body);
  });
  await once(proxy.listen(0, "127.0.0.1"), "listening");
  t.after(() => proxy.close().closeAllConnections());
  const proxied = { server: `http://127.0.0.1:${(proxy.address() as AddressInfo).port}`, data: temporaryHome(t), key };
  const register = (url: string, line: string) =>
    run(withYes(["register", ...line.split(" "), "--key", "owner.pem", "--server", url, "--data", proxied.data]), {
      home,
    });

  await t.test("another effect gets no signature, whatever the notary claims", async () => {
    const refused = await register(proxied.server, `approve land ${tenth.application}`);
    assert.match(refused.stderr, /otherwise than it says/);
    const cases: [members: object, code: string][] = [
      [{ step, ledgerEffect: "confirmed" }, "VERIFY_DIGEST"],
      [{ step: encodeBase64Url(encodeStep({ ...mixed, version: 99 })) }, "VERIFY_DIGEST"],
      [{ step, state: "registered" }, "CONFLICT_EXISTS"],
    ];
    for (const [members, code] of cases) {
      changedMembers = members;
      const read = await readApplication("land", tenth.application, proxied);
      assert.notEqual(read.ledgerEffect, "confirmed");
      await assert.rejects(approveStep({ ...read, ledgerEffect: "confirmed" }, proxied), { code });
    }
    assert.match((await register(proxied.server, `approve land ${tenth.application}`)).stderr, /already decided/);
    assert.equal(signatures, 0);
  });

  await t.test("a false record shows in the result, and only the rules excuse a hidden one", async () => {
    const rules = await fetchRules(anybody, "land");
    const holders = [
      { party: owner.party, share: "1/10" },
      { party: buyer.party, share: "9/10" },
    ];
    const lying = { record: async () => ({ ...(await anybody.record("land", "1")), holders }) };
    const disguised = await findLedgerEffect(lying, { ...tenth, step }, rules);
    assert.ok(disguised?.lines.includes(`  1/1 held by ${buyer.party}`), JSON.stringify(disguised));
    const hiding = { record: () => Promise.reject(new AttestryError("NOT_FOUND")) };
    assert.equal((await findLedgerEffect(hiding, tenth, rules))?.status, "mismatch");
    const closed = { ...rules, visibility: { ...rules.visibility, public: [] } };
    assert.equal((await findLedgerEffect(hiding, tenth, closed))?.status, "unconfirmed");
    assert.equal((await findLedgerEffect(anybody, { ...tenth, step }, closed))?.status, "mismatch");
  });

  await t.test("an honest step shows its result, and is signed", async () => {
    const direct = { ...proxied, server: server.url };
    const read = await readApplication("land", tenth.application, direct);
    assert.ok(read.details?.includes(`  9/10 held by ${owner.party}`));
    assert.equal((await approveStep(read, direct)).ledgerEffect, "confirmed");
    writeFileSync(join(home, "deed"), "a deed");
    const charge = `apply land 1 charge --add mortgage --for ${buyer.party} --amount 500 --instrument deed`;
    const { stdout, stderr } = await register(server.url, `${charge} --dry-run`);
    assert.match(stdout, /new entry: mortgage of 500 for \w+ at rank 1/, stdout + stderr);
    const signed = await register(server.url, `${charge} ${/--expect \w+/.exec(stdout)?.[0]}`);
    assert.match(signed.stdout, /entry \d+\.0: mortgage of 500/, signed.stderr);
  });
});
