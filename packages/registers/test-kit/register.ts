/** A notary with a land register whose offices are filled, and people who sign with keys or with passkeys of their own. */

import { createHash, createSign, generateKeyPairSync } from "node:crypto";
import type { TestContext } from "node:test";
import { decodeBase64Url, encodeHex, encodeUtf8, sha256 } from "@attestry/core";
import {
  type ApplicationState,
  createAccessClient,
  createRegisterClient,
  type RegisterClient,
} from "@attestry/core/client";
import {
  type Approval,
  answerHash,
  type Change,
  encodePass,
  encodeStep,
  type Hash,
  partyOf,
  passHash,
  passkeyApproval,
  passSeconds,
  type RegisterParty,
  type Step,
  signApproval,
} from "@attestry/core/register";
import { eventually } from "../../ledger/test-kit/chain.ts";
import type { Role } from "../../notary/src/access/roles.ts";
import type { ServerOptions } from "../../server/src/app/server.ts";
import { createIssuer, now, signerOf, startTestServer, type TestServer } from "../../server/test-kit/notary.ts";

export interface Person {
  readonly party: RegisterParty;
  /** @param hash of a step, an order or an answer */
  sign(hash: Hash): Promise<Approval>;
}

export function createPerson(): Person {
  const { signer } = createIssuer();
  return { party: partyOf(signer.publicKey), sign: (hash) => signApproval(hash, signer) };
}

/**
 * Somebody with a passkey in their phone (Web Authentication §6.3.3).
 * @param page the origin that the browser reports
 */
export function phone(page: string): Person {
  const { privateKey } = generateKeyPairSync("ec", { namedCurve: "P-256" });
  const { publicKey } = signerOf(privateKey);
  const digest = (data: string | Uint8Array): Buffer => createHash("sha256").update(data).digest();
  return {
    party: partyOf(publicKey),
    async sign(hash) {
      const challenge = Buffer.from(hash, "hex").toString("base64url");
      const clientDataJSON = encodeUtf8(JSON.stringify({ type: "webauthn.get", challenge, origin: page }));
      const authenticatorData = new Uint8Array([...digest(new URL(page).hostname), 0x05, 0, 0, 0, 0]);
      const signed = createSign("sha256").update(authenticatorData).update(digest(clientDataJSON));
      const signature = new Uint8Array(signed.sign(privateKey));
      return passkeyApproval(publicKey, { authenticatorData, clientDataJSON, signature });
    },
  };
}

export interface Asked extends Partial<Pick<Step, "register" | "instruments" | "version">> {
  readonly record: string;
  readonly name: string;
  readonly change: readonly Change[];
}

export interface RegisterStage {
  readonly server: TestServer;
  readonly anybody: RegisterClient;
  /** Each of these two clients has only the role that it is named after. */
  readonly registrar: RegisterClient;
  readonly administrator: RegisterClient;
  readonly officer: Person;
  readonly senior: Person;
  readonly surveyor: Person;
  readonly judge: Person;
  /** Confirms a change that takes a right from a holder who has not signed, so that it needs no notice period. */
  readonly conveyancer: Person;
  /** Imports the title, and replaces the owner's name by their key. */
  ownTitle(number: string, owner: Person, name?: string): Promise<void>;
  /** Lodges a step for the record's current version. The first person applies, and the others approve. */
  apply(asked: Asked, ...people: readonly Person[]): Promise<ApplicationState>;
  approve(application: ApplicationState, ...people: readonly Person[]): Promise<ApplicationState>;
}

/** The hash that an application's approvers sign. */
export function hashOf({ step }: Pick<ApplicationState, "step">): Hash {
  return encodeHex(sha256(decodeBase64Url(step)));
}

/** An answer to an application, signed. */
export async function answer(
  who: Person,
  kind: "objection" | "refusal" | "withdrawal",
  about: Hash,
  reason: string,
): Promise<{ reason: string; approval: Approval }> {
  return { reason, approval: await who.sign(answerHash({ kind, about, reason })) };
}

export async function passOf({ notary }: Named, who: Person, until: number = now() + passSeconds): Promise<string> {
  return encodePass(until, [await who.sign(passHash(notary.origin, until))]);
}

/** A client without an account, recognized by that person's pass. */
export function clientOf(server: Named & Pick<TestServer, "url">, who: Person): RegisterClient {
  return createRegisterClient({ url: server.url, pass: () => passOf(server, who) });
}

/** A new token with only these roles. */
export async function tokenWith({ url, token }: Pick<TestServer, "url" | "token">, ...roles: Role[]): Promise<string> {
  return (await createAccessClient({ url, token }).addToken({ name: `as ${roles.join("-")}`, roles })).token as string;
}

interface Named {
  readonly notary: { readonly origin: string };
}

export interface RegisterOptions extends Partial<ServerOptions> {
  /** The judge to use instead of a new person. */
  readonly judge?: Person;
}

export async function startRegister(t: TestContext, given: RegisterOptions = {}): Promise<RegisterStage> {
  const { judge, ...options } = given;
  const server = await startTestServer(t, options);
  return { server, ...(await fillOffices(server, judge)) };
}

/** Fills the land register's offices at a running notary. */
export async function fillOffices(
  server: Pick<TestServer, "url" | "token">,
  judge: Person = createPerson(),
): Promise<Omit<RegisterStage, "server">> {
  const registrar = createRegisterClient({ url: server.url, token: await tokenWith(server, "registrar") });
  const administrator = createRegisterClient({ url: server.url, token: await tokenWith(server, "administrator") });
  const anybody = createRegisterClient({ url: server.url });
  const officer = createPerson();
  const senior = createPerson();
  const surveyor = createPerson();
  const conveyancer = createPerson();
  const offices = {
    officer: [officer],
    senior: [senior],
    surveyor: [surveyor],
    court: [judge],
    conveyancer: [conveyancer],
  };
  const parties = Object.entries(offices).map(([office, people]) => [office, people.map(({ party }) => party)]);
  await administrator.proposeOfficials("land", Object.fromEntries(parties));

  const approve: RegisterStage["approve"] = async (application, ...people) => {
    let state = application;
    for (const { sign } of people)
      state = await anybody.approve(asked(state), state.application, await sign(hashOf(state)));
    return state;
  };
  const registers = new Map<string, string>();
  const asked = ({ step }: ApplicationState): string => registers.get(step) ?? "land";

  const apply: RegisterStage["apply"] = async (given, first, ...others) => {
    const { register = "land", record, instruments = ["1".repeat(64)] } = given;
    const { hash } = await anybody.rules(register);
    const version = given.version ?? (await registrar.record(register, record).catch(() => ({ version: 0 }))).version;
    const about = { ...given, register, rules: hash, version, instruments, applicant: first?.party ?? officer.party };
    const lodged = await anybody.apply(register, encodeStep({ ...about, at: { number: 0, time: 0 } }), []);
    registers.set(lodged.step, register);
    return lodged.state === "refused" ? lodged : approve(lodged, ...(first ? [first] : []), ...others);
  };

  return {
    anybody,
    registrar,
    administrator,
    officer,
    senior,
    surveyor,
    judge,
    conveyancer,
    apply,
    approve,
    async ownTitle(number, owner, name = "A. Moreau") {
      await registrar.importRecords("land", { records: [{ number, holders: [{ name, share: [1, 1] }] }] });
      const [holder] = (await anybody.record("land", number)).holders;
      const from = { party: holder?.party ?? "" };
      const change: Change[] = [{ verb: "move", from, to: { party: owner.party }, share: [1, 1] }];
      const asked = { record: number, name: "identify", change };
      const { application } = await apply(asked, owner, conveyancer, officer, senior);
      // An application that waits without a reason is on its way to a ledger.
      const { state, message } = await eventually(
        () => registrar.application("land", application),
        ({ state, reason }) => state !== "waiting" || reason !== undefined,
      );
      if (state !== "registered") throw new Error(`the owner of ${number} was not identified: ${message}`);
    },
  };
}
