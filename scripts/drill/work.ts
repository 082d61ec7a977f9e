/**
 * The clients' workload during the drill, sent through the load balancer: notarizing, uploads, and steps of a register.
 */
import { randomBytes } from "node:crypto";
import { createNotaryClient, createRegisterClient, createVaultClient } from "../../packages/core/src/client/index.ts";
import { encodeHex, isAttestryError, sha256 } from "../../packages/core/src/index.ts";
import { type Change, encodeStep } from "../../packages/core/src/register/index.ts";
import { createIssuer, type Issuer } from "../../packages/server/test-kit/notary.ts";
import { hashOf, person } from "../../packages/server/test-kit/register.ts";
import { messageOf } from "./drill.ts";
import type { Site } from "./site.ts";
import type { Insist, Work } from "./worker.ts";

type Contact = Pick<Site, "url" | "token">;

export async function officeWork({ url, token }: Contact): Promise<Work[]> {
  const [contact, issuer] = [{ url, token }, createIssuer()];
  await createNotaryClient(contact).addIssuer({ key: issuer.signer.publicKey });
  return [notarizing(contact, issuer), uploading(contact, issuer), await registering(contact)];
}

/** The acknowledged items, each with a function that checks whether the site still has it. */
type Acknowledged = Map<string, () => Promise<boolean>>;

async function checkAll(acknowledged: Acknowledged, insist: Insist): ReturnType<Work["check"]> {
  const lost: string[] = [];
  for (const [name, isThere] of acknowledged)
    await insist(isThere).then(
      (answer) => answer || lost.push(name),
      (error: unknown) => lost.push(`${name} (${messageOf(error)})`),
    );
  return { count: acknowledged.size, lost };
}

function notarizing({ url }: Contact, issuer: Issuer): Work {
  const notary = createNotaryClient({ url }); // the client checks each receipt against the log's keys
  const acknowledged: Acknowledged = new Map();
  return {
    name: "notarizing",
    rest: 700,
    check: (insist) => checkAll(acknowledged, insist),
    async round(insist) {
      const digest = sha256(randomBytes(16));
      const statement = await issuer.statement({ digest, subject: `record ${acknowledged.size}` });
      const { index } = await insist(async () => {
        const [answer] = await notary.register([statement]);
        if (answer === undefined || "error" in answer) throw answer?.error;
        return answer;
      });
      const hash = encodeHex(digest);
      acknowledged.set(`entry ${index} of ${hash}`, async () => (await notary.entry(index)).hash === hash);
    },
  };
}

function uploading(contact: Contact, issuer: Issuer): Work {
  const vault = createVaultClient(contact);
  const acknowledged: Acknowledged = new Map();
  const segment = 2 ** 20;
  return {
    name: "uploads",
    rest: 2500,
    check: (insist) => checkAll(acknowledged, insist),
    async round(insist) {
      // The content is uploaded in two requests, which the load balancer sends to different notaries.
      const content = randomBytes(segment + 20_000);
      const id = await insist(() => vault.beginUpload({ size: content.length }));
      let stored = 0;
      for (const end of [segment + 10_000, content.length])
        stored = await insist(async () => {
          const { offset, hash } = await vault.upload(id);
          if (offset < stored) throw new Error(`The upload ${id} went back from byte ${stored} to ${offset}.`);
          return hash === undefined ? (await vault.append(id, offset, content.subarray(offset, end))).offset : offset;
        });
      const statement = await issuer.statement({ digest: sha256(content), subject: `recording ${acknowledged.size}` });
      await insist(() => vault.commit(id, statement, "filing"));
      const hash = encodeHex(sha256(content));
      acknowledged.set(`the stored record ${id}`, async () => {
        const read = Buffer.concat(await Array.fromAsync(await vault.read(id, "a drill")));
        return encodeHex(sha256(read)) === hash;
      });
    },
  };
}

/** Each round imports a title, and gives it to its owner's key: an application, and three approvals. */
async function registering(contact: Contact): Promise<Work> {
  const office = createRegisterClient(contact);
  const [officer, senior] = [person(), person()];
  const others = { surveyor: [person().party], court: [person().party] };
  await office.proposeOfficials("land", { officer: [officer.party], senior: [senior.party], ...others });
  const acknowledged: Acknowledged = new Map();
  let titles = 0;
  return {
    name: "register steps",
    rest: 2500,
    check: (insist) => checkAll(acknowledged, insist),
    async round(insist) {
      const [number, owner] = [`T-${++titles}`, person()];
      await insist(() =>
        office.importRecords("land", { records: [{ number, holders: [{ name: "A. Moreau", share: [1, 1] }] }] }),
      );
      const { holders, version } = await insist(() => office.record("land", number));
      const { hash: rules } = await insist(() => office.rules("land"));
      const from = { party: holders[0]?.party ?? "" };
      const change: Change[] = [{ verb: "move", from, to: { party: owner.party }, share: [1, 1] }];
      const about = { register: "land", record: number, name: "identify", rules, version, change };
      const step = encodeStep({
        ...about,
        instruments: ["1".repeat(64)],
        applicant: owner.party,
        at: { number: 0, time: 0 },
      });
      let application = await insist(() => office.apply("land", step, []));
      for (const { sign } of [owner, officer, senior]) {
        const approval = await sign(hashOf(application));
        const id = application.application;
        // If only the answer to the last approval was lost, the application is decided by now.
        const unlessDecided = (error: unknown) =>
          isAttestryError(error) && error.code === "CONFLICT_EXISTS"
            ? office.application("land", id)
            : Promise.reject(error);
        application = await insist(() => office.approve("land", id, approval).catch(unlessDecided));
      }
      if (application.state !== "registered")
        throw new Error(`${number} is ${application.state}: ${application.message}`);
      acknowledged.set(
        `the title ${number}`,
        async () => (await office.record("land", number)).holders[0]?.party === owner.party,
      );
    },
  };
}
