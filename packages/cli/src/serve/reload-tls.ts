/**
 * A server reads its TLS files again when they change, and on SIGHUP. It stops only if that signal means that its
 * terminal was closed.
 */
import { dirname } from "node:path";
import { isatty } from "node:tty";
import type { Logger } from "pino";
import { interrupt } from "../interrupt.ts";
import { readTls, type TlsCredentials, type TlsFiles } from "./read-tls.ts";
import { readRenewalRefusal, refusalPathIn } from "./renewal-refusal.ts";
import { watchFiles } from "./watch-files.ts";

interface TlsServer {
  replaceTls(tls: TlsCredentials): void;
  /** A witness has no checks that could show it. */
  noteTlsRefusal?(problem: string): void;
}

function refusalPathOf({ tlsCert, tlsPfx }: TlsFiles): string | undefined {
  const certificatePath = tlsCert ?? tlsPfx;
  return certificatePath === undefined ? undefined : refusalPathIn(dirname(certificatePath));
}

function noteSavedRefusal(server: TlsServer, files: TlsFiles): void {
  const problem = readRenewalRefusal(refusalPathOf(files));
  if (problem !== undefined) server.noteTlsRefusal?.(problem);
}

/** @returns whether there is a certificate */
function applyTlsFiles(server: TlsServer, files: TlsFiles): boolean {
  try {
    const tls = readTls(files);
    if (tls !== undefined) server.replaceTls(tls);
    noteSavedRefusal(server, files);
    return tls !== undefined;
  } catch (error) {
    server.noteTlsRefusal?.((error as Error).message);
    throw error;
  }
}

/**
 * Watches the files until `disposables` is disposed, and installs the SIGHUP handler.
 * A signal that arrives while the server starts takes effect once it has started. If the
 * new TLS files cannot be used, the server continues with its current certificate.
 * @returns the started server
 */
export function reloadTlsOnChange<Server extends TlsServer>(
  starting: Promise<Server>,
  files: TlsFiles,
  logger: Logger,
  disposables: AsyncDisposableStack,
): Promise<Server> {
  const paths = [
    files.tlsCert,
    files.tlsKey,
    files.tlsPfx,
    files.tlsPasswordFile,
    files.clientCa,
    refusalPathOf(files),
  ];
  const renew = async (): Promise<void> => {
    applyTlsFiles(await starting, files);
    if (readRenewalRefusal(refusalPathOf(files)) === undefined) logger.warn("a renewed TLS certificate is in use");
  };
  if (paths.some(Boolean)) disposables.use(watchFiles("using the renewed TLS certificate", paths, logger).start(renew));
  const terminals = [0, 1, 2].filter((descriptor) => isatty(descriptor));
  const reload = async (): Promise<void> => {
    const hasCertificate = applyTlsFiles(await starting, files);
    logger.warn(hasCertificate ? "the TLS certificate was reloaded" : "there is no TLS certificate to reload");
  };
  process.on("SIGHUP", () => {
    // Windows sends SIGHUP only when the console is closed.
    if (process.platform === "win32" || terminals.some((descriptor) => !isatty(descriptor)))
      return interrupt("SIGTERM");
    reload().catch(({ message }: Error) =>
      logger.error({ problem: message }, "the TLS certificate was not reloaded: the previous one stays in use"),
    );
  });
  return starting.then((server) => {
    noteSavedRefusal(server, files);
    return server;
  });
}
