/** Notes of the commands for ledgers, witnesses, monitors and mirrors. */

export const ledgersNotes: Readonly<Record<string, string>> = {
  "ledger account": `
    * To replace the account: run this with --key NEW, and have the new account voted in. Then set ledgerKey to NEW,
      restart the notary, and have the old account voted out.`,
  "ledger chaincode": `
    * The chaincode needs Node 24. If your peers run in containers, give --address.
    * It accepts an anchor only with the log's signature, and never replaces one.
    * To endorse only some organizations' anchors, start it with ATTESTRY_WRITERS=CountyMSP,CourtMSP.
    * To upgrade it, each organization runs this command again, and restarts the chaincode. Anchors wait while the
      versions differ.`,
  "ledger cordapp": `
    * For Corda 4.12 and later, build with -Dplatform.version=140 -Dmaven.compiler.release=17.
    * The bridge's RPC user must be allowed to start the flows of gov.attestry.corda.flows, and to call nodeInfo,
      networkMapSnapshot, notaryIdentities, stateMachinesSnapshot, currentNodeTime and killFlow.
    * Keys may be Ed25519, P-256 or RSA. Corda's notary must not have a composite key.
    * An anchor adds about 2 kB to a proof. Each consumes the previous one. If every member has lost the newest
      anchor, restore the node that made it, or replace the log's key.
    * To upgrade from version 1, whose proofs stay valid: first upgrade Attestry and all verifiers. Then each member
      drains its flows, replaces both jars, and restarts its node and bridge. Anchors wait until a quorum has
      upgraded.
    * To upgrade a network that Attestry made, write its files again, and install them one machine at a time. For a
      trial on one machine, repeat "install corda" and "network up".`,
  "ledger deploy": `
    * If the node needs a password, put it into the node's URL.
    * A notary calls the node four times a minute, and every two seconds while an anchor waits.
    * A notary refuses a contract with other code. In a clone, "node packages/ledger/src/evm/compile.ts" reproduces
      the bytecode.
    * To keep registers on the ledger, a Reth node needs --rpc.eth-proof-window 256.`,
  "ledger propose": `
    * Once a member is removed, its writers and its approvals no longer count.`,
  "network accept": `
    * On geth and Besu, the members who accept must also run over half of the nodes. If the network has only one
      member so far, the newcomer must accept too.
    * A Besu node forgets open votes when it restarts, and "network status" then asks you to vote again. Deleting
      votes.json stops that reminder, but withdraws no vote.
    * On Fabric, any other update of the channel voids the ballot.`,
  "network files": `
    * With systemd, Besu needs Java 25, and Corda a JDK 11. Fabric's chaincode needs Node 24 and npm's registry. For a
      Fabric other than 3.1.5, set $SHA256 to the checksum of its download.
    * For a trial with geth, it writes a new Besu chain with new keys. From then on, use that chain's folder,
      OUT/MEMBER/network.
    * To pull images from your own copy of Docker Hub, set your member's "registry" in the plan. The files do not log
      in there.
    * After a change, restart containers with Compose's --force-recreate, or with "kubectl rollout restart".
    * With fewer than seven nodes, one stopped node prevents the others' backups. An alert comes after 26 hours
      without a backup.
    * In a cluster, each node gets a load balancer. The pods meet the Pod Security level "restricted".
    * Besu's host names need an IPv4 address. Its limits are fixed: 60 million gas a block, and ten seconds a round,
      or two block periods if that is longer.
    * On Azure, a node that has a "host" gets no machine. Private addresses are in 10.RANGE.0.0/16, with the member's
      "range" in the plan. A backup disk is four times the size of the data disk. Each machine's Prometheus, at
      127.0.0.1:9090, posts alerts to the parameter alertWebhook, in Alertmanager's format.`,
  "network new": `
    * The plan's chainId, blockPeriod, consensus and channel cannot change once the network is created.
    * For --consensus stake, first run "scripts/get-geth.sh current" and scripts/get-lodestar.sh in a clone. That
      Lodestar has known vulnerabilities, and its validators' keys are public. Such a network cannot change its
      members, and needs over two thirds of its nodes. After "network down" it begins a new beacon chain, and all
      earlier blocks count as final.
    * A Corda network from an earlier version keeps R3's public test keys and a non-validating notary. Its members
      cannot change, and it cannot move to real machines.`,
  "network remove": `
    * After all founding members have left a Fabric channel, a new peer needs "peer channel joinbysnapshot".`,
  "network status": `
    * On Fabric, only the member that runs an orderer sees that it is down.
    * On Besu, an anchor waits ten seconds if the node that should propose the next block is down.
    * On Corda, a successful test anchor ends the alert CordaAnchorsFail.`,
  "network upgrade": `
    * With --to it only changes the plan, and does not check which version the node runs.`,
  witness: `
    * --log-list is read at the start. Keys of unsupported types, and a log's second key, are skipped. A list's limit
      of requests per day (qpd) is ignored, by witness and notary alike.`,
  monitor: `
    * With --from it cannot check the map, on which status proofs rely.
    * It checks the newest 100 anchors and time stamps.
    * --issuer also takes a key's thumbprint URI. After a crash, an entry may be reported twice.
    * It never deletes reports. The file STATE.map needs no backup.`,
  mirror: `
    * Each pass adds one entry to the notary's log. At the default rate limit, the first pass takes three hours for a
      million entries that were registered one by one. We calculate that ten million entries write 17 GB of index, of
      which 450 MB remain.
    * If the log's keys were stolen and replaced, give a trust file with the new keys. A successor log needs a new
      --to.
    * If you upload the folder yourself, keep the order in docs/format/mirror.md, and delete old files last. No cache
      may keep v1/status longer than --keep.
    * A mirror cannot ask a register's ledger for changes that the notary has lost. If the notary's version predates
      mirrors, a mirror can hide that a signer was revoked.`,
};
