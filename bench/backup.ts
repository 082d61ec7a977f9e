/**
 * Measures the backup of changes: whether its cost follows the change or the office, and what it takes from registering.
 * All costs are processor time, which other programs on the machine hardly affect.
 */
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { readLastBackupTime } from "../packages/platform/src/folder/last-backup.ts";
import { backUp } from "../packages/server/src/app/backup/backup.ts";
import { openIncrementWriter } from "../packages/server/src/app/backup/increments/increment-writer.ts";
import { readLastIncrement } from "../packages/server/src/app/backup/repository/increment.ts";
import { openRepository } from "../packages/server/src/app/backup/repository/repository.ts";
import { type Bench, type Figure, measureTime, median } from "./figure.ts";
import {
  childPidsOf,
  loadLocalSigner,
  makeStatements,
  processorSeconds,
  type RunningNotary,
  startNotary,
} from "./notary-process.ts";
import { registerBatches, registerSingles } from "./registration.ts";

const quietOptions = ["--no-ledger", "--audit-every", "off"];
const incrementsPerMinute = 4;
const statementsPerIncrement = 50;

export const benchBackup: Bench = async ({ folder, quick }) => [
  ...(await measureGrowth(folder, quick ? 8000 : 50_000)),
  await measureRegistering(folder, quick ? 3 : 7),
];

async function measureGrowth(folder: string, smallSize: number): Promise<Figure[]> {
  const options = { data: join(folder, "backup-growth"), location: join(folder, "backup-growth-to"), isFollowed: true };
  const notary = await startNotary(options.data, quietOptions);
  const signer = loadLocalSigner(options.data);

  async function measureMinute(addedEntries: number): Promise<{ milliseconds: number; kilobytes: number }> {
    await registerBatches(notary, await makeStatements(signer, addedEntries));
    await backUp(options);
    using writer = openIncrementWriter(options);
    await writer.write(); // the first one after a snapshot compares everything
    const [seconds, bytes]: [number[], number[]] = [[], []];
    for (let round = 0; round < 15; round++) {
      await registerSingles(notary, await makeStatements(signer, statementsPerIncrement), 1);
      seconds.push((await measureTime(async () => bytes.push((await writer.write()).bytesWritten))).cpuSeconds);
    }
    return {
      milliseconds: median(seconds) * incrementsPerMinute * 1000,
      kilobytes: (median(bytes) * incrementsPerMinute) / 1000,
    };
  }

  try {
    const small = await measureMinute(smallSize);
    const large = await measureMinute(9 * smallSize);
    const toFigure = (member: keyof typeof small, unit: string): Figure => ({
      name: `a minute's backup of ${incrementsPerMinute * statementsPerIncrement} statements, at ${10 * smallSize} entries`,
      value: large[member],
      unit,
      limit: { name: "at a tenth of the size", value: small[member] },
      target: { of: "ratio", atMost: 2 },
    });
    return [toFigure("milliseconds", "processor ms"), toFigure("kilobytes", "kB")];
  } finally {
    await notary.stop();
  }
}

/** In each pair, both notaries get the same work at the same time. A pair ends when the backup has that work. */
async function measureRegistering(folder: string, pairs: number): Promise<Figure> {
  await using cleanup = new AsyncDisposableStack();
  const location = join(folder, "backup-with-to");
  const start = async (data: string, extraOptions: readonly string[]) => {
    const notary = cleanup.adopt(await startNotary(data, [...quietOptions, ...extraOptions]), ({ stop }) => stop());
    return { ...notary, data, signer: loadLocalSigner(data) };
  };
  const backedUp = await start(join(folder, "backup-with"), ["--backup-to", location]);
  const plain = await start(join(folder, "backup-without"), []);
  while (readLastBackupTime(backedUp.data) === undefined) await sleep(200);
  const repository = await openRepository({ location }, "read");
  const costOf = ({ pid }: RunningNotary): number =>
    [pid, ...childPidsOf(pid)].reduce((sum, id) => sum + processorSeconds(id), 0);

  async function runPair(count: number): Promise<{ withBackup: number; without: number }> {
    const [statements, otherStatements] = [
      await makeStatements(backedUp.signer, count),
      await makeStatements(plain.signer, count),
    ];
    const before = { withBackup: costOf(backedUp), without: costOf(plain) };
    await Promise.all([registerSingles(backedUp, statements, 64), registerSingles(plain, otherStatements, 64)]);
    const size = Number((await (await fetch(`${backedUp.url}/log/checkpoint`)).text()).split("\n")[1]);
    while (!(((await readLastIncrement(repository, 1))?.treeSize ?? 0) >= size)) await sleep(200);
    return {
      withBackup: count / (costOf(backedUp) - before.withBackup),
      without: count / (costOf(plain) - before.without),
    };
  }

  await runPair(2000); // warm-up
  const rates = [];
  for (let pair = 0; pair < pairs; pair++) rates.push(await runPair(6000));
  return {
    name: "registration one by one, with the backup of changes",
    row: "register one by one during continuous backup",
    value: median(rates.map(({ withBackup }) => withBackup)),
    unit: "per processor second",
    limit: { name: "without a backup", value: median(rates.map(({ without }) => without)) },
    target: { of: "ratio", atLeast: 0.85 },
  };
}
