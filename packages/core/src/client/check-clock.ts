/** Compares this machine's clock with the notary's, since the time that a statement claims stays in the log forever. */
import { AttestryError, isAttestryError } from "../errors.ts";
import { fallbackIf } from "../fallback.ts";
import { maxClockSkewSeconds } from "../verify/check-not-before.ts";
import { createStreamingSend, type HttpOptions } from "./http.ts";
import { createNotaryClient, type NotaryClient, type NotaryClientOptions } from "./notary-client.ts";

/**
 * Checks that this machine's clock is not slow. A notary refuses a statement dated in the future, but not one dated in
 * the past, since recorders register what they signed days ago. So a signer has to detect a slow clock itself. Passes
 * if the notary's answer has no date (RFC 9110 §6.6.1).
 * @throws POLICY_CLAIMS when this clock is so slow that every verdict would contradict the statement's time
 */
export async function checkClock(options: HttpOptions): Promise<void> {
  const sendProbe = async (): Promise<Response> => createStreamingSend(options)({ path: "/healthz", method: "HEAD" });
  const response = await sendProbe().catch(fallbackIf(isAttestryError, undefined));
  const notaryTimeMs = Date.parse(response?.headers.get("date") ?? "");
  const localTimeMs = Date.now();
  if (!(notaryTimeMs - localTimeMs > maxClockSkewSeconds * 1000)) return;
  const [localText, notaryText] = [localTimeMs, notaryTimeMs].map(
    (time) => `${new Date(time).toISOString().slice(0, 16).replace("T", " ")} UTC`,
  );
  const message = `This computer's clock says ${localText}, and the server's says ${notaryText}. Nothing was registered. Set the date, time and time zone, and try again. If they are right, tell the server's operator.`;
  throw new AttestryError("POLICY_CLAIMS", message, {
    data: { behind: Math.round((notaryTimeMs - localTimeMs) / 1000) },
  });
}

/**
 * A notary client that refuses to register statements while this machine's clock is slow. The notary itself refuses
 * them if the clock is fast.
 */
export function createSignerClient(options: NotaryClientOptions): NotaryClient {
  const notary = createNotaryClient(options);
  return {
    ...notary,
    register: (statements, registerOptions) =>
      checkClock(options).then(
        () => notary.register(statements, registerOptions),
        (error: AttestryError) => statements.map(() => ({ error })),
      ),
  };
}
