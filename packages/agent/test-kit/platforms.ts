/**
 * For tests: folders laid out like configfs-tsm and Gramine's /dev/attestation, whose pipes answer as the kernel does, and a server that
 * gives collateral like Intel's and AMD's services.
 */
import { spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { readFile, writeFile } from "node:fs/promises";
import { createServer } from "node:http";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { AmdPlatform } from "../../core/test-kit/amd-platform.ts";
import type { TestPlatform } from "../../core/test-kit/intel-platform.ts";

interface Scope {
  after(done: () => void | Promise<void>): void;
}

/** Why tests with pipes are skipped; false if there are pipes. */
export const lacksPipes: string | false =
  spawnSync("mkfifo", ["--version"]).error === undefined ? false : "this system has no mkfifo";

export interface ReportFolder {
  readonly path: string;
  /** Times that a report was made. */
  readonly reports: number;
}

/** `/sys/kernel/config/tsm/report` with an entry that is there already, as from an earlier run. */
export function tsmFolder(
  t: Scope,
  provider: string,
  report: (data: Uint8Array) => Uint8Array,
  table: Uint8Array = new Uint8Array(),
): ReportFolder {
  const path = mkdtempSync(join(tmpdir(), "attestry-platform-"));
  const entry = join(path, "attestry");
  mkdirSync(entry);
  writeFileSync(join(entry, "provider"), `${provider}\n`);
  writeFileSync(join(entry, "generation"), "0\n");
  writeFileSync(join(entry, "auxblob"), table);
  return answer(t, path, [join(entry, "inblob"), join(entry, "outblob")], (data, count) => {
    writeFileSync(join(entry, "generation"), `${count}\n`);
    return report(data);
  });
}

/** `/dev/attestation` */
export function gramineFolder(t: Scope, quote: (data: Uint8Array) => Uint8Array, type = "dcap"): ReportFolder {
  const path = mkdtempSync(join(tmpdir(), "attestry-platform-"));
  writeFileSync(join(path, "attestation_type"), type);
  return answer(t, path, [join(path, "user_report_data"), join(path, "quote")], quote);
}

function answer(
  t: Scope,
  path: string,
  pipes: readonly [string, string],
  make: (data: Uint8Array, count: number) => Uint8Array,
): ReportFolder {
  const made = spawnSync("mkfifo", pipes);
  if (made.status !== 0) throw new Error(String(made.stderr));
  const [input, output] = pipes;
  let count = 0;
  const serve = async (): Promise<void> => {
    for (;;) {
      const data = new Uint8Array(await readFile(input));
      if (data.length === 0) return;
      await writeFile(output, make(data, ++count));
    }
  };
  const served = serve();
  t.after(async () => {
    await writeFile(input, "");
    await served;
    rmSync(path, { recursive: true, force: true });
  });
  return {
    path,
    get reports() {
      return count;
    },
  };
}

export interface Service {
  readonly url: string;
  /** Paths that were asked for. */
  readonly asked: string[];
}

export type Answer = { readonly body: string | Uint8Array; readonly headers?: Readonly<Record<string, string>> };

/** Serves on the loopback address, and answers 404 for anything that `find` does not know. */
export async function serve(
  t: Scope,
  find: (path: string, body: string) => Answer | undefined | Promise<Answer | undefined>,
): Promise<Service> {
  const asked: string[] = [];
  const server = createServer((request, response) => {
    const parts: Buffer[] = [];
    request.on("data", (part: Buffer) => parts.push(part));
    request.on("end", async () => {
      const path = request.url ?? "/";
      asked.push(path);
      const found = await find(path, Buffer.concat(parts).toString());
      response.writeHead(found === undefined ? 404 : 200, found?.headers).end(found?.body);
    });
  });
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  t.after(() => void server.close());
  const { port } = server.address() as { port: number };
  return { url: `http://127.0.0.1:${port}`, asked };
}

/** Intel's collateral for that machine, in the answers of a cache (PCCS). */
export async function intelService(t: Scope, platform: TestPlatform): Promise<Service> {
  const collateral = await platform.collateral();
  const text = (bytes: Uint8Array): string => new TextDecoder().decode(bytes);
  const signed = (name: string, member: Uint8Array, signature: Uint8Array): string =>
    `{"${name}":${text(member)},"signature":"${signature.toHex()}"}`;
  const chain = encodeURIComponent(text(collateral.tcbInfoSigners));
  const answers: Readonly<Record<string, Answer>> = {
    [`/${platform.kind}/certification/v4/tcb?fmspc=00906ED50000`]: {
      body: signed("tcbInfo", collateral.tcbInfo, collateral.tcbInfoSignature),
      headers: { "TCB-Info-Issuer-Chain": chain },
    },
    [`/${platform.kind}/certification/v4/qe/identity`]: {
      body: signed("enclaveIdentity", collateral.qeIdentity, collateral.qeIdentitySignature),
      headers: { "SGX-Enclave-Identity-Issuer-Chain": chain },
    },
    "/sgx/certification/v4/pckcrl?ca=platform&encoding=der": { body: collateral.pckRevocations },
    "/sgx/certification/v4/rootcacrl": { body: collateral.rootRevocations.toHex() },
  };
  return serve(t, (path) => answers[path]);
}

/** AMD's Key Distribution Service, for one chip. */
export async function amdService(t: Scope, platform: AmdPlatform): Promise<Service> {
  const [leaf, ...authorities] = platform.chain;
  const chain = authorities.map((der) => `-----BEGIN CERTIFICATE-----\n${wrapped(der)}\n-----END CERTIFICATE-----\n`);
  const revocations = await platform.revocations();
  const chip = `/vcek/v1/Milan/${"03".repeat(64)}?blSPL=04&teeSPL=00&snpSPL=24&ucodeSPL=219`;
  return serve(t, (path) => {
    if (path === chip) return { body: leaf as Uint8Array };
    if (path === "/vcek/v1/Milan/cert_chain") return { body: chain.join("") };
    return path === "/vcek/v1/Milan/crl" ? { body: revocations } : undefined;
  });
}

function wrapped(der: Uint8Array): string {
  return (der.toBase64().match(/.{1,64}/g) ?? []).join("\n");
}
