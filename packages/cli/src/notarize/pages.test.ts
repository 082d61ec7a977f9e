import assert from "node:assert/strict";
import { once } from "node:events";
import { cpSync, mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createServer, type IncomingMessage, request as sendRequest } from "node:http";
import type { AddressInfo } from "node:net";
import { dirname, join } from "node:path";
import { test } from "node:test";
import { testPdf } from "../../../core/test-kit/pdf.ts";
import { runJson, start, startSuite } from "../../test-kit/program.ts";
import { hashFile } from "../files/hash-file.ts";
import { writeProof } from "./file-outcome.ts";

const { home, notary, notaryArgs } = await startSuite(["--no-ledger"]);

function write(name: string, content: string | Uint8Array = name): string {
  mkdirSync(dirname(join(home, name)), { recursive: true });
  writeFileSync(join(home, name), content);
  return name;
}

/** Runs the command, and counts its files by their status or error. */
async function count(...args: string[]): Promise<Record<string, number>> {
  const { code, values } = await runJson([...args, ...notaryArgs], { home });
  const results = Object.entries(Object.groupBy(values, ({ status, error }) => error?.code ?? status));
  assert.equal(
    code !== 0,
    values.some(({ error }) => error !== undefined),
  );
  return Object.fromEntries(results.map(([result, files = []]) => [result, files.length]));
}

for (const [way, command, extension] of [
  ["notarize", ["notarize"], "txt"],
  ["store", ["notarize", "--store"], "txt"],
  ["seal", ["seal"], "pdf"],
] as const) {
  const page = (name: string): string => write(`${way}/${name}.${extension}`, testPdf(`${way} ${name}`));

  test(`${way}: pages that come together share a number, and a later file must be declared`, async () => {
    const done = way === "seal" ? "sealed" : "notarized";
    const args = [...command, "--subject", way];
    assert.deepEqual(await count(...args, page("1"), page("2"), page("3")), { [done]: 3 });

    const { values } = await runJson([...args, page("4"), ...notaryArgs], { home });
    assert.match(values[0].error.message, /--add-page.*--supersedes/);
    assert.deepEqual(await count(...args, page("1"), page("4")), { already: 1, POLICY_NUMBER_TAKEN: 1 });
    assert.deepEqual(await count(...args, page("4"), "--add-page"), { [done]: 1 });
  });
}

test("a document may need several requests, and an interrupted run can be repeated", async () => {
  const pages = Array.from({ length: 600 }, (_, number) => write(`book/${1000 + number}.txt`));
  // An interrupted run may have registered any of its batches, with or without writing their proofs.
  await count("notarize", ...pages.slice(-2), "--subject", "book");
  rmSync(join(home, `${pages.at(-1)}.proof`));

  assert.deepEqual(await count("notarize", "book", "--subject", "book"), { notarized: 599, already: 1 });
});

test("a row that is added to a list later does not pass for a page", async () => {
  const rows = ["file,record", `${write("bills/first")},bill 1`];
  assert.deepEqual(await count("notarize", "--list", write("bills.csv", rows.join("\n"))), { notarized: 1 });

  rows.push(`${write("bills/second")},bill 1`);
  assert.deepEqual(await count("notarize", "--list", write("bills.csv", rows.join("\n"))), {
    already: 1,
    POLICY_NUMBER_TAKEN: 1,
  });
});

for (const [way, ...args] of [
  ["--store", "--store"],
  ["--force", "--force"],
  ["a new --out", "--out", "elsewhere"],
])
  test(`with ${way}, rows that are added before or after a notarized row do not pass for pages`, async () => {
    const [first, later, last] = ["first", "later", "last"].map((name) => `${write(`${way}/${name}`)},bill ${way}`);
    const list = (...rows: unknown[]): string => write("more-bills.csv", ["file,record", ...rows].join("\n"));
    await count("notarize", "--list", list(first));

    assert.deepEqual(await count("notarize", "--list", list(first, later), ...args), {
      notarized: 1,
      POLICY_NUMBER_TAKEN: 1,
    });
    assert.equal((await count("notarize", "--list", list(later, first, last), ...args))["POLICY_NUMBER_TAKEN"], 2);
  });

for (const store of [[], ["--store"]])
  test(`a run of --list ${store} that was stopped between a document's pages can be repeated`, async (t) => {
    const name = `stopped${store}`;
    const rows = [1, 2, 3, 4, 5, 6].map((page) => `${write(`${name}/${page}`, `${name} ${page}`)},${name} ${page % 2}`);
    const args = ["notarize", "--list", write(`${name}.csv`, ["file,record", ...rows].join("\n")), ...store];

    let isStopped = false;
    const proxy = createServer((request, response) => {
      const { url, method, headers } = request;
      if (url?.includes("addPage=true") && !isStopped) {
        isStopped = true;
        return void stopped.kill("SIGKILL");
      }
      const forward = (answer: IncomingMessage) =>
        answer.pipe(response.writeHead(answer.statusCode ?? 502, answer.headers));
      request.pipe(sendRequest(notary.url + url, { method, headers }, forward));
    }).listen(0, "127.0.0.1");
    t.after(() => proxy.close().closeAllConnections());
    await once(proxy, "listening");
    const where = ["--server", `http://127.0.0.1:${(proxy.address() as AddressInfo).port}`, "--data", notary.data];
    const env = { ATTESTRY_TOKEN: readFileSync(join(notary.data, "admin.token"), "utf8").trim() };
    const stopped = start([...args, ...where], { home, env });
    await once(stopped, "exit");
    rmSync(join(home, `${name}/2.proof`));

    const { code, values } = await runJson([...args, ...where], { home, env });
    assert.deepEqual([isStopped, code, values.length], [true, 0, 6]);
  });

test("in a list, a swapped page is refused although its neighbor is unchanged", async () => {
  const night = (name: string, secondPage: string): string => {
    const rows = [
      `${write(`${name}/a`, "page 1")},7`,
      `${write(`${name}/b`, secondPage)},7`,
      `${write(`${name}/c`)},${name}`,
    ];
    return write(`${name}.csv`, ["file,record", ...rows].join("\n"));
  };
  assert.deepEqual(await count("notarize", "--list", night("monday", "page 2")), { notarized: 3 });
  assert.deepEqual(await count("notarize", "--list", night("tuesday", "swapped")), {
    notarized: 2,
    POLICY_NUMBER_TAKEN: 1,
  });

  write("monday/b", "edited");
  assert.deepEqual(await count("notarize", "--list", "monday.csv", "--force"), {
    notarized: 2,
    POLICY_NUMBER_TAKEN: 1,
  });
});

test("a proof that another run has written meanwhile, for a file of the same name, is not overwritten", async () => {
  await count("notarize", write("east/scan001"), "--out", "proofs");
  const proofPath = join(home, "proofs/scan001.proof");
  const proof = readFileSync(proofPath);

  const file = { path: join(home, write("west/scan001")), relativePath: "scan001" };
  const { digest } = await hashFile(file.path);
  const registration = { index: 1, proof: Buffer.from("the other proof") };
  const outcome = writeProof(file, dirname(proofPath), digest, registration, { keepsOtherProof: true });
  assert.deepEqual([outcome.status, readFileSync(proofPath)], ["failed", proof]);
});

test("a folder whose manifest was replaced or revoked gets a new one with --reason", async () => {
  write("case/a.txt");
  await count("notarize", "case", "--manifest");
  cpSync(join(home, "case"), join(home, "restored"), { recursive: true });
  write("case/b.txt");
  await count("notarize", "case", "--manifest");
  await count("revoke", "case/attestry-manifest.txt", "--reason", "incomplete");

  for (const folder of ["restored", "case"]) {
    write(`${folder}/c.txt`);
    const results = await count("notarize", folder, "--manifest", "--reason", "a new start");
    assert.equal(results["notarized"], 2, `${folder}: ${JSON.stringify(results)}`);
    assert.equal((await runJson(["verify", folder, ...notaryArgs], { home })).code, 0);
  }
});

test("the manifest of a restored folder replaces the newest manifest, which the refusal names", async () => {
  const verify = async (folder: string) => (await runJson(["verify", folder, ...notaryArgs], { home })).code;
  const renew = (folder: string, ...args: string[]) =>
    runJson(["notarize", folder, "--manifest", ...args, ...notaryArgs], { home });
  write("suit/a.txt");
  await renew("suit", "--subject", "CASE-1");
  for (const copy of ["suit-backup", "suit-interrupted"])
    cpSync(join(home, "suit"), join(home, copy), { recursive: true });
  write("suit/b.txt");
  await renew("suit");
  write("suit/c.txt");
  const { index } = (await renew("suit")).values.at(-1);

  const refusal = (await renew("suit-backup")).values.at(-1).error.message;
  assert.equal((await renew("suit-backup", "--reason", "restored")).code, 0);
  assert.deepEqual([await verify("suit-backup"), await verify("suit")], [0, 1]);
  assert.match(refusal, new RegExp(`newer manifest is in force \\(entry ${index}\\).*--reason`));

  // The newest manifest now has the very content that this folder's manifest will have.
  assert.equal((await renew("suit-interrupted", "--reason", "repeated")).code, 0);
  assert.equal(await verify("suit-interrupted"), 0);
});

test("the manifest of another folder that shares --out is not replaced", async () => {
  for (const name of ["north/a.txt", "south/b.txt"]) write(name);
  await count("notarize", "north", "--manifest", "--out", "cases");

  const results = await count("notarize", "south", "--manifest", "--out", "cases", "--reason", "it asked for one");
  assert.deepEqual(results, { notarized: 1, VERIFY_DIGEST: 1 });
});
