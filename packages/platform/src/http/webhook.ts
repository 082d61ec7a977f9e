/** Sends a message as Standard Webhooks 1.0 describes it. */
import { createHmac } from "node:crypto";
import { encodeBase64 } from "@attestry/core";
import { type PostResponse, type PrivateNetworks, postToUntrustedUrl } from "./public-address.ts";

export interface Webhook {
  readonly url: string;
  readonly secret: Uint8Array;
  /** Private networks that it may be in. */
  readonly allowedNetworks: PrivateNetworks;
}

export interface WebhookMessage {
  /** The same in every attempt to deliver it. */
  readonly id: string;
  /** The time of this attempt, in whole seconds of Unix time. */
  readonly time: number;
  readonly content: object;
}

/** Seconds between attempts. The last one repeats. */
const retryDelaysSeconds = [10, 60, 300, 1800];
export const maxRetryDelaySeconds = 3600;
const timeoutMs = 10_000;

/** @param attempts how many attempts have failed before the last one */
export function retryDelaySecondsAfter(attempts: number): number {
  return retryDelaysSeconds[attempts] ?? maxRetryDelaySeconds;
}

/** The form in which the specification's libraries take a secret. */
export function encodeWebhookSecret(secret: Uint8Array): string {
  return `whsec_${encodeBase64(secret)}`;
}

/** @throws as `postToUntrustedUrl` */
export function postWebhook(
  { url, secret, allowedNetworks }: Webhook,
  { id, time, content }: WebhookMessage,
  stopSignal: AbortSignal,
): Promise<PostResponse> {
  const body = JSON.stringify(content);
  const headers = {
    "content-type": "application/json",
    "user-agent": "Attestry",
    "webhook-id": id,
    "webhook-timestamp": String(time),
    "webhook-signature": `v1,${createHmac("sha256", secret).update(`${id}.${time}.${body}`).digest("base64")}`,
  };
  return postToUntrustedUrl(url, {
    headers,
    body,
    allowedNetworks,
    signal: AbortSignal.any([stopSignal, AbortSignal.timeout(timeoutMs)]),
  });
}
