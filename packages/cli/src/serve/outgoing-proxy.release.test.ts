/** Two offices behind a proxy. All names are invented, none is looked up, and every server is on the loopback. */
import assert from "node:assert/strict";
import { once } from "node:events";
import { mkdirSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { type AddressInfo, connect } from "node:net";
import { join } from "node:path";
import { test } from "node:test";
import { createServer } from "node:tls";
import { encodePemCertificates } from "@attestry/core";
import { createNotaryClient, createPairingClient } from "@attestry/core/client";
import { waitFor } from "@attestry/core/internal/every";
import { startStandInAuthority } from "../../../notary/test-kit/tsa.ts";
import { startOutgoingProxy } from "../../../platform/test-kit/outgoing-proxy.ts";
import { startMockS3 } from "../../../platform/test-kit/s3/mock.ts";
import { makeCertificate } from "../../test-kit/certificate.ts";
import { type Json, run, runJson, startNotary, temporaryHome } from "../../test-kit/program.ts";
import { planProxySteps } from "../service/proxy-steps.ts";

/** As in a county's network, only inside names resolve. */
const resolver = `const dns = require("node:dns"), { lookup } = dns;
dns.lookup = (name, ...rest) => /^(inside\\.test|localhost|127\\.0\\.0\\.1)$/.test(name)
  ? lookup("127.0.0.1", ...rest)
  : process.nextTick(rest.at(-1), Object.assign(new Error(name), { code: "ENOTFOUND" }));`;
const portOf = (url: string): number => Number(new URL(url).port);
const waitUntil = async (condition: () => Promise<boolean>): Promise<void> =>
  assert.ok(await waitFor(condition, 60_000));

test("an office behind a proxy gets time stamps, a partner and its backup, and inside addresses stay direct", async (t) => {
  const [home, partnerHome] = [temporaryHome(t), temporaryHome(t)];
  const [proxy, authority, s3] = [
    await startOutgoingProxy(t),
    await startStandInAuthority(t, "Stamps"),
    await startMockS3(t),
  ];
  const variables = { HTTP_PROXY: proxy.url, HTTPS_PROXY: proxy.url };
  makeCertificate(home, "30", "DNS:alder.test,DNS:birch.test,DNS:s3.test");
  writeFileSync(join(home, "resolver.cjs"), resolver);
  writeFileSync(join(home, "roots.pem"), encodePemCertificates(authority.roots));
  async function publishWithTls(name: string, port: number): Promise<void> {
    const files = { cert: readFileSync(join(home, "cert.pem")), key: readFileSync(join(home, "key.pem")) };
    const server = createServer(files, (client) => {
      const onward = connect(port, "127.0.0.1").on("error", () => client.destroy());
      client
        .on("error", () => onward.destroy())
        .pipe(onward)
        .pipe(client);
    });
    await once(server.listen(0, "127.0.0.1"), "listening");
    t.after(() => void server.close());
    proxy.portByName.set(name, (server.address() as AddressInfo).port);
  }
  async function startOffice(name: string, folder: string, args: string[], env: Record<string, string>) {
    const stamps = ["stamps.test", `inside.test:${portOf(authority.url)}`].flatMap((host) => [
      "--tsa",
      `http://${host}/tsr=${join(home, "roots.pem")}`,
    ]);
    const notary = await startNotary(
      t,
      folder,
      ["--no-ledger", "--anchor-every", "1", "--public-url", `https://${name}`, ...stamps, ...args],
      {
        ...env,
        ATTESTRY_PASSPHRASE: "a long passphrase for the keys",
        NODE_OPTIONS: `--require ${join(home, "resolver.cjs")}`,
        NODE_EXTRA_CA_CERTS: join(home, "cert.pem"),
      },
    );
    await publishWithTls(name, portOf(notary.url));
    const token = readFileSync(join(notary.data, "admin.token"), "utf8").trim();
    return { ...notary, token, client: createPairingClient({ url: notary.url, token }) };
  }
  proxy.portByName.set("stamps.test", portOf(authority.url));
  await publishWithTls("s3.test", s3.port);

  // Alder has only what service install saves. Birch has the variables, and Node's own switch for them.
  const data = join(home, "notary");
  mkdirSync(data, { mode: 0o700 });
  writeFileSync(join(data, "settings.yaml"), "host: 127.0.0.1\n");
  const plan = await run(["service", "install", "--data", data, "--dry-run"], { home, env: variables });
  assert.match(plan.stdout, /HTTPS_PROXY=http:\/\/127/, plan.stderr);
  assert.doesNotMatch(plan.stdout + plan.stderr, /s3cret/);
  for (const step of planProxySteps(data, variables)) await step.run();
  assert.equal(statSync(join(data, "proxy.env")).mode & 0o077, 0);
  const alder = await startOffice("alder.test", home, ["--backup-to", `${s3.url}/alder`], {
    ...s3.env,
    AWS_ENDPOINT_URL: "https://s3.test",
  });
  const birch = await startOffice("birch.test", partnerHome, [], { ...variables, NODE_USE_ENV_PROXY: "1" });

  const [{ id, invitation = "" } = assert.fail()] = (await alder.client.invite(true)).pairings;
  const [{ code = "" } = assert.fail()] = (await birch.client.accept(invitation, true)).pairings;
  for (const { client } of [alder, birch]) await client.confirm(id, code);
  for (const { client, url } of [alder, birch]) {
    await waitUntil(async () => (await client.list()).pairings[0]?.state === "active");
    await waitUntil(async () => {
      const { anchoring } = await createNotaryClient({ url }).status();
      return anchoring?.places.filter(({ finalSize }) => finalSize > 0).length === 2;
    });
  }
  await waitUntil(async () => s3.files.size > 0);

  const post = async (path: string, token: string, body: object): Promise<Json> =>
    (
      await fetch(birch.url + path, {
        method: "POST",
        headers: { authorization: `Bearer ${token}`, "content-type": "application/json" },
        body: JSON.stringify(body),
      })
    ).json();
  const program = await post("/v1/tokens", birch.token, { name: "vendor", roles: ["issuer"] });
  const subscribe = (host: string): Promise<Json> => post("/v1/webhook", program.token, { url: `https://${host}/` });
  assert.match((await subscribe(`inside.test:${portOf(authority.url)}`)).detail, /not an address on the public/);
  assert.match((await subscribe("subscriber.test")).detail, /does not answer/);
  assert.deepEqual(proxy.askedNames, new Set(["stamps.test", "s3.test", "alder.test", "birch.test"]));
  const doctor = await runJson(["doctor", "--data", data, "--server", alder.url], { home });
  assert.equal(doctor.values[0].checks.find(({ check }: Json) => check === "proxy")?.code, "proxy-working");
  assert.doesNotMatch(doctor.stdout, /s3cret/);
});
