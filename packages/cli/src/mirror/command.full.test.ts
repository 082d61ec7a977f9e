/** `attestry mirror`, and the commands that read a mirror with the notary gone. */
import assert from "node:assert/strict";
import { once } from "node:events";
import { copyFileSync, existsSync, globSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { mirrorLog } from "@attestry/core/mirror";
import { monitorLog } from "@attestry/core/monitor";
import { startMockS3 } from "../../../platform/test-kit/s3/mock.ts";
import { covered, readStatus } from "../../test-kit/anchors.ts";
import { fetchFrom, mirrorUrl, serveFolder } from "../../test-kit/mirror.ts";
import { type Json, nextLine, run, runJson, start, startNotary, temporaryHome } from "../../test-kit/program.ts";
import { openMirrorStore } from "./mirror-store.ts";

test("with the notary gone, verify, proof refresh and monitor get full answers from a folder on a web server", async (t) => {
  const home = temporaryHome(t);
  const notary = await startNotary(t, home, ["--anchor-every", "1"]);
  const own = `--server ${notary.url} --data ${notary.data}`;
  async function json(line: string): Promise<Json> {
    const { code, values } = await runJson(line.split(" "), { home });
    return { code, ...values[0] };
  }
  for (const name of ["a", "b", "secret-label"]) writeFileSync(join(home, name), `secret content ${name}`);
  assert.equal((await json(`notarize a b ${own}`)).code, 0);
  assert.equal((await json(`notarize secret-label --store --purpose secret-purpose ${own}`)).code, 0);
  const service = start(["mirror", notary.url, "--to", "site", "--every", "1", "--json"], { home });
  t.after(() => void service.kill("SIGKILL"));
  assert.equal(JSON.parse(await nextLine(service)).origin, notary.origin);
  copyFileSync(join(home, "b.proof"), join(home, "kept"));
  assert.equal((await json(`revoke b --reason error ${own}`)).code, 0);
  copyFileSync(join(home, "kept"), join(home, "b.proof"));
  await nextLine(service);
  service.kill("SIGKILL");
  await once(service, "exit");
  await covered(notary.url, (await readStatus(notary.url)).treeSize);
  // Repairing damaged files restores the page too, if the portal is built.
  const assets = globSync("site/assets/*", { cwd: home });
  for (const name of ["site/progress.json", ...assets.slice(0, 1)]) rmSync(join(home, name));
  const { asOf, code } = await json(`mirror ${notary.url} --to site`);
  assert.equal(globSync("site/assets/*", { cwd: home }).length, assets.length);
  assert.deepEqual([code, (await json(`mirror ${notary.url} --to a`)).code], [0, 2]);
  const refused = await json(`mirror ${notary.url} --to .`);
  assert.deepEqual([refused.code, existsSync(join(home, "progress.json"))], [2, false], "a folder with other files");
  await t.test("a mirror in a bucket gets the same files, with the HTTP headers for serving them", async (t) => {
    const headers = new Map<string, unknown[]>();
    const s3 = await startMockS3(t, {
      intercept: ({ method, key, headers: sent }) =>
        void (method === "PUT" && headers.set(key, [sent["content-type"], sent["cache-control"]])),
    });
    const store = await openMirrorStore(`${s3.url}/county`, s3.env);
    await store.put("notes.txt", Uint8Array.of(1));
    await assert.rejects(mirrorLog({ url: notary.url, store }), /not a mirror's/);
    await store.remove("notes.txt");
    await mirrorLog({ url: notary.url, store });
    assert.deepEqual([...headers].at(-1), ["county/log/checkpoint", ["text/plain; charset=utf-8", "no-cache"]]);
    const [page = ""] = (await store.list("data")).filter((name) => name.endsWith(".map"));
    assert.match(String(headers.get(`county/${page}`)), /immutable/);
    assert.equal((await monitorLog({ url: mirrorUrl, fetch: fetchFrom(store) })).verdict, "consistent");
    await store.remove(page);
    assert.equal(await store.get(page), undefined);
  });
  await notary.stop();
  assert.equal((await json(`mirror ${notary.url} --to site`)).code, 3);

  const missing: string[] = [];
  const url = await serveFolder(t, join(home, "site"), (path) => missing.push(path));
  const [a, b] = (await runJson(["verify", "a", "b", "--server", url], { home })).values;
  assert.deepEqual(
    [a.verdict, a.currentAsOf, a.unanswered, b.verdict, b.mirrorAsOf],
    ["verified", asOf, undefined, "revoked", asOf],
  );
  copyFileSync(join(home, "a"), join(home, "alone"));
  const { stdout } = await run(["verify", "alone", "--server", url, "--verbose"], { home });
  assert.match(stdout, /verified, current as of .*The mirror is \d+ \w+ old.*proof from +the mirror at.*anchors/s);
  assert.match(stdout, /did not sign the search that found this entry/);
  writeFileSync(join(home, "unknown"), "never registered");
  const unknown = await json(`verify unknown --server ${url}`);
  assert.deepEqual([unknown.verdict, unknown.unsignedSearch, a.unsignedSearch], ["not_found", true, undefined]);
  assert.match(unknown.summary, /lists no entry .* the server left its entry out, or it was never registered/);
  const refreshed = await json(`proof refresh a.proof b.proof --server ${url}`);
  assert.deepEqual([refreshed.code, refreshed.currentAsOf, refreshed.anchors > 0], [0, asOf, true]);
  assert.equal((await json("verify b --offline")).verdict, "revoked");
  const report = await json(`monitor ${url} --state m.json`);
  assert.deepEqual([report.verdict, report.mirrorAsOf, report.anchors.length > 0], ["consistent", asOf, true]);
  const status = await run(["status", "--server", url], { home });
  assert.match(status.stdout, /This is a mirror, which only verifies. The mirror is \d+ \w+ old/);
  assert.deepEqual(missing, []);
  assert.match((await run(["notarize", "unknown", "--server", url], { home })).stderr, /It may be a mirror/);
  for (const file of globSync("site/{data,log,v1}/**", { cwd: home, withFileTypes: true }).filter((one) =>
    one.isFile(),
  ))
    assert.doesNotMatch(readFileSync(join(file.parentPath, file.name), "latin1"), /secret.(content|label|purpose)/);
});
