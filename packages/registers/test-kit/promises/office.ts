/** A running server with one register, its officials, and a clock that the stories move. */
import { join } from "node:path";
import type { TestContext } from "node:test";
import { createRegisterClient, type RegisterClient } from "@attestry/core/client";
import { localLedger } from "../../../notary/src/notary/anchoring/evm/local-ledger.ts";
import { startTestServer, temporaryFolder } from "../../../server/test-kit/notary.ts";
import { clientOf } from "../register.ts";
import { awaitLedger } from "../register-sale.ts";
import type { RuleFile } from "./model.ts";
import { holdersOf, type Signer } from "./people.ts";

export interface Office {
  readonly register: string;
  readonly rules: RuleFile;
  readonly rulesHash: string;
  /** A ledger has a clock of its own, so no time passes in its stories. */
  readonly hasLedger: boolean;
  connection(): { readonly url: string; readonly token: string };
  /** A client with every role of the staff. */
  staff(): RegisterClient;
  /** A client without an account, which shows the person's pass. */
  as(person: Signer): RegisterClient;
  /** A date, counted in days from today. */
  date(days: number): string;
  /** Moves the clock, and restarts the server so that it does the work that has become due. */
  passWeeks(weeks: number): Promise<void>;
  close(): Promise<void>;
}

const dayMs = 86_400_000;

export async function openOffice(t: TestContext, register: string, hasLedger = false): Promise<Office> {
  const data = temporaryFolder(t);
  // Every story takes place on Mondays, so that a week always has five working days.
  let offsetMs = hasLedger ? 0 : Date.parse("2080-01-01T09:00:00Z") - Date.now();
  const clock = () => Date.now() + offsetMs;
  const ledger = hasLedger && {
    anchoring: [localLedger({ folder: join(data, "ledger") })],
    ledgerRegisters: [register],
  };
  const start = (port: number) => startTestServer(t, { data, port, clock, registers: [register], ...ledger });

  let server = await start(0);
  if (hasLedger) await awaitLedger(server.url);
  const connection = () => ({ url: server.url, token: server.token });
  const staff = () => createRegisterClient(connection());

  const { officials }: RuleFile = JSON.parse((await staff().rules(register)).text);
  const offices = Object.keys(officials).filter((office) => holdersOf(office).length > 0);
  const appointments = offices.map((office) => [office, holdersOf(office).map(({ party }) => party)]);
  if (offices.length > 0) await staff().proposeOfficials(register, Object.fromEntries(appointments));
  const { text, hash } = await staff().rules(register);

  return {
    register,
    rules: JSON.parse(text),
    rulesHash: hash,
    hasLedger,
    connection,
    staff,
    as: (person) => clientOf(server, person),
    date: (days) => new Date(clock() + days * dayMs).toISOString().slice(0, 10),
    close: () => server.close(),
    async passWeeks(weeks) {
      await server.close();
      offsetMs += weeks * 7 * dayMs + 2000; // past a deadline that falls on this very second
      server = await start(Number(new URL(server.url).port)); // the rules name the address
    },
  };
}
