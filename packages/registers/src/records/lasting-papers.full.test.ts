// A certificate and a credential are current while what they say is.
import assert from "node:assert/strict";
import { test } from "node:test";
import { encodeHex, encodeUtf8, sha256 } from "@attestry/core";
import { createRegisterDataClient } from "@attestry/core/client";
import { judgeContent, reachNotary } from "@attestry/core/client/judge";
import { contentOf } from "@attestry/core/internal/judge";
import type { Change } from "@attestry/core/register";
import { startTestServer } from "../../../server/test-kit/notary.ts";
import { createPeople } from "../../test-kit/county.ts";
import { appointVitalOfficials, daysAgo, vitalOfficeAt } from "../../test-kit/vital.ts";

test("a birth's papers outlast the steps that change nothing in them", async (t) => {
  const [server, people] = [await startTestServer(t), createPeople()];
  const { clerk, officer, mother, neighbour: father } = people;
  const office = vitalOfficeAt(server, people);
  await appointVitalOfficials(office, people);
  await office.registerBirth("B1", {
    name: "Ana Diaz",
    "date-of-birth": daysAgo(9),
    sex: "female",
    mother: "Ines Diaz",
  });
  const data = createRegisterDataClient({ url: server.url, token: server.token });
  const issueCredential = async () => encodeUtf8((await data.credential("births", "B1")).credential);
  const certificate = await office.certify("B1");
  const [credential, { pdf: extract }] = [await issueCredential(), await office.admin.extract("births", "B1")];
  async function verdictOf(file: Uint8Array): Promise<string> {
    const context = {
      trust: await server.notary.ownTrust(),
      pins: { list: () => [], add() {} },
      reach: () => reachNotary({ url: server.url }),
    };
    return (await judgeContent({ digest: sha256(file), content: contentOf(file) }, context)).verdict;
  }
  async function assertPapers(verdict: string, status: string): Promise<void> {
    assert.equal(await verdictOf(certificate), verdict, "the certificate");
    assert.equal(await verdictOf(credential), verdict, "the credential");
    assert.equal((await office.anybody.extractStatus(encodeHex(sha256(certificate)))).standing, status);
  }
  const about = (step: string) => ["births", "B1", step] as const;
  async function askCorrection(): Promise<Change[]> {
    await office.take(
      { about: about("ask-correction"), change: [{ verb: "add", kind: "correction", party: mother.party }] },
      mother,
    );
    const { entries } = await office.admin.record("births", "B1");
    return [{ verb: "end", entry: entries.find(({ kind }) => kind === "correction")?.id ?? assert.fail() }];
  }

  await office.take(
    { about: about("entitle"), change: [{ verb: "add", kind: "entitled", party: father.party }] },
    clerk,
  );
  await office.certify("B1");
  await assertPapers("verified", "current");
  assert.equal(await verdictOf(extract), "superseded", "an extract prints who is entitled");

  const refusal = await askCorrection();
  const withRequest = await issueCredential();
  await office.take({ about: about("refuse-correction"), change: refusal }, clerk, officer);
  await assertPapers("verified", "current");
  assert.equal(await verdictOf(withRequest), "superseded", "this credential has the request as a claim");

  await office.take(
    { about: about("correct"), change: await askCorrection(), set: { name: "Anna Diaz" } },
    clerk,
    officer,
  );
  await assertPapers("superseded", "outdated");
});
