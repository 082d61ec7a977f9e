/** An office whose records arrive in one way, and all that a visitor and the staff can ask it about one of them. */
import type { TestContext } from "node:test";
import { encodeHex, isAttestryError, sha256 } from "@attestry/core";
import { createRegisterClient } from "@attestry/core/client";
import { judgeContent, reachNotary } from "@attestry/core/client/judge";
import { contentOf } from "@attestry/core/internal/judge";
import { startMailServer } from "../../../../../packages/notary/test-kit/mail.ts";
import { temporaryFolder } from "../../../../../packages/server/test-kit/notary.ts";
import { type FeedOffice, startFeedOffice } from "../feeds.ts";

export const arrivals = ["typed", "imported", "fed"] as const;
export type Arrival = (typeof arrivals)[number];

const hoursPastNoon = new Date().getUTCHours() - 12;
/** Where it is about noon, so that no midnight passes between the three offices. */
export const timeZone: string = `Etc/GMT${hoursPastNoon < 0 ? "" : "+"}${hoursPastNoon}`;

/** By stage, asker and question. */
export type Answers = Record<string, unknown>;

export interface FolderPart {
  readonly line: string;
  readonly content?: string;
}

export interface Subject {
  readonly number: string;
  readonly searches: readonly string[];
  /** The routes below the record that issue papers. */
  readonly papers: readonly string[];
  readonly document?: Uint8Array;
}

export interface ArrivalOffice extends FeedOffice {
  readonly arrival: Arrival;
  readonly answers: Answers;
  /** Notes every answer about the record, and the verdict on the first paper of each kind that was issued. */
  ask(stage: string, subject: Subject): Promise<void>;
  /** Confirms the subscription of that address. */
  confirm(address: string): Promise<void>;
  awaitAlert(address: string): Promise<unknown>;
  /** Notes the first alert that was mailed, or that there is none. */
  noteAlert(stage: string): void;
}

const alertPattern = /#stop=\S+/;

export const linesOf = (text: string): Set<string> =>
  new Set(text.split("\n").flatMap((line) => line.trim().replace(/\s+/g, " ") || []));

function toRefusal(error: unknown): object {
  if (!isAttestryError(error)) throw error;
  return { code: error.code, detail: error.message };
}

export async function openArrivalOffice(t: TestContext, register: string, arrival: Arrival): Promise<ArrivalOffice> {
  const data = temporaryFolder(t);
  const smtp = await startMailServer(t);
  smtp.configure(data, { alerts: true });
  const office = await startFeedOffice(t, {
    data,
    registers: [register],
    origin: "records.example",
    agency: { name: "Kent County" },
    timeZone,
  });
  const { server } = office;
  const tokens = { visitor: undefined, staff: office.registrarToken };
  const answers: Answers = {};
  const firstPapers = new Map<string, Uint8Array>();

  async function call(token: string | undefined, path: string, paperName?: string): Promise<unknown> {
    const headers = {
      ...(token && { authorization: `Bearer ${token}` }),
      ...(paperName && { "content-type": "application/json" }),
    };
    const response = await server.fetch(path, { headers, ...(paperName && { method: "POST", body: "{}" }) });
    const type = response.headers.get("content-type") ?? "";
    const bytes = Buffer.from(await response.arrayBuffer());
    if (response.status >= 500 || response.status === 429) throw new Error(`${arrival}, ${path}: ${bytes}`);
    const json = type.includes("json") ? JSON.parse(String(bytes)) : undefined;
    if (!response.ok) return { code: json.code, detail: json.detail };
    if (paperName === undefined) return json ?? type;
    const pdf = new Uint8Array(json === undefined ? bytes : Buffer.from(json.pdf, "base64url"));
    if (!firstPapers.has(paperName)) firstPapers.set(paperName, pdf);
    return pdf;
  }

  async function exportFolder(): Promise<FolderPart[]> {
    const headers = { authorization: `Bearer ${server.token}`, "content-type": "application/json" };
    const parts: FolderPart[] = [];
    let cursor: string | undefined;
    do {
      const page = await (
        await server.fetch("/v1/export", { method: "POST", headers, body: JSON.stringify({ cursor }) })
      ).json();
      parts.push(...page.parts);
      cursor = page.next;
    } while (cursor !== undefined);
    return parts;
  }

  async function judge(token: string | undefined, file: Uint8Array): Promise<unknown> {
    const connection = await reachNotary({ url: server.url, ...(token && { token }) });
    const context = { pins: { list: () => [], add() {} }, reach: async () => connection };
    const { verdict, standing } = await judgeContent({ digest: sha256(file), content: contentOf(file) }, context);
    return { verdict, standing };
  }

  return {
    ...office,
    arrival,
    answers,
    async ask(stage, { number, searches, papers, document }) {
      const record = `/v1/registers/${register}/records/${number}`;
      const paths = {
        record,
        standing: `${record}/standing`,
        news: `/v1/registers/${register}/news`,
        links: `${record}/links`,
        image: `${record}/pages/1`,
        export: `/v1/registers/${register}/export`,
        ...(document && { document: `/v1/papers/${encodeHex(sha256(document))}` }),
      };
      if (document) firstPapers.set("document", document);
      for (const [asker, token] of Object.entries(tokens)) {
        const note = async (question: string, answer: Promise<unknown>): Promise<void> => {
          answers[`${stage}/${asker}/${question}`] = await answer.catch(toRefusal);
        };
        const client = createRegisterClient({ url: server.url, ...(token && { token }) });
        for (const [question, path] of Object.entries(paths)) await note(question, call(token, path));
        for (const text of [number, ...searches]) await note(`search ${text}`, client.lookUp(register, text));
        for (const paper of papers) await note(paper, call(token, `${record}/${paper}`, paper));
        for (const [name, file] of firstPapers) await note(`verdict on ${name}`, judge(token, file));
      }
      answers[`${stage}/custodian/folder`] = await exportFolder();
    },
    confirm: async (address) =>
      office.anybody.confirmMail(/#confirm=(\S+)/.exec((await smtp.mailTo(address, /#confirm=/)).body)?.[1] ?? ""),
    awaitAlert: (address) => smtp.mailTo(address, alertPattern),
    noteAlert(stage) {
      const mail = smtp.received.find(({ body }) => alertPattern.test(body));
      answers[`${stage}/visitor/alert`] = mail && linesOf(mail.body.replace(alertPattern, ""));
    },
  };
}
