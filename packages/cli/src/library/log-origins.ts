/** Asks a notary which logs are its own, for a caller with a token, who has no other connection to it. */
import { createNotaryClient } from "@attestry/core/client";
import { listLogOrigins } from "../notarize/proof-status.ts";
import { retryWhileUnavailable } from "../notarize/register-statements.ts";
import { chooseServer, type ServerChoice } from "../settings/choose-server.ts";

type LogOrigins = ReturnType<typeof listLogOrigins>;

/** Calls share an answer for this long, or a loop over files that have their proofs would exceed the notary's rate limit. */
const maxAnswerAgeMs = 1000;

const answerByServer = new Map<string, { readonly origins: Promise<LogOrigins>; expiresAt: number }>();

/** As `listLogOrigins`. @throws the notary's errors: without its answer, a proof may be another notary's */
export function fetchLogOrigins(choice: ServerChoice): Promise<LogOrigins> {
  const url = chooseServer(choice);
  const known = answerByServer.get(url);
  if (known !== undefined && performance.now() < known.expiresAt) return known.origins;
  const origins = retryWhileUnavailable(createNotaryClient({ url }).status).then(listLogOrigins);
  const answer = { origins, expiresAt: Number.POSITIVE_INFINITY };
  answerByServer.set(url, answer);
  origins.then(
    () => (answer.expiresAt = performance.now() + maxAnswerAgeMs),
    () => answerByServer.delete(url), // harmless: reported; the callers get the error
  );
  return origins;
}
