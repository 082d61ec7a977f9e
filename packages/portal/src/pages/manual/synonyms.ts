/**
 * What people say in place of the manual's words. Before the colon are the manual's words, which also stand for each
 * other. A hyphen joins a phrase, which the search treats as one word.
 */
export const synonyms = `
user staff employee person: colleague coworker worker personnel account teammate
add invite: create onboard hire new define
enter: add create input
leave: quit fired terminate retire resign offboard deactivate disable departed take-away former
sign-in: log-in login logon log-on signin log-into sign-into get-in authenticate
sign-out: log-out logout log-off sign-off kicked-out log-me-out
session idle: time-out timeout inactivity
passkey password: credentials yubikey biometric
two-factor second-factor: 2fa mfa multi-factor authenticator
single-sign-on active-directory entra openid: sso saml ldap oidc oauth okta azure-ad ad 365
compatible: you-support it-support
role permission access: rights privilege rbac denied forbidden scope read-only restrict
administrator: admin superuser sysadmin
officer approve: supervisor manager boss
citizen: resident constituent
anybody public: anyone everyone
lost: forget misplace
stolen theft: compromise leak hack breach
locked-out: locked lockout
file document record: paperwork
verify check genuine: validate authentic fake forged real legit prove confirm
tamper altered: modify manipulate insider integrity
notarize certify register: submit upload
revoke: cancel void invalidate undo rescind annul
replace supersede: amend rotate reissue
correct mistake wrong: update fix typo misspell edit amend accidentally incorrect spelling
erase delete remove dispose: expunge purge destroy wipe shred get-rid gdpr ccpa right-to-be-forgotten
find search: look-up lookup look-for locate retrieve query pull-up
approve: sign-off
reject refuse: deny decline
pending waiting: stuck queue progress status
certified-copy extract: printout official-copy true-copy
transfer: new-owner sell sale buy convey ownership
parcel land title: property house real-estate lot apn
fee payment: pay charge money cash credit-card refund
day-book: daily-report end-of-day reconcile close-out balance drawer statistics report
black-out redact blur shield: hide mask pixelate censor obscure confidential suppress private victim
social-security: ssn
personal-data privacy: pii sensitive private confidential gdpr
court: judge legal admissible lawsuit trial
disclose defense: discovery subpoena attorney lawyer prosecutor da share
redact certified-copy: foia public-records-request open-records
hold: litigation preserve freeze
recording video camera: footage bodycam dashcam cctv audio
clip: trim
vault store storage: archive save
retention keep: retain how-long
many batch: bulk multiple thousands hundreds at-once mass
import: migrate legacy convert
export: download get-out lock-in
excel csv table: spreadsheet xlsx
scan: scanner
computer: pc workstation desktop laptop
macos: mac apple
nfs smb: nas san network-drive
dependencies: sbom third-party
bug: defect
vendor: company supplier
gone: go-away goes-away bankrupt shut-down disappear
start port: already-in-use eaddrinuse
json: machine-readable
kind format: type
phone device: mobile tablet iphone ipad android smartphone
browser: chrome edge firefox safari
spanish language: espanol español translate bilingual
logo: brand branding white-label theme
accessibility: ada wcag vpat 508 blind disability
alert notice webhook: notify notification callback subscribe push
mail: email e-mail smtp outlook
cost: price pricing free expensive budget subscription
license: licence open-source royalty resell commercial
support help: contact stuck helpdesk sla phone-number
demo tutorial: training learn walkthrough get-started getting-started quickstart beginner practice
sandbox: staging test-environment test-server playground
install set-up: setup deploy
uninstall: decommission
upgrade: update patch new-version
roll-back: rollback downgrade revert
back-up: backup
restore: recover disaster crash dies hard-drive
move: migrate relocate
notary server machine: system
virtual-machine: vm vmware hyper-v
wrong fail: broken trouble troubleshoot problem error crash not-working
start: boot launch startup reboot
slow overloaded: sluggish lag hang
performance: speed fast throughput latency benchmark scale per-second
requirements memory cores: hardware capacity specs ram cpu prerequisites
disk: space drive storage
large size: big bigger biggest larger largest huge
limit: maximum max throttle quota cap
settings: configuration config configure
monitor healthz: health uptime nagios zabbix
log-file security-log: logs logging syslog siem splunk audit-trail audit-log
failover: high-availability ha redundancy redundant replication downtime
tls https certificate: ssl cert
offline: internet outage air-gapped airgapped disconnected connectivity
proxy: iis apache
balancer: load-balancer
client-certificate clientca: mtls mutual-tls
address host-name: url domain domain-name hostname dns
cloud azure s3: aws saas hosted on-premises on-prem
container docker: podman
kubernetes: k8s openshift
linux: ubuntu debian rhel red-hat
linux windows: os operating-system
database: db sql oracle
postgresql: postgres
hardware-module: hsm pkcs11
encrypt: encryption at-rest
compliance: compliant cjis fedramp stateramp soc hipaa fisma iso
weakness: vulnerability cve exploit
security: secure safe
ledger blockchain: crypto cryptocurrency bitcoin
time-stamp: timestamp
time-zone: timezone utc
clock: ntp
hash fingerprint: checksum digest
token api-key: authenticate apikey bearer credentials
api: rest endpoint
connect: integrate integration interface hook-up
library client: sdk package
openapi: swagger postman
example: sample snippet
javascript typescript: js nodejs
command: cli command-line terminal
software attestry: app product
virus: antivirus
division: split subdivide
history: chain-of-title previous
document: attachment
c#: dotnet net
renew: expire
manual tutorial: docs documentation guide user-guide
retry: idempotent duplicate twice resend
twice: duplicate double`;
