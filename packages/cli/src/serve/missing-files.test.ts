import assert from "node:assert/strict";
import { readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { createAccessClient, createNotaryClient } from "@attestry/core/client";
import { issue, pem } from "../../../core/test-kit/certificates.ts";
import { run, startNotary, temporaryHome } from "../../test-kit/program.ts";

test("a policy, an authority's roots or a PDF key that has gone missing does not block a start, and is a finding", async (t) => {
  const home = temporaryHome(t);
  const vkey = "a.example.org+f6df87a7+BHK6Jrd27D6Y2Yo0qPtQhZzYokhX2cogwQ3UgNP72aSr";
  writeFileSync(join(home, "policy"), `witness w ${vkey} http://127.0.0.1:1\nquorum w\n`);
  writeFileSync(join(home, "roots.pem"), pem((await issue({ subject: "CN=Root" })).der));
  const options = ["--no-ledger", "--witness-policy", "policy", "--tsa", "http://127.0.0.1:1=roots.pem"];
  const pdfOptions = ["--pdf-certificate", "roots.pem", "--pdf-key", "gone.key"];
  const refusalOf = async (...args: string[]): Promise<string> =>
    (await run(["up", "--data", "notary", "--port", "0", ...args], { home })).stderr;
  assert.match(await refusalOf(...options, ...pdfOptions), /gone\.key/, "at a first start it is a mistyped name");
  await (await startNotary(t, home, options)).stop();

  writeFileSync(join(home, "policy"), "no policy");
  assert.match(await refusalOf(...options), /--witness-policy policy/, "a mistake is refused, and replaces no copy");
  assert.match(await refusalOf("--no-ledger", "--witness-policy", "other"), /other cannot be read/);
  for (const name of ["policy", "roots.pem"]) rmSync(join(home, name));
  const { url, data } = await startNotary(t, home, [...options, ...pdfOptions]);
  const token = readFileSync(join(data, "admin.token"), "utf8").trim();
  const { items } = await createAccessClient({ url, token }).checks();
  assert.deepEqual(
    items.filter(({ check }) => ["files", "pdf"].includes(check)).map(({ code, about }) => [code, about]),
    [
      ["file-missing", "policy"],
      ["file-missing", "roots.pem"],
      ["pdf-missing", undefined],
    ],
  );
  const { witnesses, anchoring } = await createNotaryClient({ url, token }).status();
  assert.deepEqual([witnesses?.length, anchoring?.places.length], [1, 1]);
});
