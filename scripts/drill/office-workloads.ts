/**
 * The clients' workload during the drill, sent through the load balancer: notarizing, uploads, and steps of a register.
 */
import { randomBytes } from "node:crypto";
import { createNotaryClient, createRegisterClient, createVaultClient } from "../../packages/core/src/client/index.ts";
import { encodeHex, isAttestryError, sha256 } from "../../packages/core/src/index.ts";
import { type Change, encodeStep } from "../../packages/core/src/register/index.ts";
import { createPerson, hashOf } from "../../packages/registers/test-kit/register.ts";
import { createIssuer, type Issuer } from "../../packages/server/test-kit/notary.ts";
import { messageOf } from "./drill.ts";
import type { Site } from "./site.ts";
import type { RetryCall, Workload } from "./workload-runner.ts";

type SiteConnection = Pick<Site, "url" | "token">;

export async function createOfficeWorkloads({ url, token }: SiteConnection): Promise<Workload[]> {
  const connection = { url, token };
  const issuer = createIssuer();
  await createNotaryClient(connection).addIssuer({ key: issuer.signer.publicKey });
  return [
    createNotarizeWorkload(connection, issuer),
    createUploadWorkload(connection, issuer),
    await createRegisterWorkload(connection),
  ];
}

/** The acknowledged items, each with a function that checks whether the site still has it. */
type AcknowledgedItems = Map<string, () => Promise<boolean>>;

async function checkAll(acknowledged: AcknowledgedItems, retryCall: RetryCall): ReturnType<Workload["findLostItems"]> {
  const lostItems: string[] = [];
  for (const [name, exists] of acknowledged)
    await retryCall(exists).then(
      (isPresent) => isPresent || lostItems.push(name),
      (error: unknown) => lostItems.push(`${name} (${messageOf(error)})`),
    );
  return { count: acknowledged.size, lostItems };
}

function createNotarizeWorkload({ url }: SiteConnection, issuer: Issuer): Workload {
  const notary = createNotaryClient({ url }); // the client checks each receipt against the log's keys
  const acknowledged: AcknowledgedItems = new Map();
  return {
    name: "notarizing",
    intervalMs: 700,
    findLostItems: (retryCall) => checkAll(acknowledged, retryCall),
    async runRound(retryCall) {
      const digest = sha256(randomBytes(16));
      const statement = await issuer.statement({ digest, subject: `record ${acknowledged.size}` });
      const { index } = await retryCall(async () => {
        const [outcome] = await notary.register([statement]);
        if (outcome === undefined || "error" in outcome) throw outcome?.error;
        return outcome;
      });
      const hash = encodeHex(digest);
      acknowledged.set(`entry ${index} of ${hash}`, async () => (await notary.entry(index)).hash === hash);
    },
  };
}

function createUploadWorkload(connection: SiteConnection, issuer: Issuer): Workload {
  const vault = createVaultClient(connection);
  const acknowledged: AcknowledgedItems = new Map();
  const segmentBytes = 2 ** 20;
  return {
    name: "uploads",
    intervalMs: 2500,
    findLostItems: (retryCall) => checkAll(acknowledged, retryCall),
    async runRound(retryCall) {
      // The content is uploaded in two requests, which the load balancer sends to different notaries.
      const content = randomBytes(segmentBytes + 20_000);
      const id = await retryCall(() => vault.beginUpload({ size: content.length }));
      let storedBytes = 0;
      for (const end of [segmentBytes + 10_000, content.length])
        storedBytes = await retryCall(async () => {
          const { offset, hash } = await vault.upload(id);
          if (offset < storedBytes)
            throw new Error(`The upload ${id} went back from byte ${storedBytes} to ${offset}.`);
          return hash === undefined ? (await vault.append(id, offset, content.subarray(offset, end))).offset : offset;
        });
      const statement = await issuer.statement({ digest: sha256(content), subject: `recording ${acknowledged.size}` });
      await retryCall(() => vault.commit(id, statement, "filing"));
      const hash = encodeHex(sha256(content));
      acknowledged.set(`the stored record ${id}`, async () => {
        const storedContent = Buffer.concat(await Array.fromAsync(await vault.read(id, "a drill")));
        return encodeHex(sha256(storedContent)) === hash;
      });
    },
  };
}

/** Each round imports a title, and gives it to its owner's key: an application, and three approvals. */
async function createRegisterWorkload(connection: SiteConnection): Promise<Workload> {
  const registerClient = createRegisterClient(connection);
  const officer = createPerson();
  const senior = createPerson();
  const conveyancer = createPerson();
  const otherOfficials = { surveyor: [createPerson().party], court: [createPerson().party] };
  await registerClient.proposeOfficials("land", {
    officer: [officer.party],
    senior: [senior.party],
    conveyancer: [conveyancer.party],
    ...otherOfficials,
  });
  const acknowledged: AcknowledgedItems = new Map();
  let titleCount = 0;
  return {
    name: "register steps",
    intervalMs: 2500,
    findLostItems: (retryCall) => checkAll(acknowledged, retryCall),
    async runRound(retryCall) {
      const number = `T-${++titleCount}`;
      const owner = createPerson();
      await retryCall(() =>
        registerClient.importRecords("land", {
          records: [{ number, holders: [{ name: "A. Moreau", share: [1, 1] }] }],
        }),
      );
      const { holders, version } = await retryCall(() => registerClient.record("land", number));
      const { hash: rules } = await retryCall(() => registerClient.rules("land"));
      const from = { party: holders[0]?.party ?? "" };
      const change: Change[] = [{ verb: "move", from, to: { party: owner.party }, share: [1, 1] }];
      const stepFields = { register: "land", record: number, name: "identify", rules, version, change };
      const step = encodeStep({
        ...stepFields,
        instruments: ["1".repeat(64)],
        applicant: owner.party,
        at: { number: 0, time: 0 },
      });
      let application = await retryCall(() => registerClient.apply("land", step, []));
      for (const { sign } of [owner, conveyancer, officer, senior]) {
        const approval = await sign(hashOf(application));
        const id = application.application;
        // If only the answer to the last approval was lost, the application is decided by now.
        const readIfDecided = (error: unknown) =>
          isAttestryError(error) && error.code === "CONFLICT_EXISTS"
            ? registerClient.application("land", id)
            : Promise.reject(error);
        application = await retryCall(() => registerClient.approve("land", id, approval).catch(readIfDecided));
      }
      if (application.state !== "registered")
        throw new Error(`${number} is ${application.state}: ${application.message}`);
      acknowledged.set(
        `the title ${number}`,
        async () => (await registerClient.record("land", number)).holders[0]?.party === owner.party,
      );
    },
  };
}
