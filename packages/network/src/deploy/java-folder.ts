/**
 * Java unpacks native libraries into its temporary folder, and loads them from there. Hardened machines mount `/tmp`
 * with `noexec`, and systemd's `PrivateTmp` keeps that option. So a node gets such a folder in its own state.
 */
import type { NodeProgram } from "./deployment.ts";

/** Undefined for a program without Java. */
export function javaFolderOf({ product, installation: { runtimes = [] } }: NodeProgram): string | undefined {
  return runtimes.some(({ command }) => command.startsWith("java")) ? `/var/lib/${product}/tmp` : undefined;
}

/** The variable that gives that folder to every Java that the program starts. JNA has a setting of its own. */
export const formatJavaVariable = (folder: string): string =>
  `JDK_JAVA_OPTIONS=-Djava.io.tmpdir=${folder} -Djna.tmpdir=${folder}`;
