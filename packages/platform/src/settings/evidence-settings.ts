/** The settings that name who vouches for the log and its papers: witnesses, ledgers, authorities, the PDF certificate. */

import { secondsPerDay } from "@attestry/core/internal/units";
import { httpUrlFormat, patternFormat, type SettingGroup, urlAndFileFormat, wholeNumberFormat } from "./setting.ts";

/** One request every ten minutes. `attestry trust export --format log-list` declares the same rate. */
export const defaultWitnessRequestsPerDay = 144;

export const witnessSettings: SettingGroup = {
  title: "Witnesses",
  settingsByName: {
    witness: {
      flags: "--witness <vkey=url...>",
      description: "request this witness's cosignatures; repeat it for each of its keys",
      example: "[witness.example.org+5d6e…=https://witness.example.org]",
      format: patternFormat(/^.+=https?:\/\/.+$/, "a verifier key and a URL, with = between them"),
      replaces: ["witnessPolicy", "quorum"],
    },
    quorum: {
      flags: "--quorum <n>",
      description: "how many witnesses must cosign a checkpoint (default: more than half)",
      example: "2",
      format: wholeNumberFormat(1, 999),
    },
    witnessPolicy: {
      flags: "--witness-policy <file>",
      description: "C2SP policy file with the witnesses, their URLs and groups",
      example: "witnesses.policy",
      path: "whole",
      replaces: ["witness", "quorum"],
    },
    publicWitness: {
      flags: "--public-witness <vkey=url...>",
      description:
        "request this witness's cosignatures at a slow pace, and never wait for it (docs/reference/witnesses.md#request-rate)",
      example: "[witness.example.net+7f80…=https://witness.example.net]",
      format: patternFormat(/^.+=https?:\/\/.+$/, "a verifier key and a URL, with = between them"),
    },
    publicWitnessPerDay: {
      flags: "--public-witness-per-day <n>",
      description: `the most requests a day to each public witness (default: ${defaultWitnessRequestsPerDay})`,
      example: "288",
      format: wholeNumberFormat(1, secondsPerDay),
    },
    runBy: {
      flags: "--run-by <name=organization>",
      description:
        "the other organization that runs this witness, validator or authority; may be repeated (docs/trust/trust.md#who-else-confirms-your-records)",
      example: "[witness.example.org=State Archives]",
      format: patternFormat(
        /^.+=[^=]*[^=\s][^=]*$/,
        "a name from attestry trust show and an organization, with = between them",
      ),
      list: "repeated",
    },
  },
};

export const anchoringSettings: SettingGroup = {
  title: "Ledgers and time stamps",
  settingsByName: {
    ledger: {
      flags: "--ledger <url...>",
      description: "anchor through this JSON-RPC node of Ethereum, Quorum or Besu; may be repeated",
      offDescription: "use no blockchain (default: a local Ethereum chain in the data folder)",
      example: "[https://node.example.org]",
      format: httpUrlFormat,
      replaces: ["contract"],
    },
    contract: {
      flags: "--contract <address...>",
      description:
        "the address of Attestry's contract on each ledger; with one contract, all nodes serve one chain, and back each other up",
      example: "[0x5FbDB2315678afecb367f032d93F642f64180aa3]",
    },
    fabric: {
      flags: "--fabric <file...>",
      description:
        "anchor on the Hyperledger Fabric channel that this file describes (docs/trust/ledgers.md#hyperledger-fabric)",
      example: "[channel.json]",
      path: "whole",
    },
    corda: {
      flags: "--corda <url=token...>",
      description: "anchor through a Corda node's bridge, given as URL=TOKEN_FILE",
      example: "[https://bridge.example.org=corda.token]",
      format: urlAndFileFormat,
      path: "after =",
    },
    network: {
      flags: "--network <dir>",
      description: "anchor on the ledger network that is kept in this folder",
      example: "/srv/network",
      path: "whole",
    },
    member: {
      flags: "--member <name>",
      description: "your agency's name in that network (default: the first member whose keys are here)",
      example: "kent",
    },
    ledgerKey: {
      flags: "--ledger-key <file>",
      description: "key of the account that sends anchors (default: keys/ledger.key in the data folder)",
      example: "keys/ledger.key",
      path: "whole",
    },
    finality: {
      flags: "--finality <blocks>",
      description: "blocks to wait until an anchor is final, on every ledger (default: the chain's own finality)",
      example: "12",
      format: wholeNumberFormat(0, 1_000_000),
    },
    maxGasPrice: {
      flags: "--max-gas-price <gwei>",
      description: "the most that any transaction pays for a unit of gas; above it, the server waits (default: 50)",
      example: "20",
      format: patternFormat(/^(?=.*[1-9])\d{1,9}(\.\d{1,9})?$/, "a number of gwei above 0, such as 20 or 0.5"),
    },
    ledgerRegisters: {
      flags: "--ledger-registers <name...>",
      description: "let a contract on the first ledger enforce these registers' rules",
      example: "[land]",
    },
    publicTimeStamps: {
      flags: "--public-time-stamps",
      description:
        "get time stamps from DigiCert and Sectigo, which see only a hash; a choice in the portal's checklist overrides this",
      question:
        "Shall two public authorities, DigiCert and Sectigo, confirm your records' times? We recommend it: it exposes backdating.\n" +
        "It is free, and only a hash leaves the agency. Their terms are linked in docs/reference/witnesses.md#public-authorities.",
      example: "true",
    },
    tsa: {
      flags: "--tsa <url=roots...>",
      description: "get time stamps from an RFC 3161 authority, given as URL=ROOT_CERTIFICATES",
      example: "[https://tsa.example.org=tsa-roots.pem]",
      format: urlAndFileFormat,
      path: "after =",
    },
    anchorEvery: {
      flags: "--anchor-every <seconds>",
      description:
        "seconds between anchors and time stamps, while the log grows (default: 60; local chain: 30; Fabric: 600)",
      example: "60",
      format: wholeNumberFormat(1, secondsPerDay),
    },
  },
};

export const pdfSettings: SettingGroup = {
  title: "Signatures in PDFs",
  settingsByName: {
    pdfCertificate: {
      flags: "--pdf-certificate <file>",
      description: "sign PDFs (PAdES) with this certificate chain",
      example: "agency.pem",
      path: "whole",
    },
    pdfKey: {
      flags: "--pdf-key <key>",
      description: "that certificate's key: a PEM file, a pkcs11: URI, or a Key Vault key URL",
      example: "agency.key",
      path: "whole",
    },
    pdfPassphraseFile: {
      flags: "--pdf-passphrase-file <file>",
      description: "file with that key's passphrase or PIN",
      example: "/etc/attestry/pdf-pin",
      path: "whole",
    },
    pdfCrl: {
      flags: "--pdf-crl <file>",
      description: "a revocation list; may be repeated (default: ask the certificate's issuer)",
      example: "[issuer.crl]",
      list: "repeated",
      path: "whole",
    },
    pdfTsa: {
      flags: "--pdf-tsa <url=roots>",
      description: "the signature's time stamp authority (default: the server's own)",
      example: "https://tsa.example.org=tsa-roots.pem",
      format: urlAndFileFormat,
      path: "after =",
    },
  },
};
