/** The dependencies of packages and disclosures: a real log and vault, with a clock and a mailbox that the test owns. */
import { randomBytes } from "node:crypto";
import type { TestContext } from "node:test";
import { encodeUtf8, sha256 } from "@attestry/core";
import type { PublicMailMessage } from "../../notary/src/access/notices/notice-channels.ts";
import type { Principal } from "../../notary/src/access/roles.ts";
import { createDerivedStore } from "../../notary/src/log/state/derived-collection.ts";
import { openBareFeatures, override, recordLog } from "../../server/test-kit/bare-features.ts";
import { smallPortal } from "../../server/test-kit/http/portal.ts";
import { createIssuer, type Issuer, now } from "../../server/test-kit/notary.ts";
import type { VaultObject } from "../../vault/src/vault.ts";
import { type Disclosure, disclosureRows } from "../src/disclosure/disclosure-collections.ts";
import { type DisclosureDeps, notaryKeyIdOf } from "../src/disclosure/disclosure-deps.ts";
import { type Archive, buildArchive } from "../src/disclosure/package/archive.ts";

export interface DisclosureFixture {
  /** `t.mock.method` works on its vault, mail and notary. Certificates are a stand-in, since drawing them is slow. */
  readonly deps: DisclosureDeps;
  /** Seconds. It stands still. */
  readonly clock: { now: number };
  readonly issuer: Issuer;
  readonly logLines: string[];
  mailsTo(address: string | null): PublicMailMessage[];
  store(subject?: string, content?: Uint8Array, contentType?: string): Promise<VaultObject>;
  /** An object's custody after its storing, as "action by who". */
  custody(id: string): Promise<string[]>;
  /** A delivered disclosure with a new id and address, which is not stored. */
  newRow(members?: Partial<Disclosure>): Disclosure;
  /** Stores `newRow(members)`, as a crash or another notary may have left it. */
  addRow(members?: Partial<Disclosure>): Promise<Disclosure>;
}

/** A user of single sign-on, who may act without being on the list of staff. */
export function custodian(name: string): Principal {
  return { name, kind: "sso", id: name, roles: new Set(["custodian"]) };
}

/** An archive with one small file. */
export function sampleArchive(id: string, by = "Ana"): Archive {
  const list = { id, agency: "County Recorder", madeAt: 0, exhibits: [] };
  return buildArchive({ name: "evidence", by, list }, [{ path: "index.html", bytes: encodeUtf8("the index") }]);
}

export async function openDisclosureFixture(t: TestContext): Promise<DisclosureFixture> {
  const { notary, access, vault, disclosureService } = await openBareFeatures(t, smallPortal(t));
  const issuer = createIssuer();
  await notary.issuers.addKey(issuer.signer.publicKey);
  const clock = { now: now() };
  const letters: PublicMailMessage[] = [];
  const { logger, lines } = recordLog();
  const deps: DisclosureDeps = {
    ...disclosureService.deps,
    notary: override(notary, { certificate: async () => encodeUtf8("a certificate") }),
    mail: { isEnabled: () => true, send: async (letter) => void letters.push(letter) },
    now: () => clock.now,
    logger,
  };

  function newRow(members: Partial<Disclosure> = {}): Disclosure {
    const id = randomBytes(10).toString("hex");
    return {
      id,
      recipient: "D. Counsel",
      address: `counsel-${id}@defense.example`,
      sender: "Ana",
      purpose: "Discovery",
      language: "en",
      page: "https://notary.example.gov",
      own_key: notaryKeyIdOf(deps),
      exhibits: "a".repeat(26),
      objects: "a".repeat(26),
      made_at: clock.now,
      expires_at: clock.now + 30 * 86_400,
      state: "delivered",
      received_at: null,
      ending: null,
      ended_by: null,
      ...members,
    };
  }

  return {
    deps,
    clock,
    issuer,
    logLines: lines,
    newRow,
    mailsTo: (address) => letters.filter(({ to }) => to === address),
    async store(subject = randomBytes(8).toString("hex"), content = randomBytes(10), contentType = undefined) {
      const { id } = await vault.beginUpload({ who: "Ana", size: content.length, contentType });
      await vault.appendToUpload(id, 0, [content]);
      const statement = await issuer.statement({ digest: sha256(content), subject });
      return vault.commitUpload(id, statement, { who: "Ana", purpose: "filing" });
    },
    custody: async (id) =>
      (await vault.readCustodyEvents(id)).slice(1).map(({ event }) => `${event.action} by ${event.who}`),
    async addRow(members) {
      const row = newRow(members);
      const change = await createDerivedStore(disclosureRows, access.sources).preparePut(row);
      const facts = { id: row.id, state: row.state };
      await access.actions.perform(custodian(row.sender), { action: "disclosure-changed", facts, ...change });
      return row;
    },
  };
}
