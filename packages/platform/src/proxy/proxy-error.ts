/** The failure of a request at the proxy. */
import { proxyErrorCode } from "@attestry/core/internal/tls-error";

/** Its message contains no password. */
export class ProxyError extends Error {
  readonly code: string = proxyErrorCode;
  /** Undefined if the proxy gave no answer. */
  readonly status: number | undefined;

  constructor(proxy: string, status: number | undefined) {
    super(
      `The proxy ${new URL(proxy).host} ${status === undefined ? "gave no answer" : `answered with status ${status}`}.`,
    );
    this.status = status;
  }
}
