/** Sells an imported title over HTTP, for tests of registers that are on a ledger. */
import { createECDH, createPrivateKey } from "node:crypto";
import { setTimeout } from "node:timers/promises";
import { decodeHex, encodeBase64Url, encodeUtf8, sha256 } from "@attestry/core";
import {
  type ApplicationState,
  createNotaryClient,
  createRegisterClient,
  type RegisterClient,
  type RegisterRecord,
} from "@attestry/core/client";
import {
  type Change,
  encodeStep,
  parseStep,
  partyOf,
  type RegisterParty,
  rulesSubject,
  type Step,
  signApproval,
} from "@attestry/core/register";
import type { ApprovedStep } from "@attestry/ledger";
import { signerOf } from "../../server/test-kit/notary.ts";
import { hashOf, type Person } from "./register.ts";

export interface Sale {
  readonly url: string;
  readonly token: string;
}

/** Counting sends would not tell: a step is sent again if the chain's clock is behind, as anvil's is on some starts. */
export function hasSale(steps: readonly ApprovedStep[]): boolean {
  return steps.some(({ step }) => parseStep(step).name === "transfer");
}

/** Polls until the register's rules name its ledger and are in the log. A notary serves first rules before it logs them. */
export async function awaitLedger(url: string): Promise<void> {
  const client = createRegisterClient({ url });
  while (!(await client.rules("land")).text.includes('"ledger"')) await setTimeout(50);

  const query = { digest: decodeHex((await client.rules("land")).hash), subject: rulesSubject("land") };
  const notary = createNotaryClient({ url });
  while ((await notary.find(query)).entries.length === 0) await setTimeout(50);
}

/** Returns the record once the notary has connected to the register's ledger. */
export async function awaitConnected(client: RegisterClient, number: string): Promise<RegisterRecord> {
  for (;;) {
    const record = await client.record("land", number);
    if (record.ledger !== undefined && record.ledger.state !== "unreachable") return record;
    await setTimeout(50);
  }
}

/** Polls until the rules differ from an earlier version. A notary renews them in the background after a new start. */
export async function awaitRenewedRules(url: string, earlier: string): Promise<void> {
  const client = createRegisterClient({ url });
  while ((await client.rules("land")).hash === earlier) await setTimeout(50);
}

/** Waits until the appointment is in force. The request itself waits only a few seconds for the ledger. */
async function appoint(client: RegisterClient, officials: Record<string, RegisterParty[]>): Promise<void> {
  await client.proposeOfficials("land", officials);
  while ((await client.proposals("land")).length > 0) await setTimeout(50);
}

/** A person whose key is derived from their name, and so is the same in every process. */
function named(name: string): Person {
  const ecdh = createECDH("prime256v1");
  ecdh.setPrivateKey(sha256(encodeUtf8(name)));
  const point = ecdh.getPublicKey();
  const [d = "", x = "", y = ""] = [sha256(encodeUtf8(name)), point.subarray(1, 33), point.subarray(33)].map(
    encodeBase64Url,
  );
  const signer = signerOf(createPrivateKey({ format: "jwk", key: { kty: "EC", crv: "P-256", d, x, y } }));
  return { party: partyOf(signer.publicKey), sign: (hash) => signApproval(hash, signer) };
}

export const partiesOfSale: Readonly<Record<"ana" | "ben" | "officer" | "senior" | "judge" | "conveyancer", Person>> = {
  ana: named("ana"),
  ben: named("ben"),
  officer: named("officer"),
  senior: named("senior"),
  judge: named("judge"),
  conveyancer: named("conveyancer"),
};

/** Moves title 4711 to somebody, who applies and signs first. Returns the application's final state. */
export async function moveTitle(
  client: RegisterClient,
  name: string,
  from: RegisterParty,
  to: Person,
  ...others: readonly Person[]
): Promise<ApplicationState> {
  return takeStep(client, { record: "4711", name, change: moveOf(from, to) }, to, ...others);
}

export function moveOf(from: RegisterParty, to: Person): Change[] {
  return [{ verb: "move", from: { party: from }, to: { party: to.party }, share: [1, 1] }];
}

export type TitleStep = Pick<Step, "record" | "name" | "change">;

/** Applies for a step, and has everybody sign it. Returns the application's final state. */
export async function takeStep(
  client: RegisterClient,
  step: TitleStep,
  applicant: Person,
  ...others: readonly Person[]
): Promise<ApplicationState> {
  const { version } = await client.record("land", step.record);
  const { hash: rules } = await client.rules("land");
  const about = { register: "land", rules, version, ...step, instruments: ["1".repeat(64)] };
  let state = await client.apply(
    "land",
    encodeStep({ ...about, applicant: applicant.party, at: { number: 0, time: 0 } }),
    [],
  );
  const hash = hashOf(state);
  for (const { sign } of [applicant, ...others])
    state = await client.approve("land", state.application, await sign(hash));
  while (state.state === "waiting" && state.reason !== "NOTICE") {
    await setTimeout(50); // the ledger may take longer than the request waits
    state = await client.application("land", state.application);
  }
  return state;
}

/** Title 4711 of A. Moreau: she is identified by her key, and sells it to Ben. Returns the sale's final state. */
export async function sellTitle({ url, token }: Sale): Promise<ApplicationState> {
  const client = createRegisterClient({ url, token });
  const { ana, ben, officer, senior, conveyancer } = partiesOfSale;
  await client.importRecords("land", {
    records: [{ number: "4711", holders: [{ name: "A. Moreau", share: [1, 1] }] }],
  });
  await appoint(client, { officer: [officer.party] });
  await appoint(client, { senior: [senior.party], conveyancer: [conveyancer.party] });
  const [holder] = (await client.record("land", "4711")).holders;
  await moveTitle(client, "identify", holder?.party ?? "", ana, conveyancer, officer, senior);
  return moveTitle(client, "transfer", ana.party, ben, ana, officer);
}
