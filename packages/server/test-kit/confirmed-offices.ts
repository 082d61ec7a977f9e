/** Two paired offices with time stamps, whose months pass in a moment. */
import { join } from "node:path";
import type { TestContext } from "node:test";
import { encodeUtf8, sha256 } from "@attestry/core";
import { startStandInAuthority } from "../../notary/test-kit/tsa.ts";
import { waitUntil } from "../../platform/test-kit/postgres/until.ts";
import { backUp } from "../src/app/backup/backup.ts";
import { restore } from "../src/app/backup/restore.ts";
import type { ServerOptions } from "../src/app/server.ts";
import { confirmRestore } from "./backup.ts";
import { now, temporaryFolder } from "./notary.ts";
import { type Office, pairOffices, startOffice } from "./pairing.ts";

export interface ConfirmedOffices {
  readonly alder: Office;
  readonly birch: Office;
  /**
   * Moves this process's clock on, after which a notary must start again. The clock begins 300 days ago, so that other
   * processes see nothing from the future.
   */
  passDays(days: number): void;
}

export async function createOffices(t: TestContext, options: Partial<ServerOptions> = {}): Promise<ConfirmedOffices> {
  const realNow = Date.now;
  let daysAgo = 300;
  Date.now = () => realNow() - daysAgo * 86_400_000;
  t.after(() => {
    Date.now = realNow;
  });
  const publicAuthorities = [await startStandInAuthority(t, "Stamps Inc.")];
  const settings = { publicAuthorities, publicTimeStamps: true, witnessWait: 1, clockIsRight: true, ...options };
  const alder = await startOffice(t, "Alder County", { ...settings, origin: "alder.example/log" });
  const birch = await startOffice(t, "Birch County", {
    witnessWait: 1,
    clockIsRight: true,
    origin: "birch.example/log",
  });
  await pairOffices(alder, birch);
  return {
    alder,
    birch,
    passDays(days) {
      daysAgo -= days;
    },
  };
}

/** Resolves once the deed has a time stamp. */
export async function recordDeed(
  office: Office,
  text: string,
  daysAgo = 0,
): Promise<{ readonly index: number; readonly digest: Uint8Array }> {
  const digest = sha256(encodeUtf8(text));
  const claims = { digest, subject: text, issuedAt: now() - daysAgo * 86_400 };
  const { entries } = await office.batch([await office.issuer.statement(claims)]);
  const index = Number(entries[0]?.get("index"));
  await waitUntil(() => (office.notary.status.anchoring.places[0]?.newestFinal?.size ?? 0) > index);
  return { index, digest };
}

/** Resolves once each partner has cosigned all that the office has. */
export async function awaitCosigned({ notary }: Office): Promise<void> {
  await waitUntil(() => {
    const { witnesses, head } = notary.status;
    return witnesses.length > 0 && witnesses.every(({ lastSize }) => lastSize === head.size);
  });
}

/** The office goes on as a successor, from its backup, at the same address. */
export async function restoreOffice(t: TestContext, office: Office): Promise<Office> {
  const home = temporaryFolder(t);
  const [location, data] = [join(home, "backup"), join(home, "data")];
  const restored = await office.restart({ data, origin: `${office.notary.origin}/next` }, async () => {
    await backUp({ data: office.data, location });
    await restore({ data, location, successor: `${office.notary.origin}/next` });
  });
  await confirmRestore(restored);
  return restored;
}
