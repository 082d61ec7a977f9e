import assert from "node:assert/strict";
import { once } from "node:events";
import { appendFileSync } from "node:fs";
import { connect } from "node:net";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { test } from "node:test";
import { temporaryFolder } from "../../../files/test-kit/folder.ts";
import { type MailCatcher, startMailCatcher } from "./mail-catcher.ts";

/** Returns the codes of the replies that follow the greeting. */
async function converse({ url }: MailCatcher, lines: readonly string[]): Promise<string> {
  const socket = connect(Number(new URL(url).port), "127.0.0.1");
  await once(socket, "data");
  socket.write(`${lines.join("\r\n")}\r\n`);
  return (await text(socket)).replace(/ .*\r\n/g, " ").trim();
}

const delivery = [
  "HELO localhost",
  "MAIL FROM:<records@example.gov>",
  "RCPT TO:<jose@example.org>",
  "DATA",
  "From: Larkspur County <records@example.gov>",
  "Subject: =?UTF-8?Q?Se_inscribi=C3=B3_?=",
  " =?UTF-8?B?dW4gdMOtdHVsbw==?=",
  "Content-Transfer-Encoding: quoted-printable",
  "",
  "Jos=C3=A9: http://localhost/alerts#conf=",
  "irm=3DAB",
  "",
  "..and more",
  ".",
  "QUIT",
];

test("a mail is decoded, and kept over a restart, even after a line that a crash cut short", async (t) => {
  const path = join(temporaryFolder(t), "mails.jsonl");
  for (let start = 0; start < 2; start++) {
    using catcher = await startMailCatcher(path);
    assert.equal(await converse(catcher, delivery), "250 250 250 354 250 221");
    appendFileSync(path, '\n{"time":"20');
  }
  using catcher = await startMailCatcher(path);
  const mail = {
    from: "Larkspur County <records@example.gov>",
    to: ["jose@example.org"],
    subject: "Se inscribió un título",
    text: "José: http://localhost/alerts#confirm=AB\n\n.and more",
  };
  assert.deepEqual(
    catcher.list().map(({ time: _, ...rest }) => rest),
    [mail, mail],
  );
});

test("a web page cannot post a mail", async (t) => {
  using catcher = await startMailCatcher(join(temporaryFolder(t), "mails.jsonl"));
  assert.equal(await converse(catcher, ["POST / HTTP/1.1", "", ...delivery]), "421");
  assert.deepEqual(catcher.list(), []);
});
