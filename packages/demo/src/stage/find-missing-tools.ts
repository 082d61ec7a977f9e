/** Which of the optional programs this machine lacks. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import type { OptionalTool } from "./office-protocol.ts";

export async function findMissingTools(hasGeth: () => Promise<boolean>): Promise<OptionalTool[]> {
  const tools: OptionalTool[] = [];
  if (!(await hasFfmpeg())) tools.push("ffmpeg");
  if (!(await hasGeth())) tools.push("geth");
  return tools;
}

/** The notary's renderer needs both programs of the package. */
export async function hasFfmpeg(): Promise<boolean> {
  return (await canRun("ffmpeg")) && canRun("ffprobe");
}

function canRun(program: string): Promise<boolean> {
  return once(spawn(program, ["-version"], { stdio: "ignore", windowsHide: true }), "close").then(
    ([code]) => code === 0,
    () => false, // harmless: probe
  );
}
