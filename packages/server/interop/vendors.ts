/** Checks what a vendor starts from: the clients that OpenAPI Generator writes by default, and the examples. */
import assert from "node:assert/strict";
import { randomBytes } from "node:crypto";
import { cpSync, existsSync, mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { testPdf } from "../../core/test-kit/pdf.ts";
import { attestry, startNotary } from "./notary.ts";
import { type Outcome, printed, run } from "./processes.ts";
import type { Report } from "./report.ts";
import { dependencyPlugin, generatorTools, generatorVersion, installed, javaOptions, type Toolset } from "./tools.ts";

const root = join(import.meta.dirname, "../../..");
/** Where `.ci/tools` puts .NET and PowerShell. */
const dotnet = join(root, ".nodes/dotnet");

export async function checkVendors(report: Report, python: Toolset, cwd: string): Promise<void> {
  const data = `${cwd}-data`;
  const notary = await startNotary(data);
  const command = async (...args: string[]): Promise<string> =>
    printed(await run([attestry, ...args, "--data", data], { cwd, env: { ATTESTRY_SERVER: notary.url } }));
  cpSync(join(root, "examples/vendors"), cwd, { recursive: true });
  writeFileSync(join(cwd, "nuget.config"), "<configuration><packageSources><clear/></packageSources></configuration>");
  const { token } = JSON.parse(await command("token", "add", "Permit system", "--role", "issuer", "--json"));
  await command("trust", "new", "--out", "trust.json");
  const env = {
    ATTESTRY_SERVER: notary.url,
    ATTESTRY_TOKEN: token,
    PYTHONPATH: join(cwd, "python"),
    DOTNET_CLI_TELEMETRY_OPTOUT: "1",
    POWERSHELL_TELEMETRY_OPTOUT: "1",
    POWERSHELL_UPDATECHECK: "Off",
    DOTNET_CLI_HOME: cwd,
    XDG_DATA_HOME: cwd,
    DOTNET_NOLOGO: "1",
    DOTNET_SYSTEM_GLOBALIZATION_INVARIANT: "1",
    ...(existsSync(dotnet) && {
      DOTNET_ROOT: join(dotnet, "lib/dotnet"),
      PATH: `${process.env["PATH"]}:${dotnet}/lib/dotnet:${dotnet}/bin`,
    }),
  };
  const inFolder = (argv: readonly string[], more = {}): Promise<Outcome> =>
    run(argv, { cwd, env: { ...env, ...more }, seconds: 600 });

  /** Has a program notarize a new file. Returns what it printed, and the summary of the offline verdict on its proof. */
  async function use(argv: readonly string[], ...more: string[]): Promise<string> {
    const number = randomBytes(4).toString("hex");
    const file = `permit ${number}.txt`;
    writeFileSync(join(cwd, file), randomBytes(100));
    const said = printed(await inFolder([...argv, file, number, ...more])).replaceAll("\n", ", ");
    const { summary } = JSON.parse(await command("verify", file, "--offline", "--trust", "trust.json", "--json"));
    assert.match(summary, /^Signed by (the notary for "Permit|"Court) system"/);
    return `${said}; offline: ${summary}`;
  }

  writeFileSync(join(cwd, "revoked.pdf"), testPdf("Revoked"));
  await command("seal", "revoked.pdf");
  await command("revoke", "revoked.sealed.pdf", "--reason", "issued in error");

  const examples: readonly (readonly [string, ...string[]])[] = [
    ["sh", "notarize.sh"],
    ["python3", "notarize.py"],
    ["java", ...javaOptions, "Notarize.java"],
    ["dotnet", "run", "--disable-build-servers", "notarize.cs"],
    ["pwsh", "-NoProfile", "-File", "notarize.ps1"],
  ];
  for (const argv of examples)
    await report.check(
      argv[0],
      `${argv.at(-1)} notarizes, verifies, sees a revoked proof in a PDF, and shows a refusal`,
      await installed(argv[0], env),
      async () => {
        const refused = await inFolder([...argv, "nuget.config", "2026-17"], { ATTESTRY_TOKEN: "atk_unknown" });
        assert.match(`${refused.code} ${refused.stderr}`, /^1 .*refused: .*Ask an administrator/s);
        const revoked = await inFolder([...argv, "revoked.sealed.pdf", "2026-18"]);
        assert.match(`${revoked.code} ${revoked.stdout}`, /^1 .*reliable: false/is);
        return use(argv);
      },
    );

  await report.check("java", "OwnKey.java signs with a key of its own", await installed("java"), async () => {
    await command("key", "new", "--no-passphrase", "--out", "own.pem");
    await command("issuer", "add", "--key", "own.pem", "--name", "Court system");
    return use(["java", ...javaOptions, "OwnKey.java"], "own.pem", "Court system");
  });

  const tool = `OpenAPI Generator ${generatorVersion}`;
  const generator = await generatorTools(cwd);
  writeFileSync(join(cwd, "openapi.json"), await (await fetch(`${notary.url}/openapi.json`)).text());
  /** Only the client's own tests and pages are left out. */
  const generate = (language: string): string[] => [
    ...["-i", "openapi.json", "-g", language, "-o", language],
    "--global-property=apiTests=false,modelTests=false,apiDocs=false,modelDocs=false",
  ];
  const what = "client notarizes, supersedes, revokes, verifies and reads";

  await report.check(tool, `its Python ${what}`, "missing" in python ? python : generator, async (commandOf) => {
    printed(await inFolder([...commandOf("generate"), ...generate("python")]));
    return use("missing" in python ? [] : python.commandOf("../generated/client.py"));
  });

  await report.check(tool, `its Java ${what}`, generator, async (commandOf) => {
    printed(await inFolder([...commandOf("generate"), ...generate("java")]));
    const libraries = [`${dependencyPlugin}:copy-dependencies`, "-DincludeScope=compile", "-DoutputDirectory=lib"];
    printed(await inFolder([...commandOf("mvn"), "--file", "java/pom.xml", ...libraries]));
    mkdirSync(join(cwd, "classes"));
    const sources =
      'javac -J-XX:TieredStopAtLevel=1 -nowarn -d classes -cp "java/lib/*" "$0" $(find java/src/main -name "*.java")';
    printed(await inFolder(["sh", "-c", sources, join(import.meta.dirname, "generated/Client.java")]));
    return use(["java", ...javaOptions, "-cp", "classes:java/lib/*", "Client"]);
  });
  await notary.stop();
}
