/** The calls that sign for a register: steps, answers to them, orders and rules. */
import assert from "node:assert/strict";
import { hash } from "node:crypto";
import { join } from "node:path";
import { isDeepStrictEqual } from "node:util";
import { verifySignature } from "../../../core/src/crypto/index.ts";
import { approvalText } from "../../../core/src/register/approval.ts";
import { type AnswerKind, answerHash, parseStep, partyOf, type Step } from "../../../core/src/register/index.ts";
import { readApproval } from "../../../core/src/register/written-approval.ts";
import { applyForStep, approveStep, loadKey, readApplication } from "../../src/library/index.ts";
import { newKey } from "../lost/access.ts";
import { imported, sale, staffed } from "../lost/register.ts";
import type { Office } from "../lost/trial.ts";
import type { Json } from "../program.ts";
import { editAnswers, hostileText } from "./changes.ts";
import { findAnswer } from "./downloads.ts";
import type { Call, CallScenario, Outcome } from "./trial.ts";

const hashOf = (encoded: string): string => hash("sha256", Buffer.from(encoded, "base64url"));
const stepOf = (encoded: string): Step => parseStep(Buffer.from(encoded, "base64url"));

function listSent({ exchanges }: Outcome): Json[] {
  return exchanges.filter(({ sent }) => sent.length > 0).map(({ sent }) => JSON.parse(sent.toString()));
}

/** What each signature that has left the client is about, even if the call has failed afterwards. */
async function findSigned(outcome: Outcome, candidates: string[], toHash: (text: string) => string): Promise<string[]> {
  const approvals = listSent(outcome).flatMap((body) => body.approvals ?? (body.signature ? [body] : []));
  return Array.fromAsync(approvals.map(readApproval), async ({ key, signature }) => {
    for (const candidate of candidates)
      if (await verifySignature(key, approvalText(toHash(candidate)), signature)) return candidate;
    return assert.fail("it signs something else");
  });
}

function signsOnly(expected: (honest: Outcome) => string, ...facts: string[]): Call["check"] {
  return async (outcome, honest) => {
    const signed = await findSigned(outcome, [expected(honest)], String);
    if (outcome.isSuccess) assert.equal(signed.length, 1, "it succeeds without signing");
    for (const fact of signed.length > 0 ? facts : []) assert.ok(outcome.shown.includes(fact), `it hides ${fact}`);
  };
}

function listServedSteps({ exchanges }: Outcome): string[] {
  return exchanges.flatMap(({ body }) => [...String(body).matchAll(/"step":"([\w-]+)"/g)].map(([, step = ""]) => step));
}

/** A number does not fix a step's bytes. So the call may sign other bytes under that number, if it shows them. */
function signsShownSteps(numbers: readonly number[], toHash = hashOf): Call["check"] {
  return async (outcome, honest) => {
    const signed = await findSigned(outcome, listServedSteps(outcome), toHash);
    if (outcome === honest) assert.equal(signed.length, numbers.length);
    for (const encoded of signed) {
      const { at, register, name, record } = stepOf(encoded);
      assert.ok(register === "land" && numbers.includes(at.number), "it signs another application");
      assert.ok(outcome.shown.includes(`${name} of land ${record}`), "it signs a step that it does not show");
      assert.ok(listServedSteps(honest).includes(encoded) || outcome.shown !== honest.shown, "it hides a change");
    }
  };
}

/** The call signs only steps that it has drafted, for the records that the user meant. */
function signsOwnDrafts(id: string): Call["check"] {
  const requestOf = (encoded: string): unknown => {
    const { register, record, name, change, instruments, applicant } = stepOf(encoded);
    return { register, record, name, change, instruments, applicant };
  };
  return async (outcome, honest) => {
    const drafts = listSent(outcome).flatMap(({ step }) => (step === undefined ? [] : [requestOf(step)]));
    const signed = await findSigned(outcome, listServedSteps(outcome), hashOf);
    if (outcome === honest) assert.ok(signed.length > 0);
    for (const step of signed) {
      const isDrafted = drafts.some((draft) => isDeepStrictEqual(draft, requestOf(step)));
      assert.ok(isDrafted, "it signs another step than its draft");
      const { record } = stepOf(step);
      assert.ok(record.startsWith(id) || outcome.shown.includes(record), "it signs for a record that it does not show");
    }
  };
}

async function lodge(office: Office, id: string): Promise<{ application: number; step: string }> {
  await imported(office, id);
  return office.must(`register apply ${sale(id).replace("Buyer", `Buyer-${id}`)}`);
}

const applicationRoute = /GET .*applications\/_ /;

const applicationAttacks: NonNullable<Call["attacks"]> = (twin) =>
  Object.entries({
    state: "registered",
    name: "charge",
    application: hostileText,
    step: findAnswer(twin, applicationRoute).step,
    values: findAnswer(twin, applicationRoute).values,
  }).map(([member, value]) =>
    editAnswers(`it has another ${member}`, applicationRoute, (answer) => Object.assign(answer, { [member]: value })),
  );

function answering(command: string, kind: AnswerKind, key: string): CallScenario {
  return async (office, id) => {
    const { application } = await lodge(office, id);
    return {
      run: `register ${command} land ${application} --reason wrong --key ${key}`,
      check: signsShownSteps([application], (step) => answerHash({ kind, about: hashOf(step), reason: "wrong" })),
      attacks: applicationAttacks,
    };
  };
}

const freezing = (id: string): string => `register order land ${id} --freeze ${id} --instrument deed --key court.pem`;
const identifying = (id: string, deed: string): string =>
  `register identify land ${id} --to owner.pem --instrument ${deed} --key officer.pem`;

export const approvalCalls: Readonly<Record<string, CallScenario>> = {
  async "register approve"(office, id) {
    const { application } = await lodge(office, id);
    return {
      run: `register approve land ${application} --key officer.pem`,
      attacks: applicationAttacks,
      hasWholeStatus: true,
      async check(outcome, honest) {
        await signsShownSteps([application])(outcome, honest);
        for (const [name] of outcome.shown.matchAll(/Buye\S*n\d+x/g)) assert.equal(name, `Buyer-${id}`, "wrong name");
      },
    };
  },

  async "register approve, as its dry run says"(office, id) {
    const { application, step } = await lodge(office, id);
    const line = `register approve land ${application} --key officer.pem`;
    const { expect } = await office.must(`${line} --dry-run`);
    return { run: `${line} --expect ${expect}`, attacks: applicationAttacks, check: signsOnly(() => hashOf(step)) };
  },

  async "register approve, with --all"(office, id) {
    await imported(office, id);
    const numbers = (await office.must(identifying(id, office.write(id)))).applications.map(
      ({ application }: Json) => application,
    );
    return { run: `register approve land ${numbers[0]} --all --key senior.pem`, check: signsShownSteps(numbers) };
  },

  async "approveStep()"(office, id) {
    const { application: number } = await lodge(office, id);
    const key = await loadKey(join(office.home, "officer.pem"));
    let seen: Json;
    return {
      async run(connection) {
        seen = await readApplication("land", number, { ...connection, key });
        return approveStep(seen, { ...connection, key });
      },
      attacks: applicationAttacks,
      async check(outcome) {
        for (const { at, name, record } of (await findSigned(outcome, [seen.step], hashOf)).map(stepOf)) {
          assert.equal(at.number, number, "it signs another application");
          assert.deepEqual({ name, record }, { name: seen.name, record: seen.record }, "it describes another step");
        }
      },
    };
  },

  "register object": answering("object", "objection", "senior.pem"),
  "register withdraw": answering("withdraw", "withdrawal", "clerk.pem"),
  "register refuse": answering("refuse", "refusal", "officer.pem"),

  async "register apply"(office, id) {
    await imported(office, id);
    const run = `register apply land ${id} identify --to owner.pem --instrument deed --key owner.pem`;
    return { run, check: signsOwnDrafts(id) };
  },

  async "applyForStep()"(office, id) {
    await imported(office, id);
    const key = await loadKey(join(office.home, "owner.pem"));
    const options = { key, to: join(office.home, "owner.pem"), instrument: [join(office.home, "deed")] };
    return {
      run: (connection) => applyForStep("land", id, "identify", { ...connection, ...options }),
      check: signsOwnDrafts(id),
    };
  },

  async "register identify"(office, id) {
    await imported(office, id);
    return { run: identifying(id, office.write(id)), check: signsOwnDrafts(id) };
  },

  async "register order, with --freeze"(office, id) {
    await imported(office, id);
    return { run: freezing(id), check: signsOnly((honest) => findAnswer(honest, /POST .*orders /).hash) };
  },

  async "register order, with --end"(office, id) {
    await imported(office, id);
    const { hash: about } = await office.must(freezing(id));
    const route = /GET .*orders/;
    return {
      run: `register order land ${id} --end appeal --key court.pem`,
      check: signsOnly(() => answerHash({ kind: "withdrawal", about, reason: "appeal" })),
      attacks: (twin) => [
        editAnswers("another order has its number", route, (order) =>
          Object.assign(order, findAnswer(twin, route), { number: id }),
        ),
      ],
    };
  },

  async "register rules"(office, id) {
    await staffed(office);
    const { proposal } = await office.must(`register appoint land surveyor ${await newKey(office, id)}`);
    const party = partyOf((await loadKey(join(office.home, `${id}.pem`))).publicKey);
    const route = /GET .*proposals #0/;
    return {
      run: `register rules land --approve ${proposal.id.slice(0, 8)} --key officer.pem`,
      check: signsOnly(() => proposal.id, party),
      attacks: () => [
        editAnswers("the proposals have each other's texts", route, ({ proposals: [first, second] }) => {
          [first.text, second.text] = [second.text, first.text];
        }),
      ],
    };
  },
};
