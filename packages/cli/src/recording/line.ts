/** A recorder's connection to its notary, which may be offline. The signer's name is cached from the last contact. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import type { NotaryConnection } from "@attestry/agent";
import { AttestryError, encodeUtf8, isAttestryError, parseProofFile, type QuotedCheckpoint } from "@attestry/core";
import { createNotaryClient, type NotaryClient, type NotaryStatus, type Registration } from "@attestry/core/client";
import { writeFileWhole } from "../files/write-file.ts";
import { explainRefusal } from "../notarize/registration.ts";
import { contactNotary } from "../settings/contact.ts";
import { enrolledName, type Identity, type IdentityOptions, openIdentity } from "../settings/identity.ts";
import type { Output } from "../terminal/output.ts";

export interface RecorderConnection extends NotaryConnection {
  /** The signer. Its name may be known only after the first contact. */
  identity(): Identity;
  /** Undefined when offline or too slow: the recording does not wait for it. */
  newestCheckpoint(): Promise<QuotedCheckpoint | undefined>;
  /** @throws why it cannot be reached */
  connect(): Promise<NotaryClient>;
  /** Seconds by which this machine's clock is ahead of the log's; negative if behind; 0 if about right or unknown. */
  clockError(): number;
}

type Registered = Exclude<Registration, { readonly error: unknown }>;

/** Tolerated clock difference in seconds: a log's newest checkpoint may be some minutes old. */
const tolerated = 300;
/** Milliseconds between checks of the log's time. */
const clockCheckInterval = 600_000;

/** Milliseconds to wait for more statements to batch. */
const gathering = 20;
/** Milliseconds that the start of a recording may wait for the notary. */
const firstWait = 3000;

/** @throws the key's errors, and VERIFY_UNTRUSTED when the notary's keys differ from the pinned ones */
export async function openLine(
  options: IdentityOptions,
  target: { readonly server: string; readonly data: string },
  output: Output,
): Promise<RecorderConnection> {
  const { server, data } = target;
  let connection: Promise<NotaryClient> | undefined;
  let identity: Identity | undefined;
  const isNamed = (options.issuer ?? options.chain) !== undefined;
  /** The notary refuses statements under a name other than the key's enrolled one. */
  const learnName = async (notary: NotaryClient): Promise<NotaryClient> => {
    if (isNamed || identity === undefined) return notary;
    identity = { ...identity, issuer: await enrolledName(identity.signer, notary) };
    noteName(data, server, identity.issuer);
    return notary;
  };
  let [clockError, looked] = [0, Number.NEGATIVE_INFINITY];
  /** @param isFresh whether the log has just signed: only then does an old checkpoint show that our clock is ahead */
  const compareClocks = ({ checkpointTime }: NotaryStatus, isFresh: boolean): void => {
    if (checkpointTime === undefined) return;
    const ahead = (Date.now() - Date.parse(checkpointTime)) / 1000;
    if (isFresh || ahead < 0) clockError = Math.abs(ahead) > tolerated ? Math.round(ahead) : 0;
  };
  const connect = (): Promise<NotaryClient> => {
    connection ??= contactNotary(server, data).then(({ notary, status }) => {
      compareClocks(status, false);
      return learnName(notary);
    });
    connection.catch(() => {
      connection = undefined; // to be tried again
    });
    return connection;
  };
  const notary = await soon(connect());
  const known = notary === undefined && !isNamed ? cachedName(data, server) : undefined;
  const opened = await openIdentity(
    { ...options, ...(known !== undefined && { issuer: known }) },
    { data, server, notary: notary ?? createNotaryClient({ url: server, timeout: firstWait }) },
    output,
  );
  identity = opened;
  if (notary !== undefined && !isNamed) noteName(data, server, opened.issuer);
  const register = together(async (statements) => {
    const client = await connect();
    const answers = await client.register(statements);
    if (performance.now() - looked > clockCheckInterval) {
      looked = performance.now();
      client.status().then((status) => compareClocks(status, true), () => {}); // biome-ignore format: one line
    }
    return answers;
  });
  return {
    identity: () => identity ?? opened,
    connect,
    clockError: () => clockError,
    async newestCheckpoint() {
      return soon(connect().then((one) => one.newestCheckpoint()));
    },
    async register(statement, isLast) {
      const answer = await register(statement);
      if (answer === undefined || "error" in answer)
        throw explainRefusal(identity ?? opened, answer?.error ?? new AttestryError("FATAL_INTERNAL"));
      return isLast ? withQuoted(await connect(), answer) : answer.proof;
    },
    async time() {
      const { checkpointTime } = await (await connect()).status();
      return checkpointTime === undefined ? undefined : Math.floor(Date.parse(checkpointTime) / 1000);
    },
  };
}

/** A client that was started after the recording has not seen the checkpoint that the start quotes; the notary has it. */
async function withQuoted(notary: NotaryClient, { proof, index }: Registered): Promise<Uint8Array> {
  if (hasQuoted(proof)) return proof;
  try {
    const whole = await notary.proofFile(index);
    return hasQuoted(whole) ? whole : proof;
  } catch {
    return proof; // it is whole but for the earliest time of signing
  }
}

function hasQuoted(proof: Uint8Array): boolean {
  const { statement, evidence } = parseProofFile(proof);
  return statement.after === undefined || evidence.checkpointAfter !== undefined;
}

/** Batches statements that several recordings sign at about the same time into one request. */
function together(
  send: (statements: readonly Uint8Array[]) => Promise<readonly Registration[]>,
): (statement: Uint8Array) => Promise<Registration | undefined> {
  let next: { readonly statements: Uint8Array[]; readonly answers: Promise<readonly Registration[]> } | undefined;
  return async (statement) => {
    if (next === undefined) {
      const statements: Uint8Array[] = [];
      const answers = sleep(gathering).then(() => {
        next = undefined;
        return send(statements);
      });
      next = { statements, answers };
    }
    const at = next.statements.push(statement) - 1;
    return (await next.answers)[at];
  };
}

/** The promise's result, or undefined if it does not arrive in time. @throws VERIFY_UNTRUSTED */
async function soon<T>(answer: Promise<T>): Promise<T | undefined> {
  let timer: NodeJS.Timeout | undefined;
  const late = new Promise<undefined>((resolve) => {
    timer = setTimeout(resolve, firstWait, undefined);
  });
  try {
    return await Promise.race([answer, late]);
  } catch (error) {
    if (!isAttestryError(error) || error.code === "VERIFY_UNTRUSTED") throw error;
    return undefined;
  } finally {
    clearTimeout(timer);
    answer.catch(() => {});
  }
}

/** The name that the key was enrolled under when the notary was last asked. */
function cachedName(data: string, server: string): string | undefined {
  try {
    const { server: of, issuer } = JSON.parse(readFileSync(namePath(data), "utf8")) as Record<string, unknown>;
    return of === server && typeof issuer === "string" ? issuer : undefined;
  } catch {
    return undefined;
  }
}

function noteName(data: string, server: string, issuer: string): void {
  if (cachedName(data, server) !== issuer)
    writeFileWhole(namePath(data), encodeUtf8(`${JSON.stringify({ server, issuer })}\n`), { mode: 0o600 });
}

function namePath(data: string): string {
  return join(data, "recorder.json");
}
