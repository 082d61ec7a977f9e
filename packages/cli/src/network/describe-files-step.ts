/** The next step for nodes that do not run as processes of this machine. */
import { quotePath } from "../terminal/output.ts";

/** @param needsHosts whether Compose would refuse the plan, since its nodes have no hosts yet */
export function describeFilesStep(dir: string, needsHosts: boolean): string {
  const command = `attestry network files ${quotePath(dir)}`;
  if (!needsHosts) return `Write the deployment files: ${command} --for compose --out machines`;
  return `Outside Azure, give each node a "host" in the plan, and name another target. For Azure, write the files: ${command} --for azure --out azure`;
}
