/**
 * Measures three tasks of a notary's registers, with durable writes to the log: importing records from an older
 * register, registering steps that four people approve, and the audit's replay of those steps. Each rate is compared
 * with that of checking only the signatures, on all cores.
 *
 * What limits the figures:
 *
 * - A step with four approvals is five durable changes and four entries in the log. Each request reads and proves its
 *   rows again, so that an edit is noticed at once. That work, not the signatures, takes most of the time.
 * - The audit's replay is measured with parties who sign often, since reading a new key costs as much as checking a
 *   signature. The figure leaves out the comparison with the log.
 */

import { dirname, join } from "node:path";
import { decodeBase64Url, encodeBase64Url, encodeCoseKey, encodeHex, type Signer, sha256 } from "@attestry/core";
import {
  type Change,
  embeddedEngine,
  encodeStep,
  parseRegisteredStep,
  parseRules,
  partyOf,
  type RegisterParty,
  signApproval,
  stepHash,
} from "@attestry/core/register";
import { pino } from "pino";
import { loadNotaryIssuer } from "../packages/notary/src/access/notary-issuer.ts";
import { createNotary } from "../packages/notary/src/notary/create-notary.ts";
import { openStorage } from "../packages/platform/src/db/storage.ts";
import { createDataFolder, dataFolder } from "../packages/platform/src/folder/data-folder.ts";
import { checkRecords } from "../packages/registers/src/audit/check-records.ts";
import { openRegisters } from "../packages/registers/src/open-registers.ts";
import { anonymousViewer } from "../packages/registers/src/records/audience/viewer.ts";
import type { Registers } from "../packages/registers/src/registers.ts";
import { openRegisterStore } from "../packages/registers/src/store/register-store.ts";
import { readItems } from "../packages/registers/src/store/tables/item-kinds.ts";
import { scanRecords } from "../packages/registers/src/store/tables/record-queries.ts";
import { readSteps } from "../packages/registers/src/store/tables/step-queries.ts";
import { createIssuer } from "../packages/server/test-kit/notary.ts";
import { type Bench, type Figure, measureTime } from "./figure.ts";
import { measureP256VerifyRate, measureVerifyRate } from "./limits.ts";

const batchSize = 2000;
/** How many titles are sold. */
const titleCount = 256;
/** How many people make requests at the same time. */
const concurrency = 64;

export const benchRegisters: Bench = async ({ folder, quick }) => [
  ...(await withRegisters(join(folder, "import"), (registers, checksPerSecond) =>
    benchImport(registers, quick ? 5 : 50, checksPerSecond),
  )),
  ...(await withRegisters(join(folder, "steps"), async (registers, checksPerSecond, path) => [
    ...(await benchSteps(registers, path, quick ? 4 : 16, checksPerSecond)),
    await benchReplay(path),
  ])),
];

async function withRegisters(
  data: string,
  measure: (registers: Registers, checksPerSecond: number, path: string) => Promise<Figure[]>,
): Promise<Figure[]> {
  const paths = createDataFolder(data);
  const notary = await createNotary({ data });
  const now = (): number => Math.floor(Date.now() / 1000);
  const issuer = await loadNotaryIssuer({ notary, path: paths.custodyKey, now });
  const registers = await openRegisters({ folder: paths, notary, issuer, now, logger: pino({ level: "silent" }) });
  try {
    return await measure(registers, await measureP256VerifyRate(), paths.registers);
  } finally {
    await registers.close();
    await notary.close();
  }
}

/** Repeats the audit's replay of a register. The first rounds start threads and compile code, and are not counted. */
async function benchReplay(path: string): Promise<Figure> {
  const store = await openRegisterStore(await openStorage(dataFolder(dirname(path))), { readOnly: true });
  try {
    let signatures = 0;
    for (const { record } of await scanRecords(store, "land", "", titleCount))
      for (const { step } of await readSteps(store, "land", record))
        signatures += parseRegisteredStep(step).approvals.length;
    const warmUpRounds = 6;
    const measuredRounds = 10;
    const checkRateBefore = await measureP256VerifyRate();
    let start = 0;
    const registers = function* (): Generator<string> {
      yield* Array<string>(warmUpRounds).fill("land");
      start = performance.now(); // reached when the audit asks for the next register, because a thread is idle
      yield* Array<string>(measuredRounds).fill("land");
    };
    const findings = await Array.fromAsync(checkRecords({ location: { data: dirname(path) }, store }, registers()));
    if (findings.length > 0) throw new Error(findings[0]?.message);
    const wall = (performance.now() - start) / 1000;
    return {
      name: "registers: replay by the audit, signatures of steps with three or four",
      value: (signatures * measuredRounds) / wall,
      unit: "signatures/s",
      limit: { name: "P-256 checks, all cores", value: (checkRateBefore + (await measureP256VerifyRate())) / 2 },
      target: { of: "ratio", atLeast: 0.7 },
    };
  } finally {
    await store.close();
  }
}

async function benchImport(registers: Registers, batches: number, checksPerSecond: number): Promise<Figure[]> {
  const importBatch = async (from: number): Promise<void> => {
    const records = Array.from({ length: batchSize }, (_, index) => ({
      number: String(from + index),
      holders: [{ name: `Party ${index % 97}`, share: [1, 1] as const }],
    }));
    const { imported } = await registers.importRecords("land", { records });
    if (imported !== batchSize) throw new Error(`only ${imported} records were imported`);
  };
  await importBatch(0); // warm-up: opens the keys and compiles the code
  const { wallSeconds, cpuSeconds } = await measureTime(async () => {
    for (let batch = 1; batch <= batches; batch++) await importBatch(batch * batchSize);
  });
  const count = batches * batchSize;
  return [
    {
      name: `registers: import ${count} records, durable in the log`,
      row: "import records into a register",
      value: count / wallSeconds,
      unit: "records/s",
      limit: { name: "signature checks alone", value: checksPerSecond },
      target: { of: "value", atLeast: 2000 },
    },
    { name: "registers: processor time of an imported record", value: (cpuSeconds / count) * 1e6, unit: "µs" },
  ];
}

interface StepRequest {
  readonly number: string;
  readonly version: number;
  readonly name: string;
  readonly change: readonly Change[];
  readonly applicant: RegisterParty;
}

/**
 * Both owners of each title repeatedly sell a small share to a third person. The owners, the buyer and an officer
 * approve.
 */
async function benchSteps(
  registers: Registers,
  path: string,
  rounds: number,
  checksPerSecond: number,
): Promise<Figure[]> {
  const [ana, ben, buyer, officer, senior, clerk] = Array.from({ length: 6 }, () => createIssuer().signer) as [
    Signer,
    Signer,
    Signer,
    Signer,
    Signer,
    Signer,
  ];
  const partyOfSigner = ({ publicKey }: Signer): RegisterParty => partyOf(publicKey);
  const noop = async (): Promise<void> => {};
  await registers.proposeOfficials(
    "land",
    { officer: [partyOfSigner(officer)], senior: [partyOfSigner(senior)], clerk: [partyOfSigner(clerk)] },
    noop,
  );
  const numbers = Array.from({ length: titleCount }, (_, index) => `sold ${index}`);
  const holders = ["Ana", "Ben"].map((name) => ({ name, share: [1, 2] as const }));
  await registers.importRecords("land", { records: numbers.map((number) => ({ number, holders })) });
  const owners = await Promise.all(
    numbers.map(async (number) => (await registers.getRecord("land", number, anonymousViewer)).holders),
  );
  for (const [ownerIndex, owner] of [ana, ben].entries()) {
    const requests = numbers.map((number, title): StepRequest => {
      const from = { party: owners[title]?.[ownerIndex]?.party as RegisterParty };
      const change: Change[] = [{ verb: "move", from, to: { party: partyOfSigner(owner) }, share: [1, 2] }];
      return { number, version: ownerIndex + 1, name: "identify", change, applicant: partyOfSigner(owner) };
    });
    await registerSteps(registers, requests, [clerk, officer, senior, owner]);
  }
  let wall = 0;
  let processor = 0;
  for (let round = 0; round < rounds; round++) {
    const change = sellSmallShares([ana, ben], buyer);
    const requests = numbers.map((number): StepRequest => {
      return { number, version: 3 + round, name: "transfer", change, applicant: partyOfSigner(buyer) };
    });
    const cost = await registerSteps(registers, requests, [ana, ben, buyer, officer]);
    wall += cost.wallSeconds;
    processor += cost.cpuSeconds;
  }
  const change = sellSmallShares([ana, ben], buyer);
  const sales = numbers.map(
    (number): StepRequest => ({
      number,
      version: 3 + rounds,
      name: "transfer",
      change,
      applicant: partyOfSigner(buyer),
    }),
  );
  return [
    {
      name: "registers: steps with four approvals each, lodged, approved one by one, by 64 people, durable",
      row: "register sales with four approvals each",
      value: (rounds * titleCount) / wall,
      unit: "steps/s",
      limit: { name: "signature checks alone", value: checksPerSecond / 5 },
      target: { of: "ratio", atLeast: 0.04 },
    },
    {
      name: "registers: processor time of such a step",
      value: (processor / (rounds * titleCount)) * 1e6,
      unit: "µs",
    },
    await benchEngine(registers, path, sales, [buyer, ana, ben, officer]),
  ];
}

function sellSmallShares(owners: readonly Signer[], buyer: Signer): Change[] {
  const to = { party: partyOf(buyer.publicKey) };
  const share = [1, 64] as const;
  return owners.map(({ publicKey }) => ({ verb: "move", from: { party: partyOf(publicKey) }, to, share }));
}

/**
 * Times the rules engine alone, without a notary, on one thread. Every ledger's contract is compared with this engine.
 */
async function benchEngine(
  registers: Registers,
  path: string,
  requests: readonly StepRequest[],
  signers: readonly Signer[],
): Promise<Figure> {
  const rules = parseRules(registers.getRules("land").text);
  const store = await openRegisterStore(await openStorage(dataFolder(dirname(path))), { readOnly: true });
  const now = Math.floor(Date.now() / 1000);
  const applications = await Promise.all(
    requests.map(async ({ number: record, ...stepFields }, index) => {
      const stamp = { number: 1_000_000_000 + index, time: now };
      const step = {
        ...stepFields,
        register: "land",
        rules: rules.hash,
        record,
        instruments: ["1".repeat(64)],
        at: stamp,
      };
      const approvals = await Promise.all(signers.map((signer) => signApproval(stepHash(step), signer)));
      return { rules, record: (await readItems(store, "record", "land", [record])).get(record), step, approvals, now };
    }),
  );
  await store.close();
  const roundCount = 8;
  const decideAll = async (): Promise<void> => {
    for (const application of applications) {
      const outcome = await embeddedEngine.decide(application);
      if (outcome.decision !== "register") throw new Error(`the engine says ${outcome.decision}: ${outcome.message}`);
    }
  };
  for (let time = 0; time < 4; time++) await decideAll(); // warm-up
  const checkRate = measureVerifyRate("ES256");
  const { wallSeconds } = await measureTime(async () => {
    for (let time = 0; time < roundCount; time++) await decideAll();
  });
  return {
    name: "registers: the embedded engine, steps with four approvals each, on one thread",
    value: (roundCount * requests.length) / wallSeconds,
    unit: "steps/s",
    limit: { name: "their four P-256 checks, one thread", value: (checkRate + measureVerifyRate("ES256")) / 8 },
    target: { of: "value", atLeast: 1000 },
  };
}

/** Runs the tasks concurrently. Each simulated person starts the next task when their last one has finished. */
async function runConcurrently<Task, Result>(
  tasks: readonly Task[],
  run: (task: Task) => Promise<Result>,
): Promise<Result[]> {
  const queue = tasks.entries();
  const results = Array<Result>(tasks.length);
  const work = async (): Promise<void> => {
    for (const [index, task] of queue) results[index] = await run(task);
  };
  await Promise.all(Array.from({ length: concurrency }, work));
  return results;
}

/**
 * Takes all steps. Returns the notary's time only, without the parties' signing.
 * @param signers an official or a holder must come first, since the notary lists only a limited number of applications
 * that only strangers have signed
 */
async function registerSteps(
  registers: Registers,
  requests: readonly StepRequest[],
  signers: readonly Signer[],
): Promise<Awaited<ReturnType<typeof measureTime>>> {
  const { hash: rules } = registers.getRules("land");
  const drafts = requests.map(({ number: record, ...step }) =>
    encodeStep({ ...step, register: "land", rules, record, instruments: ["1".repeat(64)], at: { number: 0, time: 0 } }),
  );
  let applications: { readonly application: number; readonly step: string }[] = [];
  let { wallSeconds, cpuSeconds } = await measureTime(async () => {
    applications = await runConcurrently(drafts, (draft) => registers.lodge("land", draft, []));
  });
  for (const signer of signers) {
    const key = encodeBase64Url(encodeCoseKey(signer.publicKey));
    const approvals = await Promise.all(
      applications.map(async ({ application, step }) => {
        const { signature } = await signApproval(encodeHex(sha256(decodeBase64Url(step))), signer);
        return { application, approval: { key, signature: encodeBase64Url(signature) } };
      }),
    );
    const cost = await measureTime(async () => {
      const states = await runConcurrently(approvals, ({ application, approval }) =>
        registers.approve("land", application, approval),
      );
      const unexpected = states.find(({ state }) => state !== (signer === signers.at(-1) ? "registered" : "waiting"));
      if (unexpected !== undefined) throw new Error(`an application is ${unexpected.state}: ${unexpected.message}`);
    });
    wallSeconds += cost.wallSeconds;
    cpuSeconds += cost.cpuSeconds;
  }
  return { wallSeconds, cpuSeconds };
}
