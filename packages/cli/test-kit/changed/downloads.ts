/** The calls that save what a notary serves. */
import assert from "node:assert/strict";
import { hash } from "node:crypto";
import { existsSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { openSealedPdf, parseProofFile, parseTrustFile, sha256, verify } from "@attestry/core";
import { createRegisterClient, createRegisterDataClient, createVaultClient } from "@attestry/core/client";
import { isInLog } from "@attestry/core/client/judge";
import { download } from "../../src/library/index.ts";
import { birth, certifiedBirth, imported, sale, title } from "../lost/register.ts";
import type { Office } from "../lost/trial.ts";
import { stored } from "../lost/vault.ts";
import type { Json } from "../program.ts";
import { type Change, editAnswers, parseBody, swapAll } from "./changes.ts";
import type { Call, CallScenario, Outcome } from "./trial.ts";

export function findAnswer({ exchanges }: Outcome, route: RegExp): Json {
  return parseBody(exchanges.findLast((one) => route.test(one.route)) ?? assert.fail(`no answer to ${route}`));
}

/** A proof has parts that nobody signs, so it is compared by what it proves. */
export async function assertProves(office: Office, proof: Uint8Array | undefined, digest: Uint8Array): Promise<void> {
  const trust = await office.once("trust", async () => parseTrustFile(JSON.stringify(await office.get("/trust.json"))));
  assert.ok(proof !== undefined, "it saves no proof");
  assert.deepEqual([...parseProofFile(proof).statement.digest], [...digest], "it saves another file's proof");
  assert.ok(isInLog(await verify({ proof, trust })), "it saves a proof that does not hold");
}

/** The call saves the same files as with honest answers, or fails and saves none. */
function savesSameFiles(office: Office): Call["check"] {
  return async ({ isSuccess, files }, honest) => {
    assert.ok(honest.files.size > 0);
    if (!isSuccess) return assert.equal(files.size, 0, "it fails, but leaves a file");
    for (const [path, expected] of honest.files) {
      const saved = files.get(path) ?? assert.fail(`it does not save ${path}`);
      if (saved.equals(expected)) continue;
      if (path.endsWith(".proof")) await assertProves(office, saved, parseProofFile(expected).statement.digest);
      else {
        const pages = openSealedPdf(expected)?.original ?? assert.fail(`it saves another ${path}`);
        const sealed = openSealedPdf(saved) ?? assert.fail(`it saves another ${path}`);
        assert.deepEqual(sha256(sealed.original), sha256(pages), "it saves other pages");
        await assertProves(office, sealed.proof, sha256(pages));
      }
    }
  };
}

function saving(prepare: (office: Office, id: string) => Promise<string>): CallScenario {
  return async (office, id) => ({ run: await prepare(office, id), check: savesSameFiles(office) });
}

function returning(prepare: (office: Office, id: string) => Promise<Call["run"]>): CallScenario {
  return async (office, id) => ({
    run: await prepare(office, id),
    check: ({ isSuccess, shown }, honest) => assert.ok(!isSuccess || shown === honest.shown, "it returns another"),
  });
}

function gettingBy(nameOf: (file: string, object: string) => string): CallScenario {
  return async (office, id) => {
    const object = await stored(office, id);
    const relabel = editAnswers("", /objects\/_ /, (answer) => Object.assign(answer, { id: object }));
    return {
      run: `vault get ${nameOf(id, object)} --out out/copy --purpose case`,
      check: savesSameFiles(office),
      attacks: (twin) =>
        [/./, /objects\/_( |\/export)/].map((routes) => ({
          name: `the twin is served under the requested id, at ${routes}`,
          apply: (one) =>
            routes.test(one.route) ? relabel.apply({ ...one, body: swapAll(twin.exchanges).apply(one) }) : one.body,
        })),
    };
  };
}

/** An application with the signed document ID, and the later one ID-later. */
async function withDocuments(office: Office, id: string): Promise<number> {
  await imported(office, id);
  const { application } = await office.must(`register apply ${sale(id).replace("deed", office.write(id))} --store`);
  await office.must(`register documents land ${application} --add ${office.write(`${id}-later`)} --key clerk.pem`);
  return application;
}

const relabeling: Change = editAnswers("a later file is called signed", /documents /, ({ documents }) => {
  for (const document of documents) document.signed = true;
});

/** The folder is what a summary in the log lists, as docs/format/export.md says. */
async function assertWholeExport(office: Office, { files }: Outcome): Promise<void> {
  const summary = files.get("export.json") ?? assert.fail("it has no summary");
  await assertProves(office, files.get("export.json.proof"), sha256(summary));
  const lines = String(files.get("inventory.jsonl")).split("\n").slice(0, -1);
  const chain = lines.reduce((text, line) => hash("sha256", `${text}\n${line}\n`), "");
  assert.equal(chain, JSON.parse(String(summary)).inventory, "its inventory is not the signed one");
  const unread = new Map([...files].filter(([path]) => path.includes("/")));
  for (const { path, size, sha256: expected, head = "" } of lines.map((line) => JSON.parse(line))) {
    const rest = unread.get(path) ?? assert.fail(`it lacks ${path}`);
    const piece = Buffer.concat([Buffer.from(head, "base64"), rest.subarray(0, size)]);
    assert.equal(hash("sha256", piece), expected, `${path} differs`);
    unread.set(path, rest.subarray(size));
  }
  for (const [path, rest] of unread) assert.equal(rest.length, 0, `${path} has unlisted bytes`);
}

export const downloadCalls: Readonly<Record<string, CallScenario>> = {
  // It reads everything that the other scenarios add, so it comes first.
  async export(office, id) {
    await stored(office, id);
    const editPages = (name: string, edit: (page: Json) => unknown): Change => editAnswers(name, /v1\/export/, edit);
    return {
      run: "export out",
      async check(outcome) {
        if (outcome.isSuccess) return assertWholeExport(office, outcome);
        assert.doesNotMatch(String(outcome.files.get("README.html")), /export is complete/, "it looks complete");
      },
      attacks: () => [
        editPages("the stored files are left out", (page) => {
          page.parts = page.parts.filter(({ object }: Json) => object === undefined);
        }),
        editPages("the summary is rewritten", ({ summary }) => {
          if (summary) summary.text = summary.text.replace('"cases": 0', '"cases": 7');
        }),
      ],
    };
  },

  "vault get, by proof": gettingBy((file) => `${file}.proof`),
  "vault get, by hash": gettingBy((file) => `sha256:${hash("sha256", file)}`),
  "vault get, by id": gettingBy((_, object) => object),
  async "download()"(office, id) {
    await stored(office, id);
    const out = join(office.home, `${id}.copy`);
    return {
      reset: () => rmSync(out, { force: true }),
      run: ({ server, data }) => download(join(office.home, id), { server, data, token: office.token, out }),
      check: () => assert.ok(!existsSync(out) || readFileSync(out, "utf8") === id, "it saves another file"),
    };
  },
  "VaultClient.export": returning(async (office, id) => {
    await stored(office, id);
    return async ({ server }) => {
      const content = await createVaultClient({ url: server, token: office.token }).export(hash("sha256", id), "case");
      return Buffer.concat(await Array.fromAsync(content)).toString();
    };
  }),

  "register documents": async (office, id) => ({
    run: `register documents land ${await withDocuments(office, id)} --out out --key officer.pem`,
    attacks: () => [relabeling],
    check(outcome, honest) {
      const { isSuccess, files, shown } = outcome;
      if (!isSuccess) return assert.equal(files.size, 0, "it fails, but leaves a file");
      const signed = [...shown.matchAll(/^out\/(.*?) {2}\d+ bytes.*signed with the change$/gm)];
      if (outcome === honest) assert.equal(signed.length, 1);
      for (const [, path = ""] of signed) assert.equal(String(files.get(path)), id, "it calls another file signed");
    },
  }),
  async "RegisterClient.documents"(office, id) {
    const number = await withDocuments(office, id);
    return {
      run: ({ server }) => createRegisterClient({ url: server, token: office.token }).documents("land", number),
      attacks: () => [relabeling],
      check({ isSuccess, shown }) {
        for (const document of isSuccess ? JSON.parse(shown) : [])
          assert.ok(!document.signed || document.sha256 === hash("sha256", id), "it calls another file signed");
      },
    };
  },

  "register extract": saving(async (office, id) => `register extract ${await title(office, id)} --out out/a.pdf`),
  "RegisterClient.extract": returning(async (office, id) => {
    await imported(office, id);
    return async ({ server }) =>
      hash("sha256", (await createRegisterClient({ url: server, token: office.token }).extract("land", id)).pdf);
  }),
  async "register certificate"(office, id) {
    const record = await certifiedBirth(office, id);
    const pdf = Buffer.from((await createRegisterClient(office).extract("births", id)).pdf).toString("base64");
    return {
      run: `register certificate ${record} --out out/a.pdf`,
      check: savesSameFiles(office),
      attacks: () => [editAnswers("it is an extract", /certificate/, (answer) => Object.assign(answer, { pdf }))],
    };
  },
  async "register credential"(office, id) {
    const record = await birth(office, id);
    const { credential, proof } = await createRegisterDataClient(office).credential("births", id);
    const serve = (name: string, edit: (answer: Json) => object): Change =>
      editAnswers(name, /credentials/, (answer) => Object.assign(answer, edit(answer)));
    return {
      run: `register credential ${record} --holder-key owner.pem --out out/a`,
      check: savesSameFiles(office),
      attacks: () => [
        serve("it is bound to no key", () => ({ credential, proof: Buffer.from(proof).toString("base64") })),
        serve("a part is left out", (answer) => ({ credential: answer.credential.replace(/~[\w-]+~/, "~") })),
      ],
    };
  },

  async "find, by content"(office, id) {
    await office.must(`notarize ${office.write(id)}`);
    return { run: `find ${id} --save out/a.proof`, check: savesSameFiles(office), hasWholeStatus: true };
  },
  "find, by record number": saving(async (office, id) => {
    await office.must(`notarize ${office.write(id)} --subject ${id}`);
    return `find --subject ${id} --save out/a.proof`;
  }),

  "proof absence": saving(async (_, id) => `proof absence land ${id} --out out/a`),
  async "proof refresh"(office, id) {
    await office.must(`notarize ${office.write(id)}`);
    const path = join(office.home, `${id}.proof`);
    const proof = readFileSync(path);
    return {
      run: `proof refresh ${id}`,
      reset: () => writeFileSync(path, proof),
      check: () => assertProves(office, readFileSync(path), sha256(Buffer.from(id))),
    };
  },
};
