/** The command line and the portal must give the same verdict: each case runs against both. */
import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { createServer, request } from "node:http";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import type { VouchedBy } from "@attestry/core";
import { openPage, startPortal } from "../../../portal/test-kit/browser.ts";
import { chromiumPath } from "../../../portal/test-kit/chromium.ts";
import { register, relationTo, type TestFile, testFile } from "../../../portal/test-kit/records.ts";
import { startTestServer, type TestServer } from "../../../server/test-kit/notary.ts";
import { run, runJson, temporaryHome } from "../../test-kit/program.ts";

/** The verdict as a user sees it. */
interface Told {
  /** The page's outcome, or the command's verdict. */
  readonly verdict: string;
  readonly words: string;
  readonly vouchedBy: Pick<VouchedBy, "signer" | "time"> | undefined;
}

interface Reader {
  verify(file: TestFile, proof?: TestFile): Promise<Told>;
}

async function openCommand(t: TestContext, url: string): Promise<Reader> {
  const home = temporaryHome(t);
  return {
    async verify({ name, buffer }, proof) {
      writeFileSync(join(home, name), buffer);
      if (proof !== undefined) writeFileSync(join(home, "given.proof"), proof.buffer);
      const args = ["verify", name, "--server", url, ...(proof === undefined ? [] : ["--proof", "given.proof"])];
      const { values, stderr } = await runJson(args, { home });
      assert.equal(values.length, 1, stderr);
      const { verdict, summary, warnings, vouchedBy } = values[0];
      return { verdict, words: [summary, ...warnings].join("\n"), vouchedBy };
    },
  };
}

async function openPortal(t: TestContext, url: string): Promise<Reader> {
  const page = await openPage(t, url);
  assert.ok(page);
  return {
    async verify(file, proof) {
      const again = page.getByRole("button", { name: "Start over" });
      if ((await again.count()) > 0) await again.click();
      const files = proof === undefined ? [file] : [file, proof];
      await page.locator(":is(.verify, .next) > .file-drop input").setInputFiles(files as never);
      const panel = page.locator(".verdict");
      await panel.waitFor();
      const alerts = await page.locator(".usa-alert").allInnerTexts();
      const explanations = await page.locator(".details > .panel__body > p").allTextContents();
      const [signer, time] = await Promise.all(
        ["signer", "time"].map(async (what) => {
          const shown = page.locator(`.details [data-${what}]`);
          return (await panel.locator(".verdict__basis").count()) === 0
            ? undefined
            : shown.getAttribute(`data-${what}`);
        }),
      );
      return {
        verdict: (await panel.getAttribute("data-outcome")) ?? "",
        words: [await page.locator(".verdict-with-notes").innerText(), ...alerts, ...explanations].join("\n"),
        vouchedBy: signer ? ({ signer, time } as Told["vouchedBy"]) : undefined,
      };
    },
  };
}

const readers = { "the command": openCommand, "the page": openPortal } as const;

/** Defines the test twice: for the command line and for the portal. */
function testBoth(name: string, run: (t: TestContext, open: (url: string) => Promise<Reader>) => Promise<void>): void {
  for (const [reader, open] of Object.entries(readers)) {
    const noBrowser = open === openPortal && chromiumPath() === undefined;
    const skip = noBrowser
      ? "needs Chromium: install Debian's package `chromium`, or name one in CHROMIUM_PATH"
      : false;
    test(`${reader}: ${name}`, { skip }, (t) => run(t, (url) => open(t, url)));
  }
}

interface Front {
  readonly url: string;
  /** The address to which requests are forwarded from now on. */
  target: string;
  /** Returns a body or an HTTP status to send in place of the notary's answer, or undefined to pass that answer on. */
  instead(path: string, body: Buffer): Buffer | number | undefined;
}

/** A proxy between the verifier and notaries, which can switch the notary or damage its answers. */
async function startFront(t: TestContext, target: string): Promise<Front> {
  const server = createServer((incoming, outgoing) => {
    const url = new URL(incoming.url ?? "/", front.target);
    const headers = { ...incoming.headers, host: url.host };
    const forwarded = request(url, { method: incoming.method, headers }, async (answer) => {
      const body = Buffer.concat(await answer.toArray());
      const other = front.instead(url.pathname, body);
      if (typeof other === "number") outgoing.writeHead(other, { "content-type": "application/problem+json" });
      else outgoing.writeHead(answer.statusCode ?? 502, answer.headers);
      outgoing.end(typeof other === "number" ? '{"code":"NOT_FOUND"}' : (other ?? body));
    });
    forwarded.on("error", () => outgoing.destroy());
    incoming.pipe(forwarded);
  });
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  t.after(() => {
    server.closeAllConnections();
    server.close();
  });
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const front: Front = { url, target, instead: () => undefined };
  return front;
}

/** @param since whole seconds of Unix time */
async function withdrawIssuer({ notary, issuer }: TestServer, since?: number): Promise<void> {
  const own = notary.issuers.list().find((one) => one.issuer === issuer.name);
  assert.ok(own);
  await notary.issuers.revoke(own.id, "key lost with a laptop", since);
}

testBoth("an entry registered after its key was lost is not trusted, and the reason is shown", async (t, open) => {
  const server = await startPortal(t);
  const { file, proof } = await register(server);
  const reader = await open(server.url);
  assert.equal((await reader.verify(file)).verdict, "verified");
  await withdrawIssuer(server, Math.floor(Date.now() / 1000) - 3600);
  for (const given of [undefined, proof]) {
    const { verdict, words } = await reader.verify(file, given);
    assert.equal(verdict, "issuer_revoked");
    assert.match(words, /key lost with a laptop/);
    assert.match(words, /Ask (the agency before you rely|before relying) on it/);
  }
});

testBoth(
  "an entry registered before its signer's enrollment was revoked stays valid, with a notice",
  async (t, open) => {
    const server = await startPortal(t);
    const { file, proof } = await register(server);
    const reader = await open(server.url);
    await withdrawIssuer(server);
    for (const given of [undefined, proof]) {
      const { verdict, words } = await reader.verify(file, given);
      assert.equal(verdict, "verified");
      assert.match(
        words,
        /has not accepted (its|this) signer since .*key lost with a laptop.* registered before(, and stays good| then, and remains valid)/s,
      );
    }
  },
);

testBoth("a file changed by one letter, without its proof, gets a warning that says what to do", async (t, open) => {
  const server = await startPortal(t);
  const content = Buffer.from("deed 4711: lot 12 to A. Moreau");
  await register(server, { content });
  const reader = await open(server.url);
  const changed = testFile("deed.txt", Buffer.from(String(content).replace("12", "13")));
  const { verdict, words } = await reader.verify(changed);
  assert.equal(verdict, "not_found");
  assert.match(words, /do not rely on it yet/i);
  assert.match(words, /perhaps by a single letter|changed, however slightly/);
  assert.match(words, /Ask the agency for the proof/);
  assert.match(
    words,
    /a scan, a photo or a copy from a messaging app never matches|scans, photos and messenger copies never match/i,
  );
});

testBoth("a verdict that rests on the notary alone names the log as vouching for signer and time", async (t, open) => {
  const server = await startPortal(t);
  const { file } = await register(server);
  const { verdict, words, vouchedBy } = await (await open(server.url)).verify(file);
  assert.equal(verdict, "verified", words);
  assert.deepEqual([vouchedBy?.signer, vouchedBy?.time], ["log", "log"]);
});

testBoth("another file's proof is reported as such, and the file's own entry is named", async (t, open) => {
  const server = await startPortal(t);
  const { file } = await register(server);
  const other = await register(server, { name: "other.pdf" });
  const { verdict, words } = await (await open(server.url)).verify(file, other.proof);
  assert.match(verdict, /^(altered|other_file)$/);
  assert.match(words, /its own (record|entry)/);
});

testBoth("a file that its signer registered twice and revoked once is verified, with a warning", async (t, open) => {
  const server = await startPortal(t);
  const { file } = await register(server);
  const content = file.buffer;
  const again = await register(server, { content, claims: { subject: "deed 4712" } });
  await register(server, { content, claims: { relation: relationTo(again, "revokes", "entered twice") } });
  const { verdict, words } = await (await open(server.url)).verify(file);
  assert.equal(verdict, "verified");
  assert.match(words, /registered this content again, as (entry|registration) 1\b.*entered twice/);
});

testBoth("a damaged or missing proof at the notary says nothing about the file", async (t, open) => {
  const server = await startPortal(t);
  const { file } = await register(server);
  const front = await startFront(t, server.url);
  const reader = await open(front.url);
  const isProof = (path: string): boolean => path.endsWith("/proof");
  front.instead = (path, body) =>
    isProof(path) ? Buffer.concat([body.subarray(0, -1), Buffer.from([(body.at(-1) ?? 0) ^ 1])]) : undefined;
  const damaged = await reader.verify(file);
  assert.equal(damaged.verdict, "incomplete");
  assert.match(damaged.words, /says nothing about the file/);
  front.instead = (path) => (isProof(path) ? 404 : undefined);
  const missing = await reader.verify(file);
  assert.match(missing.verdict, /^(incomplete|unreachable)$/);
  assert.match(missing.words, /says nothing about the file/);
});

testBoth("keys that differ from the pinned ones cause a warning, and no verdict of not found", async (t, open) => {
  const origin = "log.example/a";
  const [known, impostor] = [await startPortal(t, { origin }), await startPortal(t, { origin })];
  const front = await startFront(t, known.url);
  const { file, proof } = await register(known);
  const forged = await register(impostor, { name: "forged.pdf" });
  const reader = await open(front.url);
  assert.equal((await reader.verify(file)).verdict, "verified");
  // An impostor's proof can claim the log's name even while the real notary answers.
  const stranger = await reader.verify(forged.file, forged.proof);
  assert.equal(stranger.verdict, "untrusted");
  assert.match(stranger.words, /Someone may be impersonating/);
  front.target = impostor.url;
  const whole = await reader.verify(file, proof);
  assert.equal(whole.verdict, "verified");
  assert.match(whole.words, /Someone may be impersonating it/);
  const { verdict, words } = await reader.verify(file);
  assert.equal(verdict, "incomplete");
  assert.match(words, /Someone may be impersonating it/);
});

test("the verdict says in short what it is based on", async (t) => {
  const server = await startTestServer(t);
  const home = temporaryHome(t);
  const { file, proof } = await register(server);
  writeFileSync(join(home, "deed.pdf"), file.buffer);
  writeFileSync(join(home, "deed.pdf.proof"), proof.buffer);
  const alone = await run(["verify", "deed.pdf", "--offline"], { home });
  assert.match(
    alone.stdout,
    /^\? deed\.pdf: verified, NOT KNOWN TO BE IN FORCE\. NOBODY.*clock of an unknown notary.*No one vouches for the signer/s,
  );
  const asked = await run(["verify", "deed.pdf", "--server", server.url], { home });
  const word =
    /^✓ deed\.pdf: verified\. It is in force\. Signed by a signer known only by a key\.\n.*the notary's own clock.*The notary alone vouches for the signer\.\n$/s;
  assert.match(asked.stdout, word);
  const { origin, verifierKeys, receiptKeyUri } = server.notary;
  const logs = [{ origin, verifierKeys, receiptKeys: [receiptKeyUri] }];
  const issuers = [{ issuer: server.issuer.name, keys: [server.issuer.name] }];
  writeFileSync(join(home, "trust.json"), JSON.stringify({ logs, issuers }));
  const trusted = await runJson(["verify", "deed.pdf", "--offline", "--trust", "trust.json"], { home });
  assert.deepEqual(trusted.values[0].vouchedBy, { signer: "trust_file", time: "log", independent: false });
});

test("the first run shows the signer's name", async (t) => {
  const home = temporaryHome(t);
  const server = await startTestServer(t, { data: join(home, ".attestry") });
  writeFileSync(join(home, "deed.txt"), "deed 4711: lot 12 to A. Moreau");
  const notaryArgs = ["--server", server.url];
  assert.equal((await run(["notarize", "deed.txt", ...notaryArgs], { home })).code, 0);
  const { stdout } = await run(["verify", "deed.txt", ...notaryArgs], { home });
  assert.match(stdout, new RegExp(`^  signed by +local user of ${server.notary.origin}$`, "m"));
});
