/**
 * The program that Windows starts as a service: `windows-host SETTINGS_FILE`. It runs the server as its child, keeps
 * its log, and answers the service control manager (winsvc.h, through the add-on `koffi`).
 */

import { spawn } from "node:child_process";
import { runEvery } from "@attestry/core/internal/every";
import { pause } from "@attestry/core/retry";
import { loadAddOn } from "@attestry/platform/internal/add-ons";
import { appendToLog } from "./service-log.ts";
import { readHostSettingsFile } from "./windows-host-settings.ts";

/** The part of `koffi` that is used here. */
interface Koffi {
  load(path: string): { func(definition: string): NativeFunction };
  proto(definition: string): unknown;
  pointer(type: unknown): unknown;
  struct(name: string, members: Readonly<Record<string, unknown>>): unknown;
  register(callback: (control: number) => unknown, type: unknown): unknown;
}

interface NativeFunction {
  (...parameters: unknown[]): unknown;
  async(...parameters: unknown[]): void;
}

const stateStopped = 1;
const stateStartPending = 2;
const stateStopPending = 3;
const stateRunning = 4;
const controlStop = 1;
const controlInterrogate = 4;
const controlPreshutdown = 15;
const typeOwnProcess = 0x10;
const acceptsStopAndPreshutdown = 0x101;
const serviceSpecificError = 1066;
const notImplemented = 120;

const { name, data, log: logPath, args } = readHostSettingsFile(process.argv[2] ?? "");
const writeLog = (text: string): void => appendToLog(logPath, `${new Date().toISOString()} ${text}\n`);
/** Exits without reporting a status. Windows treats that as a crash, and restarts the service. */
const crash = (): void => void process.kill(process.pid);
process.on("uncaughtException", (error) => {
  writeLog(`The service's host failed.\nattestry: ${error.message}`);
  crash();
});

const koffi = loadAddOn<Koffi>("windows", "koffi");
const mainType = koffi.pointer(koffi.proto("void __stdcall ServiceMain(uint32_t, void *)"));
const handlerType = koffi.pointer(koffi.proto("uint32_t __stdcall HandlerEx(uint32_t, uint32_t, void *, void *)"));
koffi.struct("TableEntry", { name: "str16", main: mainType });
const library = koffi.load("advapi32.dll");
const dispatch = library.func("int __stdcall StartServiceCtrlDispatcherW(TableEntry *)");
const registerHandler = library.func("void * __stdcall RegisterServiceCtrlHandlerExW(str16, HandlerEx *, void *)");
const setStatus = library.func("int __stdcall SetServiceStatus(void *, uint32_t *)");

function serve(): void {
  let state = stateStartPending;
  let progressCount = 0;
  const handle = registerHandler(name, koffi.register(handleControl, handlerType), null);
  const isPending = (): boolean => state === stateStartPending || state === stateStopPending;

  function reportStatus(newState: number, exitCode = 0): void {
    state = newState;
    const accepts = state === stateRunning ? acceptsStopAndPreshutdown : 0;
    const error = exitCode === 0 ? 0 : serviceSpecificError;
    const progress = isPending() ? [++progressCount, 30_000] : [0, 0];
    setStatus(handle, Uint32Array.of(typeOwnProcess, state, accepts, error, exitCode, ...progress));
  }

  function handleControl(code: number): number {
    if (code !== controlStop && code !== controlPreshutdown) return code === controlInterrogate ? 0 : notImplemented;
    reportStatus(stateStopPending);
    if (child.connected) child.disconnect(); // a server shuts down cleanly when its parent's channel closes
    return 0;
  }

  reportStatus(stateStartPending);
  writeLog("The service starts.");
  const env = { ...process.env, ATTESTRY_SERVICE: "windows" };
  const child = spawn(process.execPath, args, {
    cwd: data,
    env,
    stdio: ["ignore", "pipe", "pipe", "ipc"],
    windowsHide: true,
  });
  for (const stream of [child.stdout, child.stderr]) stream?.on("data", (chunk: Buffer) => appendToLog(logPath, chunk));
  // Windows gives up on a start or a stop that shows no progress.
  runEvery("reporting progress", 2000, () => isPending() && reportStatus(state), { ref: true });
  child.once("message", () => state === stateStartPending && reportStatus(stateRunning));
  // "close" never comes after `disconnect`, so the end of the output is awaited by itself.
  const outputClosed = new Promise((resolve) => child.stderr?.once("close", resolve));
  child.once("exit", async (code) => {
    await Promise.race([outputClosed, pause(2000)]); // its own children may hold the pipe
    writeLog(`The server ended with exit code ${code}.`);
    if (state === stateRunning) crash();
    else reportStatus(stateStopped, code ?? 1);
  });
}

const table = [
  { name, main: koffi.register(serve, mainType) },
  { name: null, main: null },
];
// It returns once the service has reported that it has stopped.
dispatch.async(table, (error: unknown, succeeded: number) => {
  if (error || succeeded === 0) writeLog("This program runs only as a Windows service: attestry service start");
  process.exit(error || succeeded === 0 ? 1 : 0);
});
