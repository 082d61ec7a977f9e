/** What the notary cannot see of itself: how it looks from the clients' side, through the proxy if there is one. */
import { isLoopback, version } from "@attestry/platform/internal/system";
import { checkTlsExpiry } from "../checks/expiry.ts";
import { toCheckItem } from "../checks/finding.ts";
import { probe } from "../checks/probe.ts";
import type { Diagnosis } from "./diagnosis.ts";

export interface ProbeTarget {
  /** The notary's address, without a trailing slash. */
  readonly url: string;
  /** The version that it runs. */
  readonly version: string;
  /** The time-out of each request, in milliseconds. */
  readonly timeoutMs: number;
  /** The checks whose results the doctor has from elsewhere. */
  readonly knownChecks: ReadonlySet<string>;
}

type ProbeResult = Omit<Diagnosis, "check">;

const pass = (message: string): ProbeResult[] => [{ result: "pass", message }];
const warn = (message: string, cure: string): ProbeResult[] => [{ result: "warn", message, cure }];
const fail = (message: string, cure: string): ProbeResult[] => [{ result: "fail", message, cure }];

export const probes: Readonly<Record<string, (target: ProbeTarget) => Promise<ProbeResult[]>>> = {
  version: async (target) =>
    target.version === version
      ? []
      : warn(`The notary runs ${target.version}, and this is ${version}.`, "Restart it after an upgrade."),

  async clock({ url, timeoutMs }) {
    const requestedAt = Date.now();
    const time = Date.parse((await probe(`${url}/healthz`, timeoutMs)).headers.date ?? "");
    if (Number.isNaN(time)) throw new Error("The response has no Date header.");
    const skewSeconds = Math.round(Math.max(requestedAt - time, time - Date.now()) / 1000);
    // Matching clocks are not reported as a pass: if the doctor runs on the notary's machine, they match anyway.
    return skewSeconds > 30
      ? warn(`The notary's clock and this machine's differ by ${skewSeconds} seconds.`, "Synchronize both by NTP.")
      : [];
  },

  async tls({ url, timeoutMs, knownChecks }) {
    const { certificate } = await probe(`${url}/healthz`, timeoutMs);
    if (certificate !== undefined) return [toCheckItem("tls", checkTlsExpiry(certificate, Date.now() / 1000))];
    if (!isLoopback(new URL(url).hostname.replace(/[[\]]/g, "")))
      return fail(
        "Tokens and records cross the network unencrypted.",
        "Use --tls-cert and --tls-key, or a proxy with TLS.",
      );
    if (knownChecks.has("tls")) return [];
    throw new Error("This address is local. Name the public one with --server.");
  },

  /**
   * Starts an upload of a terabyte without a token. The notary refuses it at once; behind a proxy that buffers uploads,
   * no answer comes.
   */
  async uploads({ url, timeoutMs }) {
    const headers = {
      "content-length": 1e12,
      "content-type": "application/offset+octet-stream",
      "tus-resumable": "1.0.0",
    };
    const hint = "Configure it as the examples do (docs/set-up/deploy.md#behind-a-proxy).";
    const response = await probe(`${url}/v1/uploads/doctor`, timeoutMs, { method: "PATCH", headers }).catch(
      (error: Error) => {
        if (error.name !== "AbortError") throw error;
      },
    );
    if (response === undefined) return warn("An upload got no response: a proxy seems to buffer it.", hint);
    if (response.status === 413) return fail("A proxy limits the size of uploads.", hint);
    if (response.headers["www-authenticate"]?.includes("attestry"))
      return pass("An upload of 1 TB can reach the notary.");
    throw new Error(`An upload was answered with status ${response.status}.`);
  },

  /** Without the notary's token, its metrics still say which of its checks do not pass. */
  async metrics({ url, timeoutMs, knownChecks }) {
    const response = await fetch(`${url}/metrics`, { signal: AbortSignal.timeout(timeoutMs), redirect: "manual" });
    const text = await response.text();
    if (!/^attestry_ready /m.test(text))
      throw new Error("This address has no metrics. Name the notary's own with --server.");
    const samples = [...text.matchAll(/^attestry_check_level\{check="([\w-]+)"\} ([23])$/gm)];
    const results = samples
      .filter(([, check = ""]) => !knownChecks.has(check))
      .flatMap(([, check, level]) =>
        (level === "3" ? fail : warn)(
          `The notary's check "${check}" does not pass.`,
          "For the reason, run attestry doctor on its machine, or open /admin.",
        ),
      );
    return results.length > 0 ? results : pass("The notary serves its metrics.");
  },
};

/** A probe that throws is `unknown`, and does not stop the others. */
export async function runProbes(target: ProbeTarget): Promise<Diagnosis[]> {
  const diagnoses: Diagnosis[] = [];
  for (const [check, run] of Object.entries(probes)) {
    const results = await run(target).catch(({ message }: Error): ProbeResult[] => [
      { result: "unknown", message: `Not checked: ${message}` },
    ]);
    diagnoses.push(...results.map((result) => ({ check, ...result })));
  }
  return diagnoses;
}
