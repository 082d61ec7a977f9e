import assert from "node:assert/strict";
import { once } from "node:events";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { register } from "../../../portal/test-kit/records.ts";
import { startTestServer } from "../../../server/test-kit/notary.ts";
import { serve } from "../../test-kit/http.ts";
import { run, runJson, temporaryHome } from "../../test-kit/program.ts";
import { createFailFastFetch } from "./fail-fast-fetch.ts";

/** A fake `fetch` that answers at once, except for requests to /silent, which it never answers. */
function createNotary(): { asked: string[]; send: typeof fetch } {
  const asked: string[] = [];
  const send: typeof fetch = async (url, init) => {
    asked.push(new URL(String(url)).pathname);
    if (asked.at(-1) !== "/silent") return new Response();
    await once(init?.signal as AbortSignal, "abort");
    throw init?.signal?.reason;
  };
  return { asked, send };
}

test("a silent notary is waited for once; one that answers other requests is still asked", async () => {
  const { asked, send } = createNotary();
  const ask = createFailFastFetch(() => {}, send);
  const timeOut = async (meanwhile?: () => Promise<unknown>): Promise<void> => {
    const time = new AbortController();
    const waiting = ask("https://notary.example/silent", { signal: time.signal });
    await meanwhile?.();
    time.abort();
    await assert.rejects(waiting, { code: "UNAVAILABLE_TIMEOUT", message: /--timeout/ });
  };
  await timeOut(() => ask("https://notary.example/other"));
  await ask("https://notary.example/next");
  await timeOut();
  await assert.rejects(ask("https://notary.example/last"), { code: "UNAVAILABLE_TIMEOUT" });
  assert.deepEqual(asked, ["/silent", "/other", "/next", "/silent"]);
});

test("a wait of several seconds is reported to the user, once", (t) => {
  t.mock.timers.enable({ apis: ["setTimeout"] });
  const onSlow = t.mock.fn();
  const ask = createFailFastFetch(onSlow, () => new Promise(() => {}));
  for (const path of ["one", "two"]) ask(`https://notary.example/${path}`);
  t.mock.timers.tick(1000);
  assert.equal(onSlow.mock.callCount(), 0);
  t.mock.timers.tick(5000);
  assert.equal(onSlow.mock.callCount(), 1);
});

test("a verdict without the notary's answer says so at its start, in JSON and in the last line", async (t) => {
  const server = await startTestServer(t);
  const home = temporaryHome(t);
  for (const name of ["a.pdf", "b.pdf"]) {
    const { file, proof } = await register(server);
    writeFileSync(join(home, name), file.buffer);
    writeFileSync(join(home, `${name}.proof`), proof.buffer);
  }
  const silent = ["--server", await serve(t, () => new Promise(() => {})), "--timeout", "1"];
  const [text, json] = await Promise.all([
    run(["verify", "a.pdf", "b.pdf", ...silent], { home }),
    runJson(["verify", "a.pdf", ...silent], { home }),
  ]);
  assert.match(text.stdout, /^\? a\.pdf: verified, REVOCATION NOT CHECKED\. .* did not answer in time\./);
  assert.match(text.stdout, /\n2 files: 2 with an unknown result \(REVOCATION NOT CHECKED for 2\)\.\n$/);
  assert.deepEqual([json.code, json.values[0].verdict, json.values[0].unanswered], [3, "verified", true]);
  assert.match(json.values[0].summary, /may have been revoked or replaced since/);
});
