/**
 * Signs the responses that carry no proof, if the verifier sends a challenge (docs/format/answers.md).
 *
 * A temporary key signs them. So a key vault that holds the log's key signs once an hour, however many people verify.
 */
import { sign } from "node:crypto";
import { encodeBase64Url, encodeUtf8 } from "@attestry/core";
import { answerHeaders, answerToBeSigned, certifyAnswerKey, signedRoutes } from "@attestry/core/answers";
import { secondsPerDay } from "@attestry/core/internal/units";
import { createLock } from "@attestry/core/lock";
import { generatePrivateKey, publicKeyOf } from "@attestry/platform/internal/keys";
import type { FastifyInstance, FastifyReply, FastifyRequest } from "fastify";
import type { Notary } from "../notary.ts";

/** The lifetime of a key that signs responses. */
const keyTtlSeconds = secondsPerDay;
/** Its age when it is replaced: long before it expires, so that responses stay signed while a key vault is down. */
const renewAfterSeconds = 3600;
/** The delay after a failed replacement. */
const retryDelaySeconds = 10;

interface ResponseKey {
  readonly certificate: string;
  sign(data: Uint8Array): Uint8Array;
}

/** Call it before the routes are added. */
export function addResponseSigning(app: FastifyInstance, notary: Pick<Notary, "origin" | "signForLedger">): void {
  const lock = createLock();
  let key: ResponseKey | undefined;
  let renewAt = 0;

  async function renewIfDue(): Promise<void> {
    const now = Math.floor(Date.now() / 1000);
    if (now < renewAt) return;
    try {
      const privateKey = await generatePrivateKey("ES256");
      key = {
        certificate: await certifyAnswerKey(
          notary.origin,
          publicKeyOf(privateKey),
          now + keyTtlSeconds,
          notary.signForLedger,
        ),
        sign: (data) => sign("sha256", data, { key: privateKey, dsaEncoding: "ieee-p1363" }),
      };
      renewAt = now + renewAfterSeconds;
    } catch (err) {
      app.log.warn({ err }, "the key that signs answers was not renewed");
      renewAt = Date.now() / 1000 + retryDelaySeconds;
    }
  }

  async function signResponse(request: FastifyRequest, reply: FastifyReply, payload: unknown): Promise<unknown> {
    const challenge = request.headers[answerHeaders.challenge];
    const body = typeof payload === "string" ? encodeUtf8(payload) : payload;
    if (typeof challenge !== "string" || !/^[0-9a-f]{32}$/.test(challenge)) return payload;
    if (request.method !== "GET" || !(body instanceof Uint8Array)) return payload;
    const renewal = lock.run(renewIfDue);
    if (key === undefined || Date.now() / 1000 - renewAt > keyTtlSeconds / 2) await renewal;
    if (key === undefined) return payload;
    const behind = String(reply.getHeader("x-attestry-behind") ?? "").trim();
    const signature = key.sign(
      answerToBeSigned({ challenge, target: request.url, status: reply.statusCode, behind, body }),
    );
    reply.header(answerHeaders.certificate, key.certificate);
    reply.header(answerHeaders.signature, encodeBase64Url(signature));
    reply.header("cache-control", "no-store");
    return payload;
  }

  async function advertiseSigning(_request: FastifyRequest, reply: FastifyReply, payload: unknown): Promise<unknown> {
    reply.header(answerHeaders.offer, "answers");
    return payload;
  }

  app.addHook("onRoute", (route) => {
    if (route.method !== "GET") return;
    const existingHooks = [route.onSend ?? []].flat(); // Fastify takes one hook or a list
    if (route.url === "/v1/status") route.onSend = [...existingHooks, advertiseSigning];
    else if (signedRoutes.includes(route.url)) route.onSend = [...existingHooks, signResponse];
  });
}
