/**
 * The makers' own releases of the programs that trials run, with their SHA-256 where one is known. Java 11's
 * checksums are from its maker's Dockerfiles (github.com/adoptium/containers), and Corda's are those of the files on
 * Maven Central. For the others see `checksumSource`.
 */
import { AttestryError } from "@attestry/core";
import { programPins } from "./program-pins.ts";

export interface ProgramRelease {
  /** Its folder in the cache. */
  readonly name: string;
  readonly url: string;
  /**
   * The SHA-256 in hexadecimal; or where its maker publishes a checksum: in a file with this suffix, or as MD5 in a
   * header of the download.
   */
  readonly checksum: string | { readonly suffix: string } | { readonly header: "content-md5" };
  /** Where the SHA-256 in `checksum` was taken from, if not from the maker. Worded to follow "from". */
  readonly checksumSource?: string;
}

const platforms = ["linux-x64", "linux-arm64", "darwin-x64", "darwin-arm64"] as const;
type Platform = (typeof platforms)[number];

/** This machine's platform; undefined if the programs have no releases for it. */
export const currentPlatform: Platform | undefined = platforms.find(
  (platform) => platform === `${process.platform}-${process.arch}`,
);

/** @throws USAGE */
export function requirePlatform(): Platform {
  if (currentPlatform !== undefined) return currentPlatform;
  throw new AttestryError(
    "USAGE",
    "Ledger nodes can be installed on Linux and macOS, for x64 and arm64. On Windows use WSL.",
  );
}

const toGoPlatform = (platform: Platform): string => platform.replace("x64", "amd64");

export const gethReleaseOf = (platform: Platform): ProgramRelease => ({
  name: `geth-${programPins.geth.version}`,
  url: `https://gethstore.blob.core.windows.net/builds/geth-${toGoPlatform(platform)}-${programPins.geth.version}-c5ba367e.tar.gz`,
  checksum: { header: "content-md5" },
});

export const besuChecksums: Readonly<Record<string, string>> = {
  "26.11.1": "28336f46c44d6660e203546b51b8c81eea0cd3499ceff0d3e716f6b029e5e4f7",
};

export const besuReleaseOf = (version: string = programPins.besu.version): ProgramRelease => ({
  name: `besu-${version}`,
  url: `https://github.com/besu-eth/besu/releases/download/${version}/besu-${version}.tar.gz`,
  checksum: besuChecksums[version] ?? { suffix: ".sha256" },
  ...(version in besuChecksums && { checksumSource: "several projects that pin it" }),
});

export const fabricChecksums: Readonly<Record<Platform, string>> = {
  "linux-x64": "b9c31fd490991e76f8acb1835dee09fc19fee5428cb13e190ee6e0bdd2c37858",
  "linux-arm64": "4a42cad740a7e0373eda6bf1e27c86e9b06132f9bb751daf7f0f7dc1d1bbfed9",
  "darwin-x64": "866b64b036ba9eff51ba2131bbe34b4b9057192f5766859ede22ea1cdd564158",
  "darwin-arm64": "d67a5c3366746a984f8ee9ae0ebf5c8b357c9d33dd589fa0b7668d739472cef0",
};

export const fabricUrlOf = (platform: Platform, version: string): string =>
  `https://github.com/hyperledger/fabric/releases/download/v${version}/hyperledger-fabric-${toGoPlatform(platform)}-${version}.tar.gz`;

export const fabricReleaseOf = (platform: Platform): ProgramRelease => ({
  name: `fabric-${programPins.fabric.version}`,
  url: fabricUrlOf(platform, programPins.fabric.version),
  checksum: fabricChecksums[platform],
  checksumSource: "a Homebrew formula",
});

function temurinReleaseOf(
  kind: "jre" | "jdk",
  [version, build]: readonly [string, number],
  platform: Platform,
  checksums: Partial<Record<Platform, string>>,
): ProgramRelease {
  const [major] = version.split(".");
  const [system, processor] = platform.replace("darwin", "mac").replace("arm64", "aarch64").split("-");
  const file = `OpenJDK${major}U-${kind}_${processor}_${system}_hotspot_${version}_${build}.tar.gz`;
  return {
    name: `${kind}-${version}`,
    url: `https://github.com/adoptium/temurin${major}-binaries/releases/download/jdk-${version}%2B${build}/${file}`,
    checksum: checksums[platform] ?? { suffix: ".sha256.txt" },
  };
}

/** The Java release that Besu runs on. */
export const java25ReleaseOf = (platform: Platform): ProgramRelease => ({
  ...temurinReleaseOf("jre", [programPins.java25.version, 2], platform, {
    "linux-x64": "2edef9e4f81ec5ee426d023336d4cfbd7b4644e99884e7a73a6a867b70b17acf",
    "linux-arm64": "c6161dcfb365024fbfbcda265343d562d6f821c78dd8e7aeaeaf294893f6ff8b",
    "darwin-x64": "fac7e81bba96b45cfc3381dbc8bbca6ffd129e3e30aed70493245b61dde7d639",
    "darwin-arm64": "70adbb3ce5cf924c8b60dd84272fdd5fba6d021014aa0c1f5cf66a198bd270c5",
  }),
  checksumSource: platform.startsWith("linux")
    ? "the build records of Docker's image eclipse-temurin"
    : "several projects that pin it",
});

/** The Java release that Corda runs on. It includes the compiler, which builds the CorDapp. */
export const java11ReleaseOf = (platform: Platform): ProgramRelease =>
  temurinReleaseOf("jdk", [programPins.java11.version, 6], platform, {
    "linux-x64": "7dfd551795a8884b26cbb02e0301da95db40160bb194f48271dc2ef9367f50c2",
    "linux-arm64": "32c316cb3998a9c9dee2829fbb577ea1c0ed666700cec73e049d44c342bb19af",
  });

const mavenUrl = "https://repo.maven.apache.org/maven2";

export const cordaChecksum = "349ae73e5656e154158c1bc5e4040cf4f529b4992995daabfada7371a11ac8c8";

export const cordaRelease: ProgramRelease = {
  name: `corda-${programPins.corda.version}`,
  url: `${mavenUrl}/net/corda/corda/${programPins.corda.version}/corda-${programPins.corda.version}.jar`,
  checksum: cordaChecksum,
};

/** Replaces the Quasar library that comes with Corda, which cannot read Java 11's classes. */
export const quasarRelease: ProgramRelease = {
  name: "quasar-0.8.0",
  url: `${mavenUrl}/co/paralleluniverse/quasar-core/0.8.0/quasar-core-0.8.0.jar`,
  checksum: "1e1075a2fa2e35717f803bbb03bb1d571e379c2b23c52077021ab2f5efc77c79",
};
