// What the staff's offices propose to the registers, and how they are listed. The registers are stand-ins.
import assert from "node:assert/strict";
import { test } from "node:test";
import { AttestryError } from "@attestry/core";
import type { OfficeChange } from "@attestry/core/internal/staff-client";
import { appoint, type RegisterParty, shippedRules } from "@attestry/core/register";
import type { AccessControl } from "../../../../notary/src/access/access-control.ts";
import type { Person } from "../../../../notary/src/access/people/person.ts";
import { localPrincipal } from "../../../../notary/src/access/roles.ts";
import type { Registers } from "../../../../registers/src/registers.ts";
import { createStaffOfficeService } from "./offices.ts";

type Officials = Readonly<Record<string, readonly RegisterParty[]>>;

const [ana, ben, eva] = ["a".repeat(64), "b".repeat(64), "e".repeat(64)];
/** Passkeys that have ended. */
const [lost, lostEarlier] = ["1".repeat(64), "2".repeat(64)];
const staffNames: Readonly<Record<RegisterParty, string>> = { [ana]: "Ana", [ben]: "Ben", [eva]: "Eva" };

const joins = (office: string, party: RegisterParty): OfficeChange => ({ office, party, how: "joins" });
const leaves = (office: string, party: RegisterParty): OfficeChange => ({ office, party, how: "leaves" });
const personWith = (party: RegisterParty | undefined, ...formerParties: RegisterParty[]): Person =>
  ({ party, formerParties }) as unknown as Person;

/** A change of the land register's rules needs an officer and a senior officer. */
function setUp(inForce: Readonly<Record<string, Officials>>, pending: readonly Officials[] = []) {
  const proposals: { register: string; officials: Officials; names: unknown }[] = [];
  const logged: unknown[][] = [];
  const textOf = (register: string, officials: Officials = {}): string =>
    appoint(shippedRules.get(register) ?? "", { ...inForce[register], ...officials });
  const registers = {
    list: async () => Object.keys(inForce).map((name) => ({ name })),
    getRules: (register: string) => ({ text: textOf(register) }),
    listProposals: async (register: string) => pending.map((officials) => ({ text: textOf(register, officials) })),
    listRecoveries: async (): Promise<object[]> => [],
    async proposeOfficials(register: string, officials: Officials, announce: () => Promise<void>, names: unknown) {
      await announce();
      proposals.push({ register, officials, names });
    },
  };
  const access = {
    people: {
      listFormerPasskeys: async () => [lost, lostEarlier],
      findByParty: async (party: RegisterParty) => (party in staffNames ? { name: staffNames[party] } : undefined),
    },
    actions: { record: async (...action: unknown[]) => void logged.push(action) },
  };
  return {
    offices: createStaffOfficeService(access as unknown as AccessControl, registers as unknown as Registers),
    registers,
    proposals,
    logged,
  };
}

test("an appointment is refused, and neither proposed nor logged, if", async (t) => {
  const land = { officer: [ana, ben], senior: [ana] };
  const cases: Record<string, [before: Officials, changes: OfficeChange[], code: string]> = {
    "one person would fill both approving offices": [
      {},
      [joins("officer", ana), joins("senior", ana)],
      "POLICY_LOCK_OUT",
    ],
    "the only officer would also be the only senior": [{ officer: [ana] }, [joins("senior", ana)], "POLICY_LOCK_OUT"],
    "a removal would leave one person in both": [land, [leaves("officer", ben)], "POLICY_LOCK_OUT"],
    "the key is not of the staff": [land, [joins("surveyor", lost)], "MALFORMED_REQUEST"],
    "a later key is not of the staff": [land, [joins("surveyor", eva), joins("surveyor", lost)], "MALFORMED_REQUEST"],
  };
  for (const [name, [before, changes, code]] of Object.entries(cases))
    await t.test(name, async () => {
      const { offices, proposals, logged } = setUp({ land: before });
      await assert.rejects(offices.propose(localPrincipal, "land", changes), { code });
      assert.deepEqual([proposals, logged], [[], []]);
    });
});

test("an appointment", async (t) => {
  const land = { officer: [ana, lost], senior: [eva] };
  const cases: Record<string, [changes: OfficeChange[], after: Officials, named: RegisterParty[]]> = {
    "keeps the other holders": [[joins("officer", ben)], { officer: [ana, lost, ben] }, [ben]],
    "lists nobody twice": [[joins("officer", ana)], { officer: [ana, lost] }, [ana]],
    "removes an ended passkey, and no other": [[leaves("officer", lost)], { officer: [ana] }, []],
    "does not publish the name of somebody who leaves": [[leaves("officer", ana)], { officer: [lost] }, []],
    "applies each of its changes": [
      [leaves("officer", lost), joins("officer", ben), joins("senior", ana)],
      { officer: [ana, ben], senior: [eva, ana] },
      [ben, ana],
    ],
  };
  for (const [name, [changes, officials, named]] of Object.entries(cases))
    await t.test(name, async () => {
      const { offices, proposals } = setUp({ land });
      await offices.propose(localPrincipal, "land", changes);
      const names = Object.fromEntries(named.map((party) => [party, staffNames[party]]));
      assert.deepEqual(proposals, [{ register: "land", officials, names }]);
    });
});

test("an appointment is logged with its author, and all holders of each office that changes", async () => {
  const { offices, logged } = setUp({ land: { officer: [ana] } });
  await offices.propose(localPrincipal, "land", [joins("officer", ben), joins("senior", eva)]);
  const facts = { register: "land", officials: `officer: ${ana} ${ben}; senior: ${eva}` };
  assert.deepEqual(logged, [[localPrincipal, "officials-appointed", facts]]);
});

test("a notary without registers lists no offices, and refuses appointments", async () => {
  const offices = createStaffOfficeService({} as AccessControl, undefined);
  assert.deepEqual([await offices.listRegisterNames(), (await offices.loadOfficeLookup())(personWith(ana))], [[], []]);
  await assert.rejects(offices.propose(localPrincipal, "land", [joins("officer", ana)]), { code: "NOT_FOUND" });
});

test("a hand-over", async (t) => {
  const inForce = {
    land: { officer: [ana, lost], senior: [eva], surveyor: [lostEarlier] },
    births: { clerk: [lost] },
    "court-orders": { judge: [eva] },
  };
  const cases: Record<string, [person: Person, proposed: Record<string, Officials>]> = {
    "removes every passkey of somebody who has left, in every register": [
      personWith(undefined, lostEarlier, lost),
      { land: { officer: [ana], surveyor: [] }, births: { clerk: [] } },
    ],
    "gives the offices of the former passkeys to the new one": [
      personWith(ben, lostEarlier, lost),
      { land: { officer: [ana, ben], surveyor: [ben] }, births: { clerk: [ben] } },
    ],
    "proposes nothing for a first passkey": [personWith(ana), {}],
  };
  for (const [name, [person, proposed]] of Object.entries(cases))
    await t.test(name, async () => {
      const { offices, proposals } = setUp(inForce);
      assert.deepEqual(await offices.proposeHandover(localPrincipal, person), []);
      assert.deepEqual(
        proposals.map(({ register, officials }) => [register, officials]),
        Object.entries(proposed),
      );
    });
});

test("a hand-over that one register refuses is reported, and goes on in the next", async () => {
  const { offices, proposals } = setUp({ land: { officer: [ana, lost], senior: [ana] }, births: { clerk: [lost] } });
  const refusals = await offices.proposeHandover(localPrincipal, personWith(undefined, lost));
  assert.deepEqual(
    [refusals.map((error) => (error as { code: string }).code), proposals.map(({ register }) => register)],
    [["POLICY_LOCK_OUT"], ["births"]],
  );
});

test("the list of a person's offices shows", async (t) => {
  const land = { officer: [ana, lost], senior: [eva] };
  const cases: Record<string, [person: Person, pending: Officials[], listed: string[]]> = {
    "none of other people's": [personWith(ben), [], []],
    "an office once, though proposals repeat it": [personWith(ana), [{ surveyor: [ben] }], ["officer held, needed"]],
    "that no change can be approved without them": [personWith(eva), [], ["senior held, needed"]],
    "an appointment that awaits approval": [personWith(ben), [{}, { senior: [eva, ben] }], ["senior joining"]],
    "a removal that only one of the proposals has": [
      personWith(ana),
      [{}, { officer: [lost] }],
      ["officer leaving, needed"],
    ],
    "the office of an ended passkey": [personWith(undefined, lost), [], ["officer stale"]],
    "the office of a replaced passkey": [personWith(ben, lostEarlier, lost), [], ["officer stale"]],
    "both passkeys during a hand-over": [
      personWith(ben, lost),
      [{ officer: [ana, ben] }],
      ["officer leaving", "officer joining"],
    ],
    "each office of one passkey": [
      personWith(ana),
      [{ surveyor: [ana] }],
      ["officer held, needed", "surveyor joining, needed"],
    ],
  };
  for (const [name, [person, pending, listed]] of Object.entries(cases))
    await t.test(name, async () => {
      const officesOf = await setUp({ land }, pending).offices.loadOfficeLookup();
      assert.deepEqual(
        officesOf(person).map(({ office, state, isNeeded }) => `${office} ${state}${isNeeded ? ", needed" : ""}`),
        listed,
      );
    });
});

test("the list of a person's offices covers every register", async () => {
  const officesOf = await setUp({ land: { surveyor: [ana] }, births: { clerk: [ana] } }).offices.loadOfficeLookup();
  assert.deepEqual(officesOf(personWith(ana)), [
    { register: "land", office: "surveyor", party: ana, state: "held", isNeeded: false },
    { register: "births", office: "clerk", party: ana, state: "held", isNeeded: false },
  ]);
});

test("somebody who is only proposed is not needed, even where nobody can approve", async () => {
  const officesOf = await setUp({ land: { officer: [ana], senior: [ana] } }, [
    { senior: [ben] },
  ]).offices.loadOfficeLookup();
  assert.partialDeepStrictEqual(officesOf(personWith(ben)), [{ state: "joining", isNeeded: false }]);
});

test("the wait for the last working passkey depends on the register's own recovery key, and on its ledger", async () => {
  const officials = { officer: [lost], senior: [eva] };
  const { offices, registers } = setUp({ land: officials });
  const readRecovery = async () => (await offices.loadOfficeLookup())(personWith(eva))[0]?.recovery;
  registers.listRecoveries = async () => [{ register: "land" }, { register: "births", key: {} }];
  assert.equal(await readRecovery(), "announcement");
  registers.listRecoveries = async () => [{ register: "land", key: {} }];
  assert.equal(await readRecovery(), "key");
  registers.listRecoveries = () => Promise.reject(new AttestryError("UNAVAILABLE_MISMATCH", "An action is missing."));
  assert.equal(await readRecovery(), undefined);
  await assert.rejects(offices.checkHasSuccessors(personWith(eva)), /may take 30 days/);
  const ledger = { chainId: 1, contract: "1".repeat(40) };
  registers.getRules = () => ({ text: appoint(shippedRules.get("land") ?? "", officials, undefined, ledger) });
  assert.equal(await readRecovery(), "impossible");
});
