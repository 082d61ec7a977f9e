/** A notary with exhibits, a custodian who hands them over, and recipients without a real browser. */
import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import type { TestContext } from "node:test";
import {
  createDisclosureRecipientClient,
  createDisclosureSenderClient,
  type DisclosureRecipientClient,
  type DisclosureRequest,
  type DisclosureSenderClient,
} from "@attestry/core/internal/disclosure";
import { parseZip } from "../../core/src/document/parse-zip.ts";
import { type Member, newMember } from "../../notary/test-kit/access/staff.ts";
import type { Mail, MailServer } from "../../notary/test-kit/mail.ts";
import type { ServerOptions } from "../../server/src/app/server.ts";
import { eventually } from "../../server/test-kit/bare-features.ts";
import { smallPortal } from "../../server/test-kit/http/portal.ts";
import { startVaultServer, type VaultServer } from "../../server/test-kit/http/vault.ts";

export interface Discloser extends VaultServer {
  readonly sender: DisclosureSenderClient;
  /** An object's custody, as "action by who". */
  custody(id: string): Promise<string[]>;
}

/** The client repeats its request for as long as it is told of progress, which is once a second. */
function failIfEndless(): () => void {
  let answers = 0;
  return () => assert.ok(++answers < 60, "the package is never finished");
}

export async function startDiscloser(t: TestContext, options: Partial<ServerOptions> = {}): Promise<Discloser> {
  const server = await startVaultServer(t, { ...smallPortal(t), ...options });
  const client = createDisclosureSenderClient({ url: server.url, token: server.token });
  return {
    ...server,
    sender: {
      ...client,
      export: (request, onProgress = failIfEndless()) => client.export(request, onProgress),
      disclose: (request, onProgress = failIfEndless()) => client.disclose(request, onProgress),
    },
    async custody(id) {
      const { events } = await (await server.ask("GET", `/v1/objects/${id}/custody`)).json();
      return events.map(({ action, who }: Record<string, string>) => `${action} by ${who}`);
    },
  };
}

export function wishFor(exhibits: readonly string[], address?: string): DisclosureRequest {
  return {
    key: randomUUID(),
    exhibits,
    purpose: "Discovery",
    recipient: "D. Counsel",
    days: 30,
    ...(address && { address }),
  };
}

export interface Recipient extends DisclosureRecipientClient {
  readonly member: Member;
  download(headers?: Record<string, string>): Promise<Response>;
}

/** Somebody who has the link, and has not been let in. */
export function holderOf(url: string, link: string, member: Member = newMember(url)): Recipient {
  const client = createDisclosureRecipientClient({ url, fetch: member.fetch }, new URL(link).hash.slice(1));
  return { ...client, member, download: (headers = {}) => member.fetch(url + client.packagePath, { headers }) };
}

export async function linkMailedTo(mail: MailServer, address: string): Promise<string> {
  const isLink = ({ to, body }: Mail): boolean => to.includes(address) && body.includes("/receive#");
  await eventually("the link is mailed", () => mail.received.some(isLink));
  return /^http\S+/m.exec(mail.received.find(isLink)?.body ?? "")?.[0] ?? assert.fail();
}

/** The code in the mail that `ask` causes. */
export async function codeAfter(mail: MailServer, ask: () => Promise<unknown>): Promise<string> {
  const next = mail.received.length + 1;
  await ask();
  await eventually("the code is mailed", () => mail.received.length >= next);
  return /\b\d{8}\b/.exec((await mail.mail(next)).body)?.[0] ?? assert.fail();
}

export async function enterByCode(mail: MailServer, recipient: Recipient): Promise<void> {
  let ticket = "";
  const code = await codeAfter(mail, async () => {
    ticket = await recipient.sendCode();
  });
  await recipient.signIn(ticket, code);
}

/** The files of a package, by their paths below its folder. */
export async function unpack(zip: Uint8Array): Promise<Map<string, Buffer>> {
  const read = async ({ name, read }: ReturnType<typeof parseZip>[number]) =>
    [name.slice(name.indexOf("/") + 1), Buffer.from(await read())] as const;
  return new Map(await Array.fromAsync(parseZip(zip), read));
}
