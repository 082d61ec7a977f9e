/** SIGHUP: a server reads its TLS files again. It stops only if the signal means that its terminal was closed. */
import { isatty } from "node:tty";
import type { Logger } from "pino";
import { interrupt } from "../interrupt.ts";
import type { ServingSettings } from "./serving.ts";

type Tls = NonNullable<ServingSettings["tls"]>;

/**
 * Installs the SIGHUP handler. A signal that arrives while the server starts takes effect once it has started. If the
 * new TLS files cannot be used, the server continues with its current certificate.
 * @returns the promise `starting`, unchanged
 */
export function reloadOnHangUp<Server extends { replaceTls(tls: Tls): void }>(
  starting: Promise<Server>,
  read: () => Tls | undefined,
  logger: Logger,
): Promise<Server> {
  const terminals = [0, 1, 2].filter((descriptor) => isatty(descriptor));
  const reload = async (): Promise<void> => {
    const server = await starting;
    const tls = read();
    if (tls !== undefined) server.replaceTls(tls);
    logger.warn(tls === undefined ? "there is no TLS certificate to reload" : "the TLS certificate was reloaded");
  };
  process.on("SIGHUP", () => {
    // Windows sends SIGHUP only when the console is closed.
    if (process.platform === "win32" || terminals.some((descriptor) => !isatty(descriptor)))
      return interrupt("SIGTERM");
    reload().catch(({ message }: Error) =>
      logger.error({ problem: message }, "the TLS certificate was not reloaded: the previous one stays in use"),
    );
  });
  return starting;
}
