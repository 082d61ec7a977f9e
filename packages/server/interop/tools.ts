/** Installs the pinned independent tools (Go, Python, Java, npm) into a separate folder, and finds system programs. */
import { cpSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { printed, type RunOptions, run } from "./processes.ts";

/** The command line that precedes a tool's arguments. */
export type CommandOf = (tool: string) => readonly string[];
/** A set of tools, or why it is not available here. */
export type Toolset = { readonly commandOf: CommandOf } | { readonly missing: string };

const here = import.meta.dirname;
/** These programs end before Java's optimizing compiler pays for itself. */
export const javaOptions: readonly string[] = ["-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"];
export const dependencyPlugin = "org.apache.maven.plugins:maven-dependency-plugin:3.11.0";
/** Builds without optimization and debug information, since these programs run briefly and nobody debugs them. */
const goOptions = ["-gcflags=all=-N -l -dwarf=false", "-ldflags=-s -w"];

/**
 * Builds Tessera's fsck and posix-oneshot, and `interop` (go/main.go). Modules come from Go's module proxy, and are
 * checked against go.sum.
 */
export async function goTools(folder: string): Promise<Toolset> {
  const env = { GOFLAGS: "-mod=readonly", GOWORK: "off", GOGC: "400", CGO_ENABLED: "0" };
  const options = { cwd: join(here, "go"), env, seconds: 600 };
  const steps: Step[] = [
    ["Go", ["go", "version"]],
    ["the Go modules", ["go", "mod", "download"]],
  ];
  const missing = await firstProblem(steps, options);
  if (missing !== undefined) return { missing };
  const bin = join(folder, "go-bin");
  printed(await run(["go", "build", ...goOptions, "-o", `${bin}/`, ".", "tool"], options));
  return { commandOf: (tool) => [join(bin, tool)] };
}

/** The scripts of python/, in a virtual environment with what requirements.txt lists. */
export async function pythonTools(folder: string): Promise<Toolset> {
  const venv = join(folder, "venv");
  const python = join(venv, "bin/python");
  const pip = [python, "-m", "pip", "install", "--quiet", "--no-input", "--no-compile", "--disable-pip-version-check"];
  const steps: Step[] = [
    ["Python 3", ["python3", "--version"]],
    ["a virtual environment", ["python3", "-m", "venv", venv]],
    ["the Python packages", [...pip, "--only-binary=:all:", "--requirement", join(here, "python/requirements.txt")]],
  ];
  const missing = await firstProblem(steps, { cwd: join(here, "python"), seconds: 600 });
  if (missing !== undefined) return { missing };
  // Python compiles each module when it is first imported. `pycache_prefix` puts that bytecode outside the repository.
  return {
    commandOf: (tool) => [python, "-X", `pycache_prefix=${join(folder, "pycache")}`, join(here, "python", tool)],
  };
}

/** The programs of java/, compiled in the folder given. The libraries come from Maven Central, in the versions of pom.xml. */
export async function javaTools(folder: string): Promise<Toolset> {
  const project = join(folder, "java");
  cpSync(join(here, "java"), project, { recursive: true });
  const copy = `${dependencyPlugin}:copy-dependencies`;
  const steps: Step[] = [
    ["Java", ["javac", "-version"]],
    ["Maven", ["mvn", "--version"]],
    ["the Java libraries", ["mvn", "--quiet", "--batch-mode", "compile", copy, "-DoutputDirectory=lib"]],
  ];
  const env = { MAVEN_OPTS: [...javaOptions, process.env["MAVEN_OPTS"] ?? ""].join(" ") };
  const missing = await firstProblem(steps, { cwd: project, env, seconds: 600 });
  if (missing !== undefined) return { missing };
  const classes = `${join(project, "target/classes")}:${join(project, "lib")}/*`;
  return { commandOf: (tool) => ["java", ...javaOptions, "-cp", classes, tool] };
}

export const generatorVersion = "7.27.0";

/** OpenAPI Generator, from Maven Central. Its tool `mvn` is Maven, which builds the client that it writes for Java. */
export async function generatorTools(folder: string): Promise<Toolset> {
  const mvn = [
    "env",
    `MAVEN_OPTS=${javaOptions.join(" ")} ${process.env["MAVEN_OPTS"] ?? ""}`,
    "mvn",
    "--quiet",
    "--batch-mode",
  ];
  const artifact = `-Dartifact=org.openapitools:openapi-generator-cli:${generatorVersion}`;
  const copy = [...mvn, `${dependencyPlugin}:copy`, artifact, `-DoutputDirectory=${folder}`];
  const missing = await firstProblem(
    [
      ["Maven", ["mvn", "--version"]],
      ["OpenAPI Generator", copy],
    ],
    { cwd: folder, seconds: 600 },
  );
  if (missing !== undefined) return { missing };
  const jar = join(folder, `openapi-generator-cli-${generatorVersion}.jar`);
  return { commandOf: (tool) => (tool === "mvn" ? mvn : ["java", ...javaOptions, "-jar", jar, tool]) };
}

/** The programs that typescript/package-lock.json pins, in a copy of that folder. */
export async function typescriptTools(folder: string): Promise<Toolset> {
  const project = join(folder, "typescript");
  cpSync(join(here, "typescript"), project, { recursive: true });
  const install = ["npm", "ci", "--prefix", project, "--ignore-scripts", "--no-audit", "--no-fund"];
  const missing = await firstProblem([["the npm packages", install]], { cwd: project, seconds: 600 });
  if (missing !== undefined) return { missing };
  return { commandOf: (tool) => [process.execPath, join(project, "node_modules/.bin", tool)] };
}

export async function opensslTool(): Promise<Toolset> {
  const found = await run(["openssl", "version"]).then(printed, () => "none");
  if (!/^OpenSSL [3-9]/.test(found)) return { missing: `OpenSSL 3 is not installed (found: ${found})` };
  return { commandOf: (tool) => ["openssl", tool] };
}

/** A program that is expected to be installed on the system. */
export async function installed(program: string, env: NodeJS.ProcessEnv = {}): Promise<Toolset> {
  const { code } = await run(["sh", "-c", 'command -v "$0"', program], { env });
  return code === 0 ? { commandOf: () => [program] } : { missing: `${program} is not installed` };
}

type Step = readonly [what: string, argv: readonly string[]];

async function firstProblem(steps: readonly Step[], options: RunOptions): Promise<string | undefined> {
  for (const [what, argv] of steps) {
    try {
      printed(await run(argv, options));
    } catch (error) {
      const isAbsent = error instanceof Error && "code" in error && error.code === "ENOENT";
      return isAbsent
        ? `${what} is not installed`
        : `${what} cannot be installed: ${error instanceof Error ? error.message : String(error)}`;
    }
  }
  return undefined;
}

/** Name and version of what typescript/package.json pins. */
export function pinnedByNpm(name: string): string {
  const { dependencies } = JSON.parse(readFileSync(join(here, "typescript/package.json"), "utf8"));
  return `${name} ${dependencies[name]}`;
}

/** The version that pom.xml pins. */
export function pinnedByMaven(artifact: string): string {
  const pom = readFileSync(join(here, "java/pom.xml"), "utf8");
  const version = new RegExp(`<artifactId>${artifact}</artifactId>\\s*<version>([^<]+)<`).exec(pom)?.[1];
  if (version === undefined) throw new Error(`${artifact} has no pinned version`);
  return version;
}

/** Short name and version of a dependency pinned in go.mod or requirements.txt. */
export function pinned(name: string): string {
  const pins = ["go/go.mod", "python/requirements.txt"].map((file) => readFileSync(join(here, file), "utf8"));
  const words = pins.flatMap((text) => text.split("\n")).map((line) => line.trim().split(/ |==/));
  const version = words.find(([first, second]) => first === name && second !== undefined)?.[1];
  if (version === undefined) throw new Error(`${name} has no pinned version`);
  return `${name.split("/").at(-1)} ${version}`;
}
