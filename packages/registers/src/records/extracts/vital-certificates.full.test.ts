// What a birth's papers say after an adoption, a late registration, a death and the removal of a parent.
import assert from "node:assert/strict";
import { test } from "node:test";
import { encodeHex, openSealedPdf, parseProofFile, sha256 } from "@attestry/core";
import { createRegisterDataClient } from "@attestry/core/client";
import { removedValue } from "@attestry/core/internal/register";
import { parsePaper } from "../../../../core/src/register/paper-facts.ts";
import { noScanner, scan } from "../../../../notary/test-kit/scan.ts";
import { startTestServer } from "../../../../server/test-kit/notary.ts";
import { noPdfText, textOf } from "../../../test-kit/counter.ts";
import { createPeople } from "../../../test-kit/county.ts";
import { appointVitalOfficials, vitalOfficeAt } from "../../../test-kit/vital.ts";

const people = createPeople();
const { clerk, officer, senior, mother } = people;
const skip = noPdfText || noScanner;
const birth = { "date-of-birth": "2023-03-01", "place-of-birth": "Kent", sex: "female" };
const family = { name: "Ana Diaz", mother: "Ines Diaz" };

test("two worlds: the papers of an adopted child are those of a child whose record was corrected", {
  skip,
}, async (t) => {
  async function issuePapers(isAdopted: boolean) {
    let time = Date.parse("2023-03-06T12:00:00Z");
    const server = await startTestServer(t, { publicUrl: "https://vital.example.gov", clock: () => time });
    const office = vitalOfficeAt(server, people);
    const { anybody } = office;
    await appointVitalOfficials(office, people);
    await office.registerBirth("B-2023-1", {
      ...(isAdopted ? { name: "Zelda Quist", father: "Xeno Quist" } : { ...family, name: "Anna Diaz" }),
      ...birth,
    });
    const oldPaper = await office.certify("B-2023-1");
    time = Date.parse("2026-06-01T12:00:00Z");
    await (isAdopted
      ? office.adopt("B-2023-1", family)
      : office.take({ about: ["births", "B-2023-1", "correct"], set: { name: family.name } }, clerk, officer));
    const paper = await office.certify("B-2023-1");
    const [link, fragment = ""] = scan(paper).split("#");
    const { statement, evidence } = parseProofFile(openSealedPdf(paper)?.proof ?? assert.fail());
    const { credential } = await createRegisterDataClient({ url: server.url, token: server.token }).credential(
      "births",
      "B-2023-1",
    );
    const claims = credential
      .split("~")
      .slice(1, -1)
      .map((part) => JSON.parse(Buffer.from(part, "base64url").toString()).slice(1));
    const { entryIndex, ...oldStatus } = await anybody.extractStatus(encodeHex(sha256(oldPaper)));
    return {
      // The code comes from a random salt, and its width can move the other lines by a column.
      text: textOf(paper)
        .replace(/&code=[0-9a-f]{12}/, "")
        .replace(/ +/g, " "),
      link,
      facts: parsePaper(fragment).facts,
      proof: { subject: statement.subject, extract: statement.extract, hasHistory: evidence?.history !== undefined },
      claims: claims.filter(([name]) => !name.startsWith("entitled")),
      oldStatus,
      standing: await anybody.standing("births", "B-2023-1", entryIndex),
    };
  }
  const adopted = await issuePapers(true);
  assert.deepEqual(adopted, await issuePapers(false));
  assert.match(adopted.text, /Registered on March 6, 2023/);
  assert.equal(adopted.oldStatus.standing, "outdated");
});

test("certificates say DELAYED and DECEASED, and leave a removed parent out", { skip }, async (t) => {
  const office = vitalOfficeAt(await startTestServer(t), people);
  const standingOf = async (paper: Uint8Array): Promise<string> =>
    (await office.anybody.extractStatus(encodeHex(sha256(paper)))).standing;
  await appointVitalOfficials(office, people);
  await office.registerBirth("B1", { ...birth, ...family, father: "Ben Okafor" }, "register-late");
  const first = await office.certify("B1");
  assert.match(textOf(first), /DELAYED REGISTRATION.*Father\s+Ben Okafor/s);
  assert.doesNotMatch(textOf(first), /DECEASED/);

  await office.take({ about: ["births", "B1", "correct-identity"], set: { father: removedValue } }, mother, senior);
  const second = await office.certify("B1");
  assert.doesNotMatch(textOf(second), /Father|Okafor|—/);
  assert.equal(await standingOf(second), "current");
  const withoutDate = { about: ["births", "B1", "correct-identity"], set: { "date-of-birth": removedValue } } as const;
  await assert.rejects(office.apply(withoutDate, mother), { message: /cannot be removed/ });

  await office.take(
    { about: ["births", "B1", "mark-deceased"], change: [{ verb: "add", kind: "deceased" }] },
    clerk,
    officer,
  );
  assert.equal(await standingOf(second), "outdated");
  const third = await office.certify("B1", "es");
  assert.match(textOf(third), /PERSONA FALLECIDA.*INSCRIPCIÓN TARDÍA/s);
  assert.deepEqual(parsePaper(scan(third).split("#")[1] ?? "").facts.entries.rows, [["deceased"], ["late"]]);
});
