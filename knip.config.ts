/**
 * Where `npm run unused` starts to look for unused files, exports and dependencies. A package's `exports` and the threads
 * that are named by `new URL("./…", import.meta.url)` are found without being listed. An export of an entry point
 * must be used too, unless it is one of the library's stable imports.
 */
import type { KnipConfig } from "knip";
import manifest from "./package.json" with { type: "json" };

/** The programs of `npm run`, in a folder and relative to it. knip does not see through scripts/run.mjs. */
function programsIn(folder: string): string[] {
  const programs = Object.values(manifest.scripts).flatMap((line) => /run\.mjs (\S+\.ts)/.exec(line)?.[1] ?? []);
  return programs.filter((path) => path.startsWith(folder)).map((path) => path.replace(/^packages\/\w+\//, ""));
}

const tests = "src/**/*.test.ts";

const config: KnipConfig = {
  // Programs of the operating system, such as openssl and ffmpeg, are not packages. Tests skip themselves without them.
  exclude: ["binaries"],
  includeEntryExports: true,
  ignoreIssues: {
    "packages/cli/src/library/{index,types,verifier}.ts": ["exports", "types"],
    "packages/core/src/client/{typed-client,api-types}.ts": ["exports", "types"],
    // knip does not see who imports these: installed/start.js, `createRequire`, and the loader of PKCS #11 modules.
    "packages/cli/bin/choose-node.mjs": ["exports"],
    "scripts/test/programs.cjs": ["exports"],
    "packages/vault/test-kit/own-nonces.ts": ["exports"],
  },
  // A type in an exported signature is part of the module's contract.
  ignoreExportsUsedInFile: { interface: true, type: true },
  workspaces: {
    ".": {
      entry: [
        ...programsIn("scripts/"),
        ...programsIn("bench/"),
        "scripts/**/*.test.ts",
        "examples/*.js",
        "examples/camera/main.mjs",
        "scripts/{kill-recorder,restore-drill,upgrade-drill}.ts", // run by hand, as contributing/testing.md says
        "scripts/enclave/recorder.ts", // bundled into the enclave
        "scripts/test/host.ts", // started by the runner
        "scripts/test/{libraries,programs,untracked}.cjs", // loaded by --require
        "scripts/mutate/preload.cjs", // loaded by --require
        "scripts/pack/{consumer,core-manifest}.ts", // copied into a test's project; run by npm pack
      ],
      ignore: ["examples/contract/**"], // a project of its own
      ignoreDependencies: [
        "@biomejs/biome", // run by its path
        /^@attestry\//, // npm links the workspaces here
        "preact", // tsconfig.json names it for the portal's JSX
      ],
    },
    "packages/*": { entry: [tests] },
    "extensions/*": { entry: [tests, "test-kit/**/doomed-*.ts"] },
    // Tests start the listed files of test-kit/ as processes.
    "packages/agent": { entry: [tests, "test-kit/kill-child.ts"] },
    "packages/azure": {
      entry: [tests, ...programsIn("packages/azure/")],
      ignoreDependencies: [/^@azure\//, "tedious"], // an add-on, locked in sdk/
    },
    "packages/cli": {
      entry: [
        tests,
        "src/main.ts",
        "src/library/index.ts",
        "bin/imports.cjs",
        "bin/choose-node.mjs", // also imported by installed/start.js
        "installed/start.js",
        "test-kit/command-host.ts",
        "test-kit/deployments/az.ts",
        "test-kit/deployments/loopback-only.cjs",
      ],
      ignoreUnresolved: ["./main.js", "./launch.mjs", "./choose-node.mjs"], // they are beside installed/start.js once it is packed
    },
    "packages/demo": {
      entry: [tests, "build.ts", "samples/make-*.ts", "src/page/main.tsx", "src/page/portal/main.tsx"],
      ignoreDependencies: ["@uswds/uswds"], // its fonts are copied
    },
    "packages/evidence": { entry: [tests, "test-kit/{doomed-disclosure,measure-media-memory}.ts"] },
    "packages/notary": { entry: [tests, "test-kit/**/*-child.ts", "test-kit/log/hold-log.ts"] },
    "packages/platform": { entry: [tests, "test-kit/**/*-child.ts"] },
    "packages/vault": { entry: [tests, "test-kit/*-child.ts", "test-kit/own-nonces.ts"] },
    "packages/ledger": {
      entry: [tests, "test-kit/{anvil-parent,doomed-notary}.ts"],
      ignoreDependencies: [
        "@openzeppelin/contracts", // imported by Solidity
        "@foundry-rs/anvil", // brings the binary of the platform, which is found by a computed name
        "fabric-contract-api", // locked in chaincode/
        "@hyperledger/fabric-gateway", // these two are an add-on, locked in packages/server/add-ons/fabric
        "@grpc/grpc-js",
      ],
    },
    "packages/portal": {
      entry: [tests, ...programsIn("packages/portal/"), "src/service-worker.ts", "src/pages/package/offline.tsx"],
      ignoreDependencies: ["@uswds/uswds"], // imported by Sass
    },
    "packages/server": {
      entry: [
        tests,
        ...programsIn("packages/server/"),
        "test-kit/**/*-child.ts",
        "test-kit/{doomed-key,doomed-succession,http/mistyped-routes}.ts",
      ],
      ignore: ["interop/typescript/**"], // a project of its own, whose client is generated
    },
  },
};

// biome-ignore lint/style/noDefaultExport: knip reads the default export
export default config;
