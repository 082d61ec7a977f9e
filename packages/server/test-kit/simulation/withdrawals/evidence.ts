/** The simulation's evidence: exhibits in two cases, packages for a court, and disclosures to the defense. */
import { randomUUID } from "node:crypto";
import { encodeHex, encodeUtf8, sha256 } from "@attestry/core";
import { createAccessClient, createNotaryClient, createVaultClient } from "@attestry/core/client";
import { createDisclosureRecipientClient, createDisclosureSenderClient } from "@attestry/core/internal/disclosure";
import { writeApproval } from "@attestry/core/register";
import { phone } from "../../../../registers/test-kit/register.ts";
import { createIssuer } from "../../notary.ts";
import { on } from "../model.ts";
import { publicUrl } from "./agency.ts";
import { addCredential, createClient, isSuccess } from "./client.ts";
import { checkSecret, sweep } from "./law.ts";
import { createWord } from "./planted-words.ts";
import { hire } from "./staff.ts";
import { addToken } from "./tokens.ts";
import {
  type Caller,
  type Disclosure,
  type Exhibit,
  type Grant,
  hasRole,
  type Maker,
  nextName,
  note,
  report,
  type Secret,
  type Withdrawal,
  type World,
} from "./world.ts";

const issuer = createIssuer();
const purpose = "a simulation";

const isLink = (caller: Caller): caller is Disclosure => "isWithdrawn" in caller;

const worksOn = (caller: Caller, caseNumber: string): boolean =>
  hasRole(caller, `reader:${caseNumber}`, `custodian:${caseNumber}`);

/** A word that belongs to one case. Nobody who has only the other case may learn it. */
function addCaseSecret(world: World, caseNumber: string, secret: Omit<Secret, "kind" | "mayShow">): Secret {
  const mayShow = (caller: Caller): boolean =>
    hasRole(caller, "reader", "custodian", "auditor", "administrator") ||
    worksOn(caller, caseNumber) ||
    (isLink(caller) && caller.isValid() && caller.caseNumber === caseNumber);
  const added: Secret = { ...secret, kind: "case", mayShow };
  world.secrets.push(added);
  return added;
}

export async function openCases(world: World): Promise<void> {
  await createNotaryClient(world.local).addIssuer({ key: issuer.signer.publicKey });
  for (const [at, number] of world.cases.entries()) {
    await createVaultClient(world.local).setCase(number);
    addCaseSecret(world, number, {
      name: `the number of case ${at + 1}`,
      word: number,
      parameters: () => ({ case: [number], number: [number] }),
      mustShow: (caller) => hasRole(caller, "reader", "custodian") || worksOn(caller, number),
      read: async ({ get }) => (await get("/v1/cases")).words.has(number),
    });
  }
}

export async function storeExhibit(world: World, cases: readonly string[]): Promise<Exhibit> {
  const name = `exhibit ${world.exhibits.length + 1}`;
  note(world, `${name} is filed in ${cases.join(" and ") || "no case"}`);
  const word = createWord(world.dice);
  const content = encodeUtf8(`The witness is ${word}.`);
  const vault = createVaultClient(world.local);
  const id = await vault.beginUpload({ size: content.length });
  await vault.append(id, 0, content);
  await vault.commit(id, await issuer.statement({ digest: sha256(content), subject: name }), purpose);
  for (const number of cases) await vault.addCase(id, number);
  const mustShow = (caller: Caller): boolean =>
    !exhibit.isErased &&
    (hasRole(caller, "reader", "custodian") ||
      [...exhibit.cases].some((number) => worksOn(caller, number)) ||
      (isLink(caller) && caller.isValid() && caller.exhibit === exhibit));
  const exhibit: Exhibit = {
    kind: "exhibit",
    name,
    word,
    id,
    cases: new Set(cases),
    packages: [],
    isErased: false,
    parameters: () => ({
      ...Object.fromEntries(["exhibit", "exhibits"].map((parameter) => [parameter, [id]])),
      ref: [id, encodeHex(sha256(content))],
      id: [id, ...exhibit.packages],
      key: [randomUUID()],
    }),
    mayShow: mustShow,
    mustShow,
    async read({ get, caller }) {
      const path = isLink(caller) ? `/receive/${caller.id}/package.zip` : `/v1/objects/${id}/content?purpose=reading`;
      return (await get(path)).words.has(word);
    },
  };
  world.exhibits.push(exhibit);
  world.secrets.push(exhibit);
  return exhibit;
}

/** Hands a link over. Its recipient opens it with a new passkey. */
export async function disclose(world: World, sender: Maker, exhibit: Exhibit, caseNumber: string): Promise<Disclosure> {
  const name = nextName(world, "link");
  note(world, `${sender.client.caller.name} discloses ${exhibit.name} in ${caseNumber} by ${name}`);
  const word = createWord(world.dice);
  const about = { exhibits: [exhibit.id], purpose: `State v. ${word}`, recipient: `Counsel ${word}`, days: 30 };
  const { disclosure: made, link = "" } = await createDisclosureSenderClient(sender.client).disclose({
    key: randomUUID(),
    case: caseNumber,
    ...about,
  });
  const { id } = made;
  const fragment = new URL(link).hash.slice(1);
  const key = phone(publicUrl);
  const enter = (client = createClient(() => world, disclosure), isNew = false): Promise<void> =>
    createDisclosureRecipientClient(client, fragment).signInWithPasskey(
      async (hash) => [writeApproval(await key.sign(hash))],
      isNew,
    );
  const disclosure: Disclosure = addCredential(world, {
    ...({ kind: "link", name, id, exhibit, caseNumber, sender: sender.person, isWithdrawn: false } as const),
    knows: { id: [id], secret: [fragment.slice(id.length + 1)] },
    isValid: () => !disclosure.isWithdrawn,
    uses: {
      "be opened": () => enter(),
      "list its files": () => createDisclosureRecipientClient(disclosure.client, fragment).readContents(),
    },
  });
  world.disclosures.push(disclosure);
  addCaseSecret(world, caseNumber, {
    name: `the recipient and purpose of ${name}`,
    word,
    parameters: () => ({ id: [id], exhibit: [exhibit.id], case: world.cases }),
    mustShow: (caller) => hasRole(caller, "custodian"),
    read: async ({ get }) => (await get(`/v1/disclosures?exhibit=${exhibit.id}`)).words.has(word),
  });
  await enter(disclosure.client, true);
  await checkSecret(world, exhibit, disclosure.client);
  return disclosure;
}

/** @returns the path of the package, which its maker has downloaded */
async function exportPackage(world: World, { client }: Maker, exhibit: Exhibit): Promise<string> {
  note(world, `${client.caller.name} exports ${exhibit.name}`);
  const { id } = await createDisclosureSenderClient(client).export({
    key: randomUUID(),
    exhibits: [exhibit.id],
    purpose,
  });
  exhibit.packages.push(id);
  const path = `/v1/packages/${id}`;
  if (!(await client.get(path)).words.has(exhibit.word)) report(world, `${client.caller.name} is denied a package`);
  return path;
}

export const evidenceWithdrawals: Readonly<Record<string, Withdrawal>> = {
  "withdrawn link": {
    ends: ["link"],
    listTargets: ({ disclosures }) => disclosures.filter((disclosure) => disclosure.isValid()),
    async createTarget(world) {
      const [, number] = world.cases;
      return disclose(world, { client: world.local }, await storeExhibit(world, [number]), number);
    },
    async run(world, disclosure: Disclosure) {
      note(world, `${disclosure.name} is withdrawn`);
      await createDisclosureSenderClient(world.local).withdraw(disclosure.id);
      disclosure.isWithdrawn = true;
    },
  },
  "removal from a case": {
    ends: ["exhibit"],
    listTargets: ({ exhibits, cases }) => exhibits.filter((exhibit) => exhibit.cases.has(cases[0])),
    async createTarget(world) {
      const exhibit = await storeExhibit(world, world.cases);
      await exportPackage(world, await hire(world, [`custodian:${world.cases[0]}`]), exhibit);
      return exhibit;
    },
    async run(world, exhibit: Exhibit) {
      note(world, `${exhibit.name} is taken out of the first case`);
      await createVaultClient(world.local).removeCase(exhibit.id, world.cases[0]);
      exhibit.cases.delete(world.cases[0]);
    },
  },
  erasure: {
    ends: ["exhibit"],
    listTargets: ({ exhibits, disclosures }) =>
      exhibits.filter(
        (one) => !one.isErased && one.cases.size === 0 && !disclosures.some(({ exhibit }) => exhibit === one),
      ),
    createTarget: (world) => storeExhibit(world, []),
    async run(world, exhibit: Exhibit) {
      note(world, `${exhibit.name} is erased`);
      await createVaultClient(world.local).erase(exhibit.id, "order 1", purpose);
      exhibit.isErased = true;
    },
  },
};

export const evidenceGrants: Readonly<Record<string, Grant>> = {
  async "exhibit of two cases"(world) {
    const [own, other] = world.cases;
    const exhibit = await storeExhibit(world, world.cases);
    const foreign = await disclose(world, { client: world.local }, exhibit, other);
    const foreignSecret = world.secrets.at(-1) as Secret;
    const custodian = await hire(world, [`custodian:${own}`]);
    const link = await disclose(world, custodian, exhibit, own);
    note(world, `${custodian.name} and ${link.name} look for ${foreign.name}`);
    await sweep(world, link.client, [exhibit]);
    await sweep(world, custodian.client, [exhibit, foreignSecret]);
  },
  async "filing in a case"(world) {
    const exhibit =
      world.dice.pick(world.exhibits.filter(({ isErased }) => !isErased)) ?? (await storeExhibit(world, []));
    const number = world.dice.pick(world.cases) as string;
    note(world, `${exhibit.name} is filed in ${number}`);
    await createVaultClient(world.local).addCase(exhibit.id, number);
    exhibit.cases.add(number);
  },
  /** The token is refused, or it is never taken for the person. */
  async "token under a person's name"(world) {
    const session = await hire(world, ["custodian"]);
    const { name } = session.person;
    const exhibit = await storeExhibit(world, []);
    const path = await exportPackage(world, session, exhibit);
    const token = await addToken(world, { client: world.local }, ["custodian"], name).catch(on("CONFLICT_EXISTS"));
    if (token === undefined) return;
    if (isSuccess(await token.client.get(path))) report(world, "a token gets the package of a person of its name");
    await checkSecret(world, exhibit, token.client);
    const { events } = await createVaultClient(world.local).custody(exhibit.id);
    const reading = events.findLast(({ action, who }) => action === "read" && who.includes(name));
    if (!JSON.stringify(reading).includes("token")) report(world, "the custody record takes a token for a person");
    // It would end with its namesake, which the model does not follow.
    await createAccessClient(world.local).revokeToken(token.id);
    token.isRevoked = true;
  },
};
