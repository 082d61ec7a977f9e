/** The calls that sign a statement about a file, and save its proof. */
import assert from "node:assert/strict";
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { openSealedPdf, sha256 } from "@attestry/core";
import { testPdf } from "../../../core/test-kit/pdf.ts";
import { loadKey, notarize, revoke, seal } from "../../src/library/index.ts";
import type { Office } from "../lost/trial.ts";
import type { Json } from "../program.ts";
import { assertProves } from "./downloads.ts";
import type { Call, CallScenario } from "./trial.ts";

type Runner = (file: string, office: Office) => Call["run"];

const command =
  (line: string): Runner =>
  (file) =>
    `${line} ${file}`;

const library =
  (call: (path: string, options: Json) => Promise<unknown>, options: object = {}): Runner =>
  (file, { home }) =>
  async ({ server, data }) =>
    call(join(home, file), { ...options, server, data, key: await loadKey(undefined, { data }) });

/** @param suffix of the file that gets the proof */
function proving(suffix: string, runner: Runner): CallScenario {
  return async (office, id) => {
    const content = testPdf(id);
    const path = join(office.home, id + suffix);
    return {
      run: runner(office.write(`${id}.pdf`, content), office),
      isLive: true,
      async check({ isSuccess }) {
        if (!isSuccess && !existsSync(path)) return;
        const saved = readFileSync(path);
        await assertProves(office, openSealedPdf(saved)?.proof ?? saved, sha256(content));
      },
    };
  };
}

function revoking(runner: Runner): CallScenario {
  return async (office, id) => {
    await office.must(`notarize ${office.write(id)} --subject ${id}`);
    await office.must(`notarize ${id} --subject ${id} --force`);
    const issuer = encodeURIComponent((await office.get(`/v1/entries?subject=${id}`)).entries[0].issuer);
    return {
      run: runner(id, office),
      isLive: true,
      async check({ isSuccess }) {
        const { entries } = await office.get(`/v1/entries?issuer=${issuer}&limit=5`);
        const start = entries.findIndex(({ relation }: Json) => relation === undefined);
        assert.ok(!isSuccess || start > 0, "it revokes nothing");
        for (const { subject } of entries.slice(0, start)) assert.equal(subject, id, "it revokes another file");
      },
    };
  };
}

export const statementCalls: Readonly<Record<string, CallScenario>> = {
  notarize: proving(".pdf.proof", command("notarize")),
  "notarize, with --store": proving(".pdf.proof", command("notarize --store")),
  "notarize()": proving(".pdf.proof", library(notarize)),
  seal: proving(".sealed.pdf", command("seal")),
  "seal()": proving(".sealed.pdf", library(seal)),
  revoke: revoking(command("revoke --reason void")),
  "revoke()": revoking(library(revoke, { reason: "void" })),
};
