/** The options that `--help` shows, for each command that has more than twelve. `--help --all` shows them all. */
export const commonOptions: Readonly<Record<string, string>> = {
  init: "--data --yes --for --out --name --public-url --time-zone --registers --backup-to --passphrase-file",
  up: "--data --port --host --public-url --tls-cert --tls-key --passphrase-file --database --backup-to --no-ledger",
  notarize: "--server --data --out --subject --add-page --supersedes --reason --store --key --json",
  seal: "--server --out --subject --print-address --key --json",
  container: "--out --server --key --pdf-certificate --pdf-key --json",
  verify: "--genuine --server --offline --trust --verbose --json",
  record: "--config --name --out --server --key --json",
  clip: "--from --to --without --blur --mute --reason --out --server --key --json",
  "trust new": "--out --force --from --quorum --issuers --server --json",
  witness: "--data --port --host --tls-cert --tls-key --passphrase-file --log --name --json",
  "vault list": "--server --token-file --subject --record-class --case --text --from --to --limit --json",
  "register import": "--server --token-file --dry-run --correct --mapping --encoding --sheet --json",
  "register find": "--server --token-file --holder --parcel --kind --from --to --json",
  "register apply":
    "--server --from --to --share --name --add --amount --text --end --set --instrument --key --dry-run --expect --yes --json",
  "register approve": "--server --key --token-file --answer --dry-run --expect --yes --all --json",
  "register identify": "--server --token-file --key --to --instrument --dry-run --expect --yes --json",
  "register refuse": "--server --token-file --key --reason --all --dry-run --expect --yes --json",
  "register rules": "--server --key --out --propose --update --approve --dry-run --expect --yes --json",
  "register erase": "--server --token-file --order --reason --field --holder --all --paper --dry-run --expect --yes",
  "register order": "--server --key --freeze --release --of --end --until --instrument --dry-run --expect --yes --json",
  "guard add": "--source --all --table --rule --allow --password-file --key --server --json",
  "guard run": "--every --host --port --key --server --json",
  restore: "--from --data --passphrase-file --database --list --snapshot --rehearsal --json",
  monitor: "--server --state --trust --issuer --notify --every --reports --json",
};

/** The subcommands that `--help` shows, for each command whose list does not fit on one screen. */
export const commonSubcommands: Readonly<Record<string, string>> = {
  register: "import show extract apply approve",
};
