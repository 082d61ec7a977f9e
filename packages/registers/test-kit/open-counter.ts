/** A notary's counter without an HTTP server, for tests that call it directly. */
import type { TestContext } from "node:test";
import type { AccessControl } from "../../notary/src/access/access-control.ts";
import type { PublicMailMessage } from "../../notary/src/access/notices/notice-channels.ts";
import type { Notary } from "../../notary/src/notary/notary.ts";
import type { ServerOptions } from "../../server/src/app/server.ts";
import { startBaseServices } from "../../server/src/app/start-base-services.ts";
import { startFeatures } from "../../server/src/app/start-features.ts";
import { temporaryFolder } from "../../server/test-kit/notary.ts";
import type { Vault } from "../../vault/src/vault.ts";
import type { Counter, CounterRequest } from "../src/counter/counter.ts";
import { anonymousViewer, registrarViewer } from "../src/records/audience/viewer.ts";
import type { Registers } from "../src/registers.ts";
import type { OpenExtension } from "../src/server-extension.ts";

export interface TestCounter {
  readonly counter: Counter;
  readonly registers: Registers;
  readonly notary: Notary;
  readonly access: AccessControl;
  readonly vault: Vault;
  readonly extensions: readonly OpenExtension[];
  /** The mail to the public. */
  readonly letters: readonly PublicMailMessage[];
  /** The fields of a record, as a registrar sees them. */
  fieldsOf(number: string): Promise<Record<string, string | undefined>>;
  /** All that the public gets of a record, as JSON. */
  publicText(number: string): Promise<string>;
}

export const clerk: CounterRequest = { register: "instruments", viewer: registrarViewer, accountName: "Cleo Clerk" };

export async function openCounter(t: TestContext, settings: Partial<ServerOptions> = {}): Promise<TestCounter> {
  const { register } = clerk;
  const options = { data: temporaryFolder(t), registers: [register], ...settings };
  const opening = new AsyncDisposableStack();
  t.after(() => opening.disposeAsync());
  const base = await startBaseServices(options, opening, () => true);
  const letters: PublicMailMessage[] = [];
  const publicMail = { isEnabled: () => true, send: async (letter: PublicMailMessage) => void letters.push(letter) };
  const notices = { ...base.notices, publicMail };
  const { registers, vault, access, extensions } = await startFeatures(options, { ...base, notices }, opening, {
    reportProgress() {},
  });
  if (registers === undefined || vault === undefined) throw new Error("The notary has no registers, or no vault.");
  const counter = registers.createCounter(vault);
  opening.defer(counter.close);
  return {
    counter,
    registers,
    vault,
    access,
    extensions,
    letters,
    notary: base.notary,
    async fieldsOf(number) {
      const { fields } = await registers.getRecord(register, number, registrarViewer);
      return Object.fromEntries(fields.map(({ name, value }) => [name, value]));
    },
    publicText: async (number) => JSON.stringify(await registers.getRecord(register, number, anonymousViewer)),
  };
}
