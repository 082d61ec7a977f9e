// People without an account get their own records, and nothing of other people's records.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { test } from "node:test";
import { sha256 } from "@attestry/core";
import { createRegisterClient, judgePaper, judgePdf, reachNotary } from "@attestry/core/client";
import { type Change, nameFieldOf, parseRules } from "@attestry/core/register";
import { noScanner, scan } from "../../../notary/test-kit/scan.ts";
import { findingsOf } from "../../../server/test-kit/backup.ts";
import { startTestServer, trustIn } from "../../../server/test-kit/notary.ts";
import { countyAt, createPeople, populate } from "../../test-kit/county.ts";
import { clientOf, tokenWith } from "../../test-kit/register.ts";

const textOf = (input: Uint8Array): string =>
  spawnSync("pdftotext", ["-", "-"], { input, encoding: "utf8" }).stdout.replaceAll(/\s+/g, " ");
const forbidden = { code: "POLICY_FORBIDDEN" };

test("an owner and a parent get their own records and documents", { skip: noScanner }, async (t) => {
  const server = await startTestServer(t, { agency: { name: "Kent County Recorder" } });
  const [county, people] = [countyAt(server), createPeople()];
  const { owner, mother, neighbour, stranger, clerk, officer, senior } = people;
  await county.admin.proposeOfficials("births", { clerk: [clerk.party] }, { [clerk.party]: "Olga Reyes" });
  await populate(county, people);
  const context = {
    pins: { list: () => [], add() {} },
    trust: trustIn(server.notary),
    reach: () => reachNotary({ url: server.url }),
  };
  const judge = async (pdf: Uint8Array): Promise<string> =>
    (await judgePdf({ digest: sha256(pdf) }, context, async (use) => use(pdf))).outcome;

  await t.test("an extract has the owner's name, and no value that the rules hide from the owner", async () => {
    const holders = [owner, neighbour].map(({ party }, at) => ({
      name: `Heir ${at}`,
      key: party,
      share: [1, 2] as const,
    }));
    await county.admin.importRecords("land", { records: [{ number: "2", holders, fields: { price: "77,000" } }] });
    const numbersOf = async (who: typeof owner, register: string): Promise<string[]> =>
      (await clientOf(server, who).ownRecords(register)).records.map(({ number }) => number);
    assert.deepEqual(await numbersOf(owner, "land"), ["1", "2"]);
    assert.deepEqual(await numbersOf(stranger, "land"), []);
    assert.deepEqual(await county.anybody.ownRecords("land"), { records: [] });

    const pdf = await clientOf(server, owner).ownExtract("land", "2");
    assert.match(textOf(pdf), /In force.*Heir 0/);
    assert.doesNotMatch(textOf(pdf) + Buffer.from(pdf).toString("latin1"), /Heir 1|77,000/);
    assert.equal(await judge(pdf), "verified");
    await assert.rejects(clientOf(server, neighbour).ownExtract("land", "1"), forbidden);
    await assert.rejects(county.anybody.ownExtract("land", "1"), forbidden);
    await assert.rejects(clientOf(server, mother).ownExtract("births", "B1"), forbidden);

    const notice: Change[] = [{ verb: "add", kind: "notice", party: neighbour.party }];
    await county.apply({ about: ["land", "1", "notify"], change: notice }, neighbour);
    await assert.rejects(clientOf(server, neighbour).ownExtract("land", "1"), /names you in 1 is not registered yet/);

    const price = (await county.anybody.record("land", "2")).fields.find(({ name }) => name === "price");
    const change: Change[] = [
      { verb: "add", kind: "notice", party: stranger.party },
      { verb: "set", field: nameFieldOf(stranger.party), digest: price?.digest ?? "" },
    ];
    assert.equal(
      (await county.apply({ about: ["land", "2", "notify"], change }, stranger, officer)).state,
      "registered",
    );
    assert.doesNotMatch(textOf(await clientOf(server, stranger).ownExtract("land", "2")), /77,000/);
  });

  await t.test(
    "a birth certificate names the office and officer, shows no earlier correction, and is outdated by a new one",
    async () => {
      const own = clientOf(server, mother);
      await assert.rejects(own.certificate("births", "B1"), forbidden, "the office has not approved one");
      const set = { sex: "female", "date-of-birth": "2020-03-04", mother: "Inés Díaz" };
      await county.apply({ about: ["births", "B1", "correct-identity"], set }, mother, senior);
      const namesFor = async (who: typeof mother) =>
        (await clientOf(server, who).ownRecords("births")).records[0]?.about;
      assert.equal(await namesFor(mother), undefined, "the rules show a parent no value before the office approves");
      const certified = await county.apply({ about: ["births", "B1", "certify"] }, senior, mother, clerk);
      assert.equal(certified.state, "registered");
      await assert.rejects(clientOf(server, neighbour).certificate("births", "B1"), { code: "NOT_FOUND" });
      await assert.rejects(clientOf(server, senior).certificate("births", "B1"), forbidden, "he only applied for it");

      assert.deepEqual(await namesFor(mother), ["Child 1"]);
      assert.equal(await namesFor(neighbour), undefined);

      const pdf = await own.certificate("births", "B1");
      const facts = /Birth Certificate Record B1 .* Child 1 Date of birth March 4, 2020 Sex Female Mother Inés Díaz/;
      assert.match(textOf(pdf), facts);
      assert.match(textOf(pdf), /Kent County Recorder certifies .* by Olga Reyes, Clerk, on /);
      assert.doesNotMatch(textOf(pdf) + Buffer.from(pdf).toString("latin1"), /correct-identity/);
      assert.equal(await judge(pdf), "verified");
      const about = { url: server.url, register: "births", record: "B1", version: 3 };
      const paper = await judgePaper({ ...about, fragment: scan(pdf).split("#")[1] ?? "" }, context);
      assert.deepEqual(paper.outcome === "issued" && paper.facts.fields.rows[0], ["name", "Child 1"]);
      const registrar = createRegisterClient({ url: server.url, token: await tokenWith(server, "registrar") });
      assert.match(
        textOf(await registrar.certificate("births", "B1", "es")),
        /Certificado de nacimiento.*4 de marzo de 2020/,
      );

      await county.apply({ about: ["births", "B1", "correct"], set: { name: "Eva Díaz" } }, mother, officer);
      assert.equal(await judge(pdf), "superseded");
      await assert.rejects(own.certificate("births", "B1"), forbidden);
      assert.equal(await namesFor(mother), undefined);
    },
  );

  await t.test("an official's name changes only with the approval of those in office", async () => {
    const { inForce, proposal } = await county.admin.proposeOfficials(
      "births",
      { clerk: [clerk.party] },
      { [clerk.party]: "Mallory" },
    );
    assert.equal(parseRules(inForce.text).names[clerk.party], "Olga Reyes");
    assert.deepEqual(proposal?.changes, [`${clerk.party} is called Mallory`]);
  });

  await server.close();
  assert.deepEqual(await findingsOf({ data: server.data }), []);
});
