/** Connects a recorder to its notary, with this program's pinned keys, signing key and advice. */
import { openConnection, type RecorderConnection } from "@attestry/agent";
import { parseStatement } from "@attestry/core";
import { checkServerVersion, type NotaryStatus } from "@attestry/core/client";
import { parseRecordingName } from "@attestry/core/file-subject";
import { explainRefusal } from "../notarize/register-statements.ts";
import { fetchEnrolledName, type IdentityOptions, loadIdentity } from "../settings/identity.ts";
import type { Output } from "../terminal/output.ts";
import { createOwnNotaryContact } from "./own-log.ts";

/** @throws the key's errors, but none of the notary's */
export async function connectRecorder(
  options: IdentityOptions,
  { server, data: dataDir }: { readonly server: string; readonly data: string },
  output: Output,
): Promise<RecorderConnection> {
  const contactOwnNotary = createOwnNotaryContact(server, dataDir, output);
  let status: NotaryStatus | undefined;
  const connection = await openConnection({
    server,
    data: dataDir,
    isNamed: (options.issuer ?? options.chain) !== undefined,
    async contact() {
      const contact = await contactOwnNotary();
      status = contact.status;
      return contact;
    },
    openIdentity: (issuer) =>
      loadIdentity({ ...options, ...(issuer !== undefined && { issuer }) }, { dataDir, server }, output),
    enrolledName: fetchEnrolledName,
    explainRefusal,
  });

  return {
    ...connection,
    async register(statement, isLast) {
      // A file may be withdrawn content, which an older server would put back in force. It stays signed, and waits.
      if (!isLiveRecording(statement)) {
        await connection.connect();
        if (status !== undefined) checkServerVersion(status, server, "signing");
      }
      return connection.register(statement, isLast);
    },
  };
}

function isLiveRecording(statement: Uint8Array): boolean {
  return parseRecordingName(parseStatement(statement).subject)?.began !== undefined;
}
