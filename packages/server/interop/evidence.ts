/** Checks hardware evidence: a verifier in Rust must agree with ours on good and bad quotes and collateral. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { isAttestryError } from "@attestry/core";
import { appraiseDcapQuote } from "../../core/src/attestation/intel/appraise-dcap-quote.ts";
import type { IntelCollateral } from "../../core/src/attestation/intel/collateral.ts";
import { keyHashOf } from "../../core/src/attestation/manufacturer-chain.ts";
import { manufacturerRoots } from "../../core/src/attestation/manufacturer-roots.ts";
import { parseCertificate } from "../../core/src/x509/certificate.ts";
import { type CollateralOptions, testPlatform } from "../../core/test-kit/intel-platform.ts";
import { withChangedByte } from "../../core/test-kit/outcome.ts";
import { intelSample, lacksEvidence, sample } from "../../core/test-kit/real-evidence.ts";
import { printed, run } from "./processes.ts";
import type { Report } from "./report.ts";
import { pinned, type Toolset } from "./tools.ts";

interface Case {
  readonly name: string;
  readonly quote: Uint8Array;
  readonly collateral: IntelCollateral;
  /** The root certificate, in DER. Default: Intel's root. */
  readonly root?: Uint8Array;
  readonly at: number;
}

export async function checkEvidence(report: Report, python: Toolset, work: string): Promise<void> {
  const tool = pinned("dcap-qvl");
  await report.check(tool, "the same TCB status or refusal of SGX and TDX quotes", python, async (commandOf) => {
    const cases = [...(await standIns("sgx")), ...(await standIns("tdx")), ...samples()];
    const file = join(work, "quotes.json");
    writeFileSync(file, JSON.stringify(cases.map(forThem)));
    const theirs = JSON.parse(printed(await run([...commandOf("quotes.py"), file]))) as Theirs[];
    for (const [at, one] of cases.entries()) {
      const { status = "refused", refused = "" } = theirs[at] ?? {};
      const own = await judge(one);
      if (own !== status) throw new Error(`${one.name}: ours says ${own}, theirs ${status} ${refused}`);
    }
    return cases.map(({ name }, at) => `${name}: ${theirs[at]?.status ?? "refused"}`).join("\n");
  });
}

interface Theirs {
  readonly status?: string;
  readonly refused?: string;
}

async function judge({ quote, collateral, root, at: timeSeconds }: Case): Promise<string> {
  const trustedRootHashes = new Set(
    root === undefined ? manufacturerRoots.sgx : [keyHashOf(parseCertificate(root).subjectKey)],
  );
  try {
    const { isDebug, level } = await appraiseDcapQuote(quote, collateral, { timeSeconds, trustedRootHashes });
    return isDebug ? "refused" : (level ?? "refused");
  } catch (error) {
    if (isAttestryError(error)) return "refused";
    throw error;
  }
}

/** Cases from simulated machines, which use Intel's formats under a test root certificate. */
async function standIns(kind: "sgx" | "tdx"): Promise<Case[]> {
  const from = Date.parse("2026-06-01") / 1000;
  const platform = await testPlatform(kind, from);
  const enclave = { code: new Uint8Array(kind === "sgx" ? 32 : 48).fill(1), data: new Uint8Array(64).fill(2) };
  const quote = platform.quote(enclave);
  const make = async (what: string, options: CollateralOptions, change: Partial<Case> = {}): Promise<Case> => {
    const collateral = await platform.collateral(options);
    return { name: `${kind}, ${what}`, quote, collateral, root: platform.root, at: from + 60, ...change };
  };
  return [
    await make("good", {}),
    await make("out of date", { level: "OutOfDate" }),
    await make("revoked certificate", { isRevoked: true }),
    await make("below all levels", { least: 6 }),
    await make("debug mode", {}, { quote: platform.quote({ ...enclave, isDebug: true }) }),
    await make("one byte changed", {}, { quote: withChangedByte(quote, 200) }),
    await make("expired collateral", {}, { at: from + 60 * 86_400 }),
  ];
}

/** Real quotes, if the sample files are present. */
function samples(): Case[] {
  if (lacksEvidence) {
    console.log(`skipped: real quotes (${lacksEvidence})`);
    return [];
  }
  const pairs = [
    ["sgx/quote-v3.bin", "sgx/collateral.json"],
    ["tdx/quote-v4.bin", "tdx/collateral.json"],
    ["tdx/outdated-quote-v4.bin", "tdx/outdated-collateral.json"],
  ] as const;
  return pairs.map(([quote, collateral]) => ({
    name: `real ${quote}`,
    quote: sample(quote),
    ...intelSample(collateral),
  }));
}

function forThem({ quote, collateral, root, at }: Case): object {
  const text = (bytes: Uint8Array): string => new TextDecoder().decode(bytes);
  return {
    quote: quote.toHex(),
    at,
    root: root?.toHex() ?? null,
    collateral: {
      pck_crl_issuer_chain: "",
      root_ca_crl: collateral.rootRevocations.toHex(),
      pck_crl: collateral.pckRevocations.toHex(),
      tcb_info_issuer_chain: text(collateral.tcbInfoSigners),
      tcb_info: text(collateral.tcbInfo),
      tcb_info_signature: collateral.tcbInfoSignature.toHex(),
      qe_identity_issuer_chain: text(collateral.qeIdentitySigners),
      qe_identity: text(collateral.qeIdentity),
      qe_identity_signature: collateral.qeIdentitySignature.toHex(),
    },
  };
}
