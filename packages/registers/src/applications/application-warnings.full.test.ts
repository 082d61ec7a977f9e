// The warnings that a registrar gets before a birth is registered.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { ApplicationState, RegisterValue } from "@attestry/core/client";
import { createChangeDraft } from "@attestry/core/internal/draft";
import { type Change, encodeStep, fieldDigest } from "@attestry/core/register";
import { clockFrom } from "../../../server/test-kit/clock.ts";
import { countyAt } from "../../test-kit/county.ts";
import { clientOf, createPerson, hashOf, startRegister } from "../../test-kit/register.ts";

const unnamed = "It looks like another record. A registrar can see which.";

test("a child who may be registered already is pointed out, until somebody has decided", async (t) => {
  const { server, registrar, administrator, anybody } = await startRegister(t, {
    clock: clockFrom("2026-06-01T09:00:00Z"),
  });
  const [parent, clerk, officer] = [createPerson(), createPerson(), createPerson()];
  await administrator.proposeOfficials("births", { clerk: [clerk.party], officer: [officer.party] });
  const known = { name: "Ana Moreau", mother: "Eva Moreau", "date-of-birth": "2026-03-01" };
  const other = { name: "Ana Moreau", mother: "Mia Diaz", "date-of-birth": "2020-07-09" };
  const records = [known, other].map((fields, at) => ({ number: `B${at + 1}`, holders: [], fields }));
  assert.equal((await registrar.importRecords("births", { records })).imported, 2);

  let last: ApplicationState | undefined;
  const declare = async (record: string, fields: Record<string, string>): Promise<string[] | undefined> => {
    const values: RegisterValue[] = [];
    const set = Object.entries(fields).map(([field, value], at): Change => {
      const salt = new Uint8Array(16).fill(at + 1);
      values.push({ salt: Buffer.from(salt).toString("base64url"), field, value });
      return { verb: "set", field, digest: fieldDigest(salt, field, value) };
    });
    const { hash: rules } = await anybody.rules("births");
    const about = { register: "births", rules, record, version: 0, name: "declare", instruments: [] };
    const change: Change[] = [{ verb: "open", holders: [] }, ...set];
    const draft = encodeStep({ ...about, change, applicant: parent.party, at: { number: 0, time: 0 } });
    const lodged = await anybody.apply("births", draft, values);
    const seenByClerk = async () => (await clientOf(server, clerk).application("births", lodged.application)).warnings;
    assert.equal(await seenByClerk(), undefined, "an application that is not in the log confirms no guess");
    await anybody.approve("births", lodged.application, await parent.sign(hashOf(lodged)));
    const { warnings = [] } = await registrar.application("births", lodged.application);
    assert.equal((await clientOf(server, parent).application("births", lodged.application)).warnings, undefined);
    assert.deepEqual(
      await seenByClerk(),
      warnings.length === 0 ? undefined : [{ code: "DUPLICATE", message: unnamed }],
      "the clerk is warned, but may not see which record it is",
    );
    last = lodged;
    return warnings.flatMap(({ code, records: alike = [] }) => (code === "DUPLICATE" ? alike : []));
  };
  assert.deepEqual(await declare("B3", { name: "ana moreau", mother: "Éva Moreau", "date-of-birth": "2026-03-02" }), [
    "B1",
  ]);
  await anybody.approve("births", last?.application ?? 0, await clerk.sign(hashOf(last as ApplicationState)));
  const { application } = await countyAt(server).apply({ about: ["births", "B3", "register"] }, clerk);
  const { warnings = [] } = await clientOf(server, officer).application("births", application);
  assert.deepEqual(
    warnings.filter(({ code }) => code === "DUPLICATE"),
    [{ code: "DUPLICATE", message: unnamed }],
  );
  assert.deepEqual(
    await declare("B4", { name: "Ana Moreau", mother: "Ida Okafor", "date-of-birth": "2026-03-03" }),
    [],
  );
});

test("a sale that somebody applies for twice is pointed out on the second application", async (t) => {
  const { registrar, apply, ownTitle } = await startRegister(t);
  const [owner, buyer, other] = [createPerson(), createPerson(), createPerson()];
  await ownTitle("1", owner);
  const sellTo = (to: typeof buyer) => {
    const change: Change[] = [{ verb: "move", from: { party: owner.party }, to: { party: to.party }, share: [1, 1] }];
    return apply({ record: "1", name: "transfer", change }, owner);
  };
  const warningsOf = async ({ application }: { readonly application: number }) =>
    (await registrar.application("land", application)).warnings?.map(({ code, message }) => `${code} ${message}`);
  const [first, different, second] = [await sellTo(buyer), await sellTo(other), await sellTo(buyer)];
  assert.deepEqual(await warningsOf(first), []);
  assert.deepEqual(await warningsOf(different), []);
  assert.deepEqual(await warningsOf(second), [`REPEATED Application ${first.application} requests the same change.`]);
});

test("an inheritance that leaves a share with the person who has died is pointed out", async (t) => {
  const { registrar, apply, ownTitle } = await startRegister(t);
  const [owner, first, second] = [createPerson(), createPerson(), createPerson()];
  await ownTitle("1", owner);
  const warningsOf = async (part: number): Promise<string[] | undefined> => {
    const change = [first, second].map(
      ({ party }): Change => ({ verb: "move", from: { party: owner.party }, to: { party }, share: [1, part] }),
    );
    const { application } = await apply({ record: "1", name: "inherit", change }, first);
    return (await registrar.application("land", application)).warnings?.map(({ message }) => message);
  };
  assert.deepEqual(await warningsOf(3), ["1/3 stays with the holder who has died. Check that no heir is missing."]);
  assert.deepEqual(await warningsOf(2), []);
});

test("a replacement that names no other birth of the register is pointed out", async (t) => {
  const { server, registrar, administrator } = await startRegister(t);
  const judge = createPerson();
  await administrator.proposeOfficials("births", { court: [judge.party] });
  const records = ["B1", "B2"].map((number) => ({ number, holders: [], fields: { name: `Child ${number}` } }));
  await registrar.importRecords("births", { records });
  const isWarned = async (...successors: string[]): Promise<boolean | undefined> => {
    const { addLink, values } = createChangeDraft();
    const change: Change[] = [...successors.map((number) => addLink("successor", number, true)), { verb: "close" }];
    const request = { about: ["births", "B1", "replace"], change, names: values } as const;
    const { application } = await countyAt(server).apply(request, judge);
    return (await registrar.application("births", application)).warnings?.some(({ code }) => code === "SUCCESSOR");
  };
  assert.equal(await isWarned("B2"), false);
  for (const successors of [["B22"], ["B1"], []]) assert.equal(await isWarned(...successors), true, String(successors));
});
