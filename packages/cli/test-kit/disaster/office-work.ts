/** The work of an office in a drill, with a diary of all that its notary has acknowledged. */
import assert from "node:assert/strict";
import { sha256 } from "@attestry/core";
import { createNotaryClient, createRegisterClient, createVaultClient } from "@attestry/core/client";
import { fallbackIf, hasCode } from "@attestry/core/internal/fallback";
import type { Change } from "@attestry/core/register";
import { officeAt, startInstruments } from "../../../registers/test-kit/counter.ts";
import { createPerson, fillOffices, tokenWith } from "../../../registers/test-kit/register.ts";
import { recordDeed } from "../../../registers/test-kit/restored-office.ts";
import { randomContent } from "../../../server/test-kit/http/vault.ts";
import { createIssuer } from "../../../server/test-kit/notary.ts";

/** What a citizen takes home: a stamped deed, which has its proof inside, or a file with its proof. */
export interface Paper {
  readonly name: string;
  readonly content: Uint8Array;
  readonly proof?: Uint8Array;
}

export interface Act {
  readonly name: string;
  /** In milliseconds of Unix time. */
  readonly acknowledgedAt: number;
  /** Whether the running notary has the act's effect. */
  isKept(): Promise<boolean>;
  /** What the staff do if a restore has lost the act. */
  readonly repeat?: () => Promise<void>;
}

export interface OfficeWork {
  /** The acts that no restore has lost, the oldest first. */
  readonly acts: Set<Act>;
  /** Every paper that was ever handed out. */
  readonly papers: readonly Paper[];
  /** Each kind of work fails if it gets a number that was ever given out before. */
  readonly tasks: Readonly<Record<"deed" | "step" | "file" | "erasure" | "shielding", () => Promise<unknown>>>;
  /** The instruments' numbers, in the order in which they were given out. */
  readonly deedNumbers: readonly string[];
  readonly clerkToken: string;
}

const exists = (request: Promise<unknown>): Promise<boolean> =>
  request.then(() => true, fallbackIf(hasCode("NOT_FOUND"), false));

/** Sets up a counter and the land register's offices. The notary must keep its address, also when it is restored. */
export async function startOfficeWork(admin: { readonly url: string; readonly token: string }): Promise<OfficeWork> {
  const { url } = admin;
  const clerkToken = await startInstruments(admin);
  const counter = officeAt(url, clerkToken);
  const land = await fillOffices(admin);
  const vault = createVaultClient({ url, token: await tokenWith(admin, "creator", "custodian") });
  const issuer = createIssuer();
  await createNotaryClient(admin).addIssuer({ key: issuer.signer.publicKey });
  const acts = new Set<Act>();
  const papers: Paper[] = [];
  const deedNumbers: string[] = [];
  const applicationNumbers: number[] = [];
  let nameCount = 0;

  function note(act: Omit<Act, "acknowledgedAt">): void {
    acts.add({ ...act, acknowledgedAt: Date.now() });
  }

  function takeNumber<T>(numbers: T[], number: T): void {
    assert.ok(!numbers.includes(number), `the number ${number} was given out twice`);
    numbers.push(number);
  }

  const showsName = async (client: typeof counter.staff, number: string, name: string): Promise<boolean> =>
    JSON.stringify(await client.record("instruments", number)).includes(name);

  async function deed(): Promise<{ readonly number: string; readonly grantor: string }> {
    // Names differ widely, since the counter stops a clerk who types one that is like a protected one.
    const letters = Array.from(sha256(Uint8Array.of(++nameCount)), (byte) => String.fromCharCode(65 + (byte % 26)));
    const grantor = `${letters.slice(0, 9).join("")}, ${letters.slice(9, 15).join("")}`;
    const number = await recordDeed(counter, grantor);
    takeNumber(deedNumbers, number);
    let stamped: Uint8Array | undefined;
    const act = {
      name: `deed ${number}`,
      isKept: () => showsName(counter.staff, number, grantor).catch(fallbackIf(hasCode("NOT_FOUND"), false)),
      async repeat() {
        if (stamped === undefined) return; // the disaster came before the copy was handed out
        const { scan, lost } = await counter.clerk.storeScan(stamped, { isLost: true });
        const details = { values: { kind: "deed" }, lines: [{ role: "grantor", name: grantor }] };
        assert.equal((await counter.clerk.record({ scan, lostTicket: lost?.ticket ?? "", ...details })).number, number);
        note(act);
      },
    };
    note(act);
    stamped = await counter.clerk.paper(number, "stamped-copy");
    papers.push({ name: act.name, content: stamped });
    return { number, grantor };
  }

  async function shielding(): Promise<void> {
    const { number, grantor } = await deed();
    const act = {
      name: `the shielding of ${number}`,
      isKept: () =>
        showsName(counter.anybody, number, grantor).then(
          (isShown) => !isShown,
          fallbackIf(hasCode("NOT_FOUND"), false),
        ),
      async repeat() {
        const { version } = await counter.staff.record("instruments", number);
        await counter.clerk.shield(number, { version, names: [grantor] });
        note(act);
      },
    };
    await act.repeat();
  }

  async function step(): Promise<void> {
    const record = `T-${++nameCount}`;
    const owner = createPerson();
    const records = [{ number: record, holders: [{ name: "A. Moreau", share: [1, 1] as const }] }];
    await land.registrar.importRecords("land", { records });
    const readHolder = async (): Promise<string> =>
      (await createRegisterClient({ url }).record("land", record)).holders[0]?.party ?? "";
    const from = { party: await readHolder() };
    const change: Change[] = [{ verb: "move", from, to: { party: owner.party }, share: [1, 1] }];
    const { application, state } = await land.apply(
      { record, name: "identify", change },
      owner,
      land.conveyancer,
      land.officer,
      land.senior,
    );
    assert.equal(state, "registered");
    takeNumber(applicationNumbers, application);
    note({
      name: `application ${application}`,
      isKept: async () => (await readHolder().catch(fallbackIf(hasCode("NOT_FOUND"), ""))) === owner.party,
    });
  }

  async function file(): Promise<string> {
    const content = randomContent(20_000);
    const id = await vault.beginUpload({ size: content.length });
    await vault.append(id, 0, content);
    const { entryIndex } = await vault.commit(id, await issuer.statement({ digest: sha256(content) }), "filing");
    const name = `the file ${id}`;
    async function isKept(): Promise<boolean> {
      if (!(await exists(vault.object(id)))) return false;
      if ((await vault.object(id)).state === "erased") return true;
      return Buffer.concat(await Array.fromAsync(await vault.read(id, "a drill"))).equals(content);
    }
    note({ name, isKept });
    const response = await fetch(`${url}/v1/entries/${entryIndex}/proof`);
    assert.equal(response.status, 200);
    papers.push({ name, content, proof: await response.bytes() });
    return id;
  }

  async function erasure(): Promise<void> {
    const id = await file();
    const act = {
      name: `the erasure of ${id}`,
      isKept: async () => (await exists(vault.object(id))) && (await vault.object(id)).state === "erased",
      async repeat() {
        if (!(await exists(vault.object(id)))) return; // the file was lost too
        await vault.erase(id, "order 7", "expungement");
        note(act);
      },
    };
    await act.repeat();
  }

  return { acts, papers, deedNumbers, clerkToken, tasks: { deed, step, file, erasure, shielding } };
}
