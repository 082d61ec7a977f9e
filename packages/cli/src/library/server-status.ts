/** Asks for a notary's status, for a caller with a token, who has no other connection to it. */
import { checkServerVersion, createNotaryClient, type NotaryStatus } from "@attestry/core/client";
import { listLogOrigins } from "../notarize/proof-status.ts";
import { retryWhileUnavailable } from "../notarize/register-statements.ts";
import { chooseServer, type ServerChoice } from "../settings/choose-server.ts";

/** Calls share an answer for this long, or a loop over files would exceed the notary's rate limit. */
const maxAnswerAgeMs = 1000;

const answerByServer = new Map<string, { readonly status: Promise<NotaryStatus>; expiresAt: number }>();

/** As `listLogOrigins`. @throws the notary's errors: without its answer, a proof may be another notary's */
export async function fetchLogOrigins(choice: ServerChoice): Promise<readonly string[] | undefined> {
  return listLogOrigins(await fetchStatus(chooseServer(choice)));
}

/** @throws UNSUPPORTED_SERVER if the server is too old to sign files; the notary's errors */
export async function checkSigningServer(url: string): Promise<void> {
  checkServerVersion(await fetchStatus(url), url, "signing");
}

function fetchStatus(url: string): Promise<NotaryStatus> {
  const known = answerByServer.get(url);
  if (known !== undefined && performance.now() < known.expiresAt) return known.status;

  const status = retryWhileUnavailable(createNotaryClient({ url }).status);
  const answer = { status, expiresAt: Number.POSITIVE_INFINITY };
  answerByServer.set(url, answer);
  status.then(
    () => (answer.expiresAt = performance.now() + maxAnswerAgeMs),
    () => answerByServer.delete(url), // harmless: reported; the callers get the error
  );
  return status;
}
