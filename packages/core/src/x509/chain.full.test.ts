import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, before, test } from "node:test";
import * as fc from "fast-check";
import {
  extendedKeyUsage,
  extension,
  generateKeys,
  type Issued,
  type IssueOptions,
  issue,
  type KeyKind,
  KeyUsageFlags,
  noon,
  pem,
} from "../../test-kit/certificates.ts";
import { disableWebCrypto } from "../../test-kit/outcome.ts";
import { positions } from "../../test-kit/runs.ts";
import { encodeUtf8 } from "../bytes.ts";
import { isAttestryError } from "../errors.ts";
import { type ChainFault, checkChain, parseCertificate } from "./chain.ts";
import { derContext, derElement, derOid, derSequence, derSet, derText } from "./der-writer.ts";

const at = noon("2026-06-01");
const folder = mkdtempSync(join(tmpdir(), "attestry-x509-"));
after(() => rmSync(folder, { recursive: true }));

/** Whether `openssl verify` accepts the chain; `undefined` where there is no openssl. */
function opensslAccepts(chain: readonly Uint8Array[], roots: readonly Uint8Array[], time: number): boolean | undefined {
  const [leaf, ...rest] = chain.map((der) => pem(der));
  const files = {
    "leaf.pem": leaf ?? "",
    "untrusted.pem": rest.join(""),
    "roots.pem": roots.map((der) => pem(der)).join(""),
  };
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
  const args = ["verify", "-attime", `${time}`, "-partial_chain", "-no-CApath", "-no-CAstore", "-auth_level", "2"];
  const more = ["-CAfile", "roots.pem", ...(rest.length > 0 ? ["-untrusted", "untrusted.pem"] : []), "leaf.pem"];
  const { status, error } = spawnSync("openssl", [...args, ...more], { cwd: folder });
  return error === undefined ? status === 0 : undefined;
}

const der = (certificates: readonly Issued[]) => certificates.map((certificate) => certificate.der);

async function accepts(
  chain: readonly Issued[],
  roots: readonly Issued[],
  time: number = at,
  { askOpenssl = true } = {},
): Promise<void> {
  const { leaf, root, path } = await checkChain({ chain: der(chain), roots: der(roots), at: time });
  assert.deepEqual(leaf.der, chain[0]?.der);
  assert.ok(roots.some((trusted) => Buffer.compare(trusted.der, root.der) === 0));
  assert.equal(path[0], leaf);
  assert.equal(path.at(-1), root);
  if (askOpenssl) assert.notEqual(opensslAccepts(der(chain), der(roots), time), false, "openssl refuses it");
}

async function refuses(
  chain: readonly Issued[],
  roots: readonly Issued[],
  reason: ChainFault,
  { subject, time = at, askOpenssl = true }: { subject?: string; time?: number; askOpenssl?: boolean } = {},
): Promise<void> {
  await assert.rejects(checkChain({ chain: der(chain), roots: der(roots), at: time }), (error) => {
    assert.ok(isAttestryError(error), String(error));
    assert.equal(error.code, "VERIFY_CERTIFICATE");
    assert.equal(error.data["reason"], reason, error.message);
    if (subject !== undefined) assert.equal(error.data["subject"], subject);
    return true;
  });
  if (askOpenssl) assert.notEqual(opensslAccepts(der(chain), der(roots), time), true, "openssl accepts it");
}

let root: Issued;
let intermediate: Issued;
let leaf: Issued;

before(async () => {
  root = await issue({ subject: "CN=Root", ca: {} });
  intermediate = await issue({ subject: "CN=Intermediate", by: root, ca: {} });
  leaf = await issue({ subject: "CN=Registrar", by: intermediate });
});

test("openssl, which these tests compare with, accepts a valid chain and refuses an invalid one", (t) => {
  if (spawnSync("openssl", ["version"]).error !== undefined)
    return t.skip("no openssl: chains are judged without a second opinion");
  assert.equal(opensslAccepts(der([leaf, intermediate]), der([root]), at), true);
  assert.equal(opensslAccepts(der([leaf]), der([root]), at), false);
});

test("a chain is valid with and without its root, and for every root that it leads to", async () => {
  await accepts([leaf, intermediate], [root]);
  await accepts([leaf, intermediate, root], [root]);
  const other = await issue({ subject: "CN=Other", ca: {} });
  await accepts([leaf, intermediate], [other, root]);
  const direct = await issue({ subject: "CN=Direct", by: root });
  await accepts([direct], [root]);
});

const cas: readonly KeyKind[] = [
  "P-256",
  "P-256 with SHA-384",
  "P-384",
  "P-384 with SHA-256",
  "P-521",
  "Ed25519",
  "RSA 2048",
  "RSA with SHA-384",
  "RSA with SHA-512",
  "RSA-PSS with SHA-256",
  "RSA-PSS with SHA-512",
];

for (const kind of cas) {
  test(`leaves of every key type are valid under a CA with ${kind}`, async () => {
    const ca = await issue({ subject: "CN=CA", kind, ca: {} });
    for (const [leafKind, algorithm] of [
      ["P-256", "ES256"],
      ["P-384", "ES384"],
      ["Ed25519", "EdDSA"],
    ] as const) {
      const certificate = await issue({ subject: "CN=Leaf", kind: leafKind, by: ca });
      await accepts([certificate], [ca]);
      assert.equal(parseCertificate(certificate.der).publicKey?.algorithm, algorithm);
    }
    const certificate = await issue({ subject: "CN=Leaf", by: ca });
    const imposter = await issue({ subject: "CN=CA", kind, ca: {} });
    await refuses([certificate], [imposter], "bad_signature");
    await refuses([certificate, ca], [imposter], "bad_signature");
  });
}

test("a CA does not vouch for certificates signed by a CA with the same name and another key type", async () => {
  const kinds = ["P-256", "P-384", "P-521", "Ed25519", "RSA 2048", "RSA-PSS with SHA-256"] as const;
  const namesakes = await Promise.all(kinds.map((kind) => issue({ subject: "CN=CA", kind, ca: {} })));
  for (const by of namesakes) {
    const certificate = await issue({ subject: "CN=Leaf", by });
    for (const other of namesakes) {
      if (other !== by) await refuses([certificate], [other], "bad_signature", { askOpenssl: false });
    }
  }
});

test("each certificate must be valid at the proven time, its first and last second included", async () => {
  const [start, end] = [noon("2026-03-01"), noon("2026-09-01")];
  const shortRoot = await issue({ subject: "CN=Root", ca: {}, notBefore: start, notAfter: end });
  const shortCa = await issue({ subject: "CN=Intermediate", by: root, ca: {}, notBefore: start, notAfter: end });
  const shortLeaf = await issue({ subject: "CN=Leaf", by: root, notBefore: start, notAfter: end });
  const underShortRoot = await issue({ subject: "CN=Leaf", by: shortRoot });
  const underShortCa = await issue({ subject: "CN=Leaf", by: shortCa });
  for (const [chain, roots, subject] of [
    [[underShortRoot], [shortRoot], "CN=Root"],
    [[underShortCa, shortCa], [root], "CN=Intermediate"],
    [[shortLeaf], [root], "CN=Leaf"],
  ] as const) {
    await accepts(chain, roots, at);
    await accepts(chain, roots, start);
    await accepts(chain, roots, end, { askOpenssl: false }); // openssl treats the last second as expired, unlike §4.1.2.5
    await refuses(chain, roots, "not_yet_valid", { subject, time: start - 1 });
    await refuses(chain, roots, "expired", { subject, time: end + 1 });
  }
});

test("a time that is NaN never passes", async () => {
  for (const time of [Number.NaN, Number.POSITIVE_INFINITY, Number.NEGATIVE_INFINITY, undefined as unknown as number]) {
    await assert.rejects(checkChain({ chain: der([leaf, intermediate]), roots: der([root]), at: time }), {
      code: "VERIFY_CERTIFICATE",
    });
  }
});

test("a chain is valid if it leads to any trusted root of that name, whether renewed or with another key", async () => {
  const expired = await issue({ subject: "CN=Root", ca: {}, keys: root.keys, notAfter: noon("2026-02-01") });
  const namesake = await issue({ subject: "CN=Root", ca: {} });
  await accepts([leaf, intermediate], [expired, namesake, root]);
  await refuses([leaf, intermediate], [expired], "expired", { subject: "CN=Root" });
  // The old root is in the chain and the new one is trusted, so the old one counts as a self-issued CA below the new
  // one.
  const limited = await issue({ subject: "CN=Root", ca: { pathLength: 1 }, keys: root.keys });
  await accepts([leaf, intermediate, root], [limited]);
});

test("a chain to a root that is not trusted is refused", async () => {
  const other = await issue({ subject: "CN=Other", ca: {} });
  await refuses([leaf, intermediate], [other], "untrusted_root");
  await refuses([leaf, intermediate, root], [other], "untrusted_root");
  await refuses([leaf, intermediate], [], "untrusted_root");
  await refuses([leaf], [root], "untrusted_root", { subject: "CN=Registrar" });
});

test("a chain that is shuffled, has gaps or contains unrelated certificates is refused", async () => {
  const stranger = await issue({ subject: "CN=Stranger", ca: {} });
  for (const chain of [
    [leaf, root, intermediate],
    [leaf, root],
    [leaf, intermediate, stranger],
    [leaf, stranger, intermediate],
    [leaf, leaf, intermediate],
    [leaf, intermediate, intermediate],
  ]) {
    await refuses(chain, [root], "unrelated", { askOpenssl: false }); // openssl sorts the chain and ignores unrelated certificates
  }
  await refuses([intermediate, leaf, root], [root], "unrelated", { askOpenssl: false });
});

test("a chain ends at its first trusted certificate, even if that is an intermediate or the leaf itself", async () => {
  await accepts([leaf, intermediate], [intermediate]);
  await accepts([leaf, intermediate, root], [intermediate]);
  await accepts([leaf], [intermediate]);
  await accepts([leaf, intermediate], [leaf]);
  const selfSigned = await issue({ subject: "CN=Clerk", notAfter: noon("2027-01-01") });
  await accepts([selfSigned], [selfSigned]);
  await refuses([selfSigned], [root], "untrusted_root");
  await refuses([selfSigned], [selfSigned], "expired", { time: noon("2028-01-01") });
});

test("a leaf cannot issue certificates", async () => {
  const forged = await issue({ subject: "CN=Forged", by: leaf });
  await refuses([forged, leaf, intermediate], [root], "not_a_ca", { subject: "CN=Registrar" });
  await refuses([forged], [leaf], "not_a_ca");
  const almost = await issue({ subject: "CN=Almost", by: root, usage: KeyUsageFlags.keyCertSign });
  await refuses([await issue({ subject: "CN=Forged", by: almost }), almost], [root], "not_a_ca");
});

test("a CA must be allowed to sign certificates, if its use is restricted at all", async () => {
  const crlOnly = await issue({ subject: "CN=CRL", by: root, ca: {}, usage: KeyUsageFlags.cRLSign });
  await refuses([await issue({ subject: "CN=Leaf", by: crlOnly }), crlOnly], [root], "key_usage", {
    subject: "CN=CRL",
  });
  const free = await issue({ subject: "CN=Free", by: root, ca: {}, usage: null });
  await accepts([await issue({ subject: "CN=Leaf", by: free }), free], [root]);
});

test("path length limits of intermediates and of the root are enforced", async () => {
  const zero = await issue({ subject: "CN=Zero", by: root, ca: { pathLength: 0 } });
  const below = await issue({ subject: "CN=Below", by: zero, ca: {} });
  await accepts([await issue({ subject: "CN=Leaf", by: zero }), zero], [root]);
  const tooDeep = await issue({ subject: "CN=Leaf", by: below });
  await refuses([tooDeep, below, zero], [root], "path_length", { subject: "CN=Zero" });
  const limitedRoot = await issue({ subject: "CN=Limited", ca: { pathLength: 0 } });
  const ca = await issue({ subject: "CN=CA", by: limitedRoot, ca: {} });
  await refuses([await issue({ subject: "CN=Leaf", by: ca }), ca], [limitedRoot], "path_length", {
    subject: "CN=Limited",
  });
  // A CA at the end of the chain is a leaf there, and does not count (RFC 5280 §4.2.1.9).
  const signingCa = await issue({ subject: "CN=Signing CA", by: zero, ca: {}, usage: KeyUsageFlags.digitalSignature });
  await accepts([signingCa, zero], [root]);
});

test("a certificate that a CA issued to itself does not count towards the path length", async () => {
  const zero = await issue({ subject: "CN=Zero", by: root, ca: { pathLength: 0 } });
  const rolledOver = await issue({ subject: "CN=Zero", by: zero, ca: { pathLength: 0 } });
  await accepts([await issue({ subject: "CN=Leaf", by: rolledOver }), rolledOver, zero], [root]);
});

test("a chain has at most eight certificates", async () => {
  const chain = [root];
  for (let i = 1; i <= 8; i++) chain.unshift(await issue({ subject: `CN=CA ${i}`, by: chain[0] as Issued, ca: {} }));
  const leafOf = (ca: Issued | undefined) => issue({ subject: "CN=Leaf", by: ca as Issued });
  await accepts([await leafOf(chain[1]), ...chain.slice(1, -1)], [root]);
  await refuses([await leafOf(chain[0]), ...chain.slice(0, -1)], [root], "path_length", { askOpenssl: false });
});

test("a leaf must be allowed to sign data, if its use is restricted at all", async () => {
  const leafWith = (usage: number | null) => issue({ subject: "CN=Leaf", by: root, usage });
  await accepts([await leafWith(null)], [root]);
  await accepts([await issue({ subject: "CN=Leaf", by: root, usage: null, bare: true })], [root]);
  await accepts([await leafWith(KeyUsageFlags.digitalSignature | KeyUsageFlags.keyAgreement)], [root]);
  await accepts([await leafWith(KeyUsageFlags.nonRepudiation)], [root]);
  for (const usage of [KeyUsageFlags.keyEncipherment, KeyUsageFlags.keyAgreement, KeyUsageFlags.keyCertSign]) {
    await refuses([await leafWith(usage)], [root], "key_usage", { subject: "CN=Leaf", askOpenssl: false });
  }
  await refuses([intermediate], [root], "key_usage", { subject: "CN=Intermediate", askOpenssl: false });
});

test("a leaf that lists key purposes must include one for signing data", async () => {
  const leafFor = (...purposes: string[]) =>
    issue({ subject: "CN=Leaf", by: root, extensions: [extendedKeyUsage(...purposes)] });
  const [serverAuth, documentSigning, any] = ["1.3.6.1.5.5.7.3.1", "1.3.6.1.5.5.7.3.36", "2.5.29.37.0"] as const;
  await accepts([await leafFor(documentSigning)], [root]);
  await accepts([await leafFor(serverAuth, any)], [root]);
  await refuses([await leafFor(serverAuth)], [root], "key_usage", { askOpenssl: false });
});

test("unknown extensions are refused anywhere in the chain if critical, and otherwise ignored", async () => {
  const strange = (critical: boolean) => [extension("1.2.3.4.5", critical, Uint8Array.of(5, 0))];
  const strangeRoot = await issue({ subject: "CN=Strange root", ca: {}, extensions: strange(true) });
  const strangeCa = await issue({ subject: "CN=Strange CA", by: root, ca: {}, extensions: strange(true) });
  const strangeLeaf = await issue({ subject: "CN=Strange leaf", by: root, extensions: strange(true) });
  const refused: [Issued[], Issued[], string][] = [
    [[await issue({ subject: "CN=Leaf", by: strangeRoot })], [strangeRoot], "CN=Strange root"],
    [[await issue({ subject: "CN=Leaf", by: strangeCa }), strangeCa], [root], "CN=Strange CA"],
    [[strangeLeaf], [root], "CN=Strange leaf"],
  ];
  for (const [chain, roots, subject] of refused) await refuses(chain, roots, "critical_extension", { subject });
  await accepts([await issue({ subject: "CN=Leaf", by: root, extensions: strange(false) })], [root]);
  const policies = extension("2.5.29.32", true, Uint8Array.fromHex("30063004060253 03".replace(" ", "")));
  await accepts([await issue({ subject: "CN=Leaf", by: root, extensions: [policies] })], [root]);
});

test("an authority issues only for the names that its constraints allow", async () => {
  const text = (tag: number, value: string) => derElement(tag, encodeUtf8(value));
  const kent = derSequence(derSet(derSequence(derOid("2.5.4.10"), derText("kent  COUNTY"))));
  const subject = "O=Kent County, CN=Leaf";
  const names = {
    dns: text(0x82, "kent.gov"),
    email: text(0x81, "kent.gov"),
    mailbox: text(0x81, "deeds@kent.gov"),
    emailBelow: text(0x81, ".kent.gov"),
    uri: text(0x86, ".kent.gov"),
    ip: derElement(0x87, Uint8Array.of(192, 0, 2, 0, 255, 255, 255, 0)),
    name: derElement(0xa4, kent),
  } as const;
  const cases: [keyof typeof names, inside: IssueOptions, outside: IssueOptions][] = [
    ["dns", { subject, names: [{ type: "dns", value: "deeds.KENT.gov" }] }, dns("notkent.gov")],
    ["dns", dns("kent.gov"), dns("kent.gov.example")],
    ["email", email("deeds@kent.gov"), email("deeds@sub.kent.gov")],
    ["email", { subject: "E=deeds@kent.gov, CN=Leaf" }, { subject: "E=deeds@kent.example, CN=Leaf" }],
    ["mailbox", email("deeds@kent.gov"), email("births@kent.gov")],
    ["emailBelow", email("deeds@sub.kent.gov"), email("deeds@kent.gov")],
    ["uri", uri("https://deeds.kent.gov/4711"), uri("https://kent.gov/")],
    ["ip", ip("192.0.2.7"), ip("192.0.3.7")],
    ["name", { subject }, { subject: "O=Essex County, CN=Leaf" }],
  ];
  const authority = (part: 0 | 1, name: Uint8Array) => {
    const value = derSequence(derContext(part, derSequence(name)));
    return issue({
      subject: "O=Kent County, CN=CA",
      by: root,
      ca: {},
      extensions: [extension("2.5.29.30", true, value)],
    });
  };
  for (const [kind, inside, outside] of cases) {
    const [permits, excludes] = [await authority(0, names[kind]), await authority(1, names[kind])];
    await accepts([await issue({ ...inside, by: permits }), permits], [root]);
    await refuses([await issue({ ...outside, by: permits }), permits], [root], "name_constraints");
    await accepts([await issue({ ...outside, by: excludes }), excludes], [root]);
    await refuses([await issue({ ...inside, by: excludes }), excludes], [root], "name_constraints");
  }
  const [permits, under] = [await authority(0, names.dns), dns("kent.example")];
  const between = await issue({ subject: "CN=Between", by: permits, ca: {} });
  await refuses([await issue({ ...under, by: between }), between, permits], [root], "name_constraints");
});

test("a DNS name constraint applies to every way of naming a host, and crafted names cannot slow it down", async () => {
  const constrain = (part: 0 | 1, ...limits: readonly string[]) => {
    const list = limits.map((limit) => derSequence(derElement(0x82, encodeUtf8(limit))));
    const value = derSequence(derContext(part, ...list));
    return issue({ subject: "CN=CA", by: root, ca: {}, extensions: [extension("2.5.29.30", true, value)] });
  };
  const ours = { askOpenssl: false }; // OpenSSL treats URIs as another kind of name
  const [permits, excludes] = [await constrain(0, "kent.gov"), await constrain(1, "kent.gov")];
  for (const host of ["deeds.kent.gov", "deeds.kent.gov."]) {
    for (const options of [{ subject: `CN=${host}` }, uri(`https://${host}/`), dns(host)]) {
      await accepts([await issue({ ...options, by: permits }), permits], [root], at, ours);
      await refuses([await issue({ ...options, by: excludes }), excludes], [root], "name_constraints", ours);
    }
  }
  for (const options of [{ subject: "CN=deeds.essex.gov" }, uri("https://deeds.essex.gov")])
    await refuses([await issue({ ...options, by: permits }), permits], [root], "name_constraints", ours);
  const many = await constrain(1, ...Array.from({ length: 2000 }, (_, at) => `${at}.example`));
  const names = Array.from({ length: 200 }, (_, at) => ({ type: "dns" as const, value: `${at}.kent.gov` }));
  await refuses([await issue({ subject: "CN=Leaf", names, by: many }), many], [root], "name_constraints", ours);
});

const named = (type: "dns" | "email" | "url" | "ip") => (value: string) => ({
  subject: "O=Kent County, CN=Leaf",
  names: [{ type, value }],
});
const [dns, email, uri, ip] = [named("dns"), named("email"), named("url"), named("ip")];

test("broken hashes and short RSA keys are refused wherever a signature depends on them", async () => {
  for (const kind of ["RSA with SHA-1", "P-256 with SHA-1", "RSA 1024"] as const) {
    const ca = await issue({ subject: "CN=Weak", kind, ca: {} });
    await refuses([await issue({ subject: "CN=Leaf", by: ca })], [ca], "weak_algorithm");
  }
  // A root's own signature is not relied on, so its hash does not matter.
  const keys = await generateKeys("P-256");
  const old = await issue({ subject: "CN=Old", kind: "P-256 with SHA-1", keys, ca: {} });
  await accepts([await issue({ subject: "CN=Leaf", by: { ...old, kind: "P-256" } })], [old]);
});

test("an RSA key that is too long to check quickly is refused", async () => {
  const kind = "RSA 2048";
  const keys = await generateKeys(kind);
  const n = Buffer.alloc(1025, 0x81).toString("base64url"); // 8,200 bits
  const algorithm = { name: "RSASSA-PKCS1-v1_5", hash: "SHA-256" };
  const publicKey = await crypto.subtle.importKey("jwk", { kty: "RSA", n, e: "AQAB" }, algorithm, true, ["verify"]);
  const ca = await issue({ subject: "CN=Long", kind, keys: { ...keys, publicKey }, ca: {} });
  const below = await issue({ subject: "CN=Leaf", by: { ...ca, keys } });
  await assert.rejects(checkChain({ chain: der([below]), roots: der([ca]), at }), {
    code: "VERIFY_CERTIFICATE",
    message: "The certificate of CN=Long: Its RSA key has 8200 bits.",
  });
});

test("a leaf whose key type is not supported for statements is refused", async () => {
  for (const kind of ["RSA 1024", "P-521"] as const) {
    const other = await issue({ subject: "CN=Other", kind, by: root });
    assert.equal(parseCertificate(other.der).publicKey, undefined);
    await refuses([other], [root], "unsupported_algorithm", { subject: "CN=Other", askOpenssl: false });
  }
});

test("an empty chain, and garbage in the chain or the roots, are refused as malformed", async () => {
  const garbage = Uint8Array.of(0x30, 0x03, 1, 2, 3);
  const good = { chain: der([leaf, intermediate]), roots: der([root]), at };
  await checkChain(good);
  for (const bad of [{ chain: [] }, { chain: [garbage] }, { chain: [leaf.der, garbage] }, { roots: [garbage] }]) {
    await assert.rejects(checkChain({ ...good, ...bad }), { code: "MALFORMED_CERTIFICATE" });
  }
});

for (const kind of ["P-256", "Ed25519", "RSA 2048", "RSA-PSS with SHA-256"] as const) {
  test(`any changed byte, anywhere in a chain of ${kind}, is refused without any other kind of error`, async () => {
    const ca = await issue({ subject: "CN=Root", kind, ca: {} });
    const middle = await issue({ subject: "CN=Middle", kind, by: ca, ca: {} });
    const end = await issue({
      subject: "CN=Leaf",
      by: middle,
      names: [{ type: "url", value: "https://kent.gov/deeds" }],
    });
    const chain = der([end, middle, ca]);
    const roots = der([ca]);
    await checkChain({ chain, roots, at });
    const attempt = async (which: number, position: number, mask: number) => {
      const changed = chain.map((bytes) => Uint8Array.from(bytes));
      const bytes = changed[which] as Uint8Array;
      bytes[position] = (bytes[position] as number) ^ mask;
      await assert.rejects(checkChain({ chain: changed, roots, at }), (error) => {
        assert.ok(isAttestryError(error), String(error));
        return error.code === "MALFORMED_CERTIFICATE" || error.code === "VERIFY_CERTIFICATE";
      });
    };
    for (const [which, bytes] of chain.entries()) {
      for (const position of positions(bytes.length)) await attempt(which, position, 1 << (position % 8));
    }
    const place = fc.nat({ max: chain.length - 1 }).chain((which) =>
      fc.record({
        which: fc.constant(which),
        position: fc.nat({ max: (chain[which] as Uint8Array).length - 1 }),
        mask: fc.integer({ min: 1, max: 255 }),
      }),
    );
    await fc.assert(fc.property(place, ({ which, position, mask }) => attempt(which, position, mask)));
  });
}

test("a chain under an RSA root is reported as unsupported without WebCrypto", async (t) => {
  const rsaRoot = await issue({ subject: "CN=RSA Root", kind: "RSA 2048", ca: {} });
  const issued = await issue({ subject: "CN=Registrar", by: rsaRoot });
  disableWebCrypto(t);
  await refuses([issued], [rsaRoot], "unsupported_algorithm", { subject: "CN=RSA Root", askOpenssl: false });
});
