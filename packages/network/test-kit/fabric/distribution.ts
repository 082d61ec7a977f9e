/**
 * Stands in for Fabric's orderer and peer: gRPC's own server with Fabric's own service definitions, at the addresses and with the
 * certificates that the programs are given. All nodes share one `Channel`.
 */
import assert from "node:assert/strict";
import { createHash, X509Certificate } from "node:crypto";
import { once } from "node:events";
import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { createServer as createHttps } from "node:https";
import { connect, createServer, type Server } from "node:net";
import { join } from "node:path";
import { buffer } from "node:stream/consumers";
import { type Serve, standIn } from "../programs.ts";
import { Channel, checkSignature, load, type Message, protos, type Signer, text } from "./channel.ts";

interface World {
  channel: Channel;
  /** The running peers. */
  readonly peers: Set<Node>;
  /** For each running peer, a function that resolves if the peer's chaincode runs. */
  readonly chaincodes: WeakMap<Node, () => Promise<unknown>>;
}

interface Node extends Signer {
  /** The folder in which the node stores its state. */
  readonly disk: string;
}

export async function standInForFabric(home: string): Promise<void> {
  // The channel is set when the first orderer joins.
  const world = { peers: new Set(), chaincodes: new WeakMap() } as World;
  for (const folder of ["config", "builders/ccaas"]) mkdirSync(join(home, folder), { recursive: true });
  for (const file of ["core.yaml", "orderer.yaml"]) writeFileSync(join(home, "config", file), "");
  await standIn(join(home, "bin/orderer"), " Version: v3.1.5", serveOrderer(world));
  await standIn(join(home, "bin/peer"), " Version: v3.1.5", servePeer(world));
}

function nodeOf(organisation = "", msp = "", disk = ""): Node {
  mkdirSync(disk, { recursive: true });
  return { organisation, disk, certificate: new X509Certificate(readFileSync(join(msp, "signcerts/cert.pem"))) };
}

const hasJoined = ({ disk }: Node): boolean => existsSync(join(disk, "joined"));

function portOf(address = ""): number {
  assert.match(address, /^127\.0\.0\.1:\d+$/, "a trial listens on loopback alone");
  return Number(address.split(":")[1]);
}

const listen = (address?: string, server: Server = createServer((socket) => socket.destroy())): Server =>
  server.listen(portOf(address), "127.0.0.1");

/**
 * Serializes responses without the generated services' class check, which fails when two copies of the message
 * definitions are loaded.
 */
function serviceOf(methods: Record<string, object>): object {
  const responseSerialize = (answer: Message): Buffer => Buffer.from(answer.serializeBinary());
  return Object.fromEntries(Object.entries(methods).map(([name, method]) => [name, { ...method, responseSerialize }]));
}

function serveGrpc(address = "", certificate = "", key = ""): Message {
  const grpc = load("@grpc/grpc-js");
  const server = new grpc.Server();
  const tls = grpc.ServerCredentials.createSsl(null, [
    { cert_chain: readFileSync(certificate), private_key: readFileSync(key) },
  ]);
  server.bindAsync(`127.0.0.1:${portOf(address)}`, tls, assert.ifError);
  return server;
}

const unary = (answer: (request: Message) => Message) => (call: Message, done: Message) =>
  Promise.try(answer, call.request).then((result) => done(null, result), done);

function openEnvelope(envelope: Message): { signer: Signer; payload: Message } {
  const { common } = protos();
  const payload = common.Payload.deserializeBinary(envelope.getPayload_asU8());
  const creator = common.SignatureHeader.deserializeBinary(
    payload.getHeader().getSignatureHeader_asU8(),
  ).getCreator_asU8();
  return { payload, signer: checkSignature(creator, envelope.getPayload_asU8(), envelope.getSignature_asU8()) };
}

const serveOrderer =
  (world: World): Serve =>
  (settings) => {
    const { orderer, common } = protos();
    const get = (name: string): string => settings[`ORDERER_${name}`] ?? "";
    const node = nodeOf(get("GENERAL_LOCALMSPID"), get("GENERAL_LOCALMSPDIR"), get("FILELEDGER_LOCATION"));
    // By default Fabric 3.1.5 backs off for up to two minutes (sampleconfig/orderer.yaml), which exceeds the leader's
    // one-minute heartbeat timeout.
    assert.match(get("GENERAL_BACKOFF_MAXDELAY"), /^[1-5]?\ds$/, "the follower will leave the consensus");
    const isOrderer = (): boolean =>
      world.channel
        .consenters()
        .some(
          (one) =>
            String(one.getPort()) === get("GENERAL_LISTENPORT") &&
            new X509Certificate(one.getIdentity_asU8()).publicKey.equals(node.certificate.publicKey),
        );
    const server = serveGrpc(
      `${get("GENERAL_LISTENADDRESS")}:${get("GENERAL_LISTENPORT")}`,
      get("GENERAL_TLS_CERTIFICATE"),
      get("GENERAL_TLS_PRIVATEKEY"),
    );
    const take = (envelope: Message): Message => {
      try {
        const { signer, payload } = openEnvelope(envelope);
        assert.ok(isOrderer() && world.channel.isMember(signer), "channel does not exist");
        assert.equal(
          common.ChannelHeader.deserializeBinary(payload.getHeader().getChannelHeader_asU8()).getType(),
          common.HeaderType.CONFIG_UPDATE,
        );
        world.channel.update(payload.getData_asU8());
        return new orderer.BroadcastResponse().setStatus(200);
      } catch (error) {
        return new orderer.BroadcastResponse().setStatus(400).setInfo(String(error));
      }
    };
    server.addService(serviceOf(orderer.AtomicBroadcastService), {
      broadcast: (call: Message) =>
        call.on("data", (one: Message) => call.write(take(one))).on("end", () => call.end()),
    });
    const [cert, key, ca] = ["CERTIFICATE", "PRIVATEKEY", "CLIENTROOTCAS"].map((name) =>
      readFileSync(get(`ADMIN_TLS_${name}`).replace(/^\[|\]$/g, "")),
    );
    const admin = createHttps({ cert, key, ca, requestCert: true }, async (request, response) => {
      if (request.method === "POST" && request.url === "/participation/v1/channels") {
        const headers = { "content-type": request.headers["content-type"] ?? "" };
        const form = await new Response(Uint8Array.from(await buffer(request)), { headers }).formData();
        try {
          world.channel ??= new Channel(await (form.get("config-block") as File).bytes());
        } catch (error) {
          return void response.writeHead(400).end(JSON.stringify({ error: `cannot join: ${error}` }));
        }
        writeFileSync(join(node.disk, "joined"), "", { flag: "wx" });
        response.writeHead(201).end("{}");
      } else if (hasJoined(node) && request.url === "/participation/v1/channels/records") {
        response.end(JSON.stringify({ consensusRelation: isOrderer() ? "consenter" : "follower", status: "active" }));
      } else response.writeHead(404).end("{}");
    });
    const others = [listen(get("ADMIN_LISTENADDRESS"), admin), listen(get("OPERATIONS_LISTENADDRESS"))];
    return () => {
      server.forceShutdown();
      for (const one of others) one.close();
    };
  };

const servePeer =
  (world: World): Serve =>
  (settings) => {
    const { peer, gateway, discovery, common } = protos();
    const get = (name: string): string => settings[`CORE_PEER_${name}`] ?? "";
    const node = nodeOf(get("LOCALMSPID"), get("MSPCONFIGPATH"), get("FILESYSTEMPATH"));
    // Fabric 3.1.5 doubles its wait after each refusal, up to an hour (core/deliverservice/config.go).
    assert.match(get("DELIVERYCLIENT_RECONNECTBACKOFFTHRESHOLD"), /^\d\d?s$/, "a newcomer's peer would sleep");
    const server = serveGrpc(get("LISTENADDRESS"), get("TLS_CERT_FILE"), get("TLS_KEY_FILE"));
    const respond = (signed: Message, endorsers: string[] = []): Message =>
      new peer.Response().setStatus(200).setPayload(execute(world.channel, node, signed, endorsers));
    const asksChaincode = (signed: Message): boolean =>
      Buffer.from(signed.getProposalBytes_asU8()).includes("org.hyperledger.fabric:GetMetadata");
    // Fabric 3.1.5 dials the address that the builder wrote (core/chaincode/extcc/extcc_handler.go).
    const reachChaincode = async (): Promise<Message> => {
      const { address } = JSON.parse(settings["CHAINCODE_AS_A_SERVICE_BUILDER_CONFIG"] ?? "");
      const socket = connect(portOf(address), "127.0.0.1");
      await once(socket, "connect").finally(() => socket.destroy());
      return new peer.Response().setStatus(200);
    };
    server.addService(serviceOf(peer.EndorserService), {
      processProposal: unary(async (signed) => {
        const refuse = (error: unknown) => new peer.Response().setStatus(500).setMessage(String(error));
        const answer = asksChaincode(signed) ? reachChaincode() : Promise.try(() => respond(signed));
        return new peer.ProposalResponse().setResponse(await answer.catch(refuse));
      }),
    });
    const endorsed = new Map<string, Message>();
    server.addService(serviceOf(gateway.GatewayService), {
      evaluate: unary((request) => new gateway.EvaluateResponse().setResult(respond(request.getProposedTransaction()))),
      endorse: unary(async (request) => {
        if (request.getEndorsingOrganizationsList().length === 0) await checkEndorsers(world);
        endorsed.set(request.getTransactionId(), request);
        const header = peer.Proposal.deserializeBinary(
          request.getProposedTransaction().getProposalBytes_asU8(),
        ).getHeader_asU8();
        const payload = new common.Payload().setHeader(common.Header.deserializeBinary(header)).serializeBinary();
        return new gateway.EndorseResponse().setPreparedTransaction(new common.Envelope().setPayload(payload));
      }),
      submit: unary((request) => {
        openEnvelope(request.getPreparedTransaction());
        world.channel.checkSubmission();
        const asked = endorsed.get(request.getTransactionId());
        respond(asked.getProposedTransaction(), asked.getEndorsingOrganizationsList());
        return new gateway.SubmitResponse();
      }),
      commitStatus: unary((signed) => {
        const request = gateway.CommitStatusRequest.deserializeBinary(signed.getRequest_asU8());
        checkSignature(request.getIdentity_asU8(), signed.getRequest_asU8(), signed.getSignature_asU8());
        assert.ok(endorsed.has(request.getTransactionId()));
        return new gateway.CommitStatusResponse();
      }),
    });
    server.addService(serviceOf(discovery.DiscoveryService), { discover: unary((signed) => discover(world, signed)) });
    const others = [listen(get("CHAINCODELISTENADDRESS")), listen(settings["CORE_OPERATIONS_LISTENADDRESS"])];
    world.peers.add(node);
    world.chaincodes.set(node, reachChaincode);
    return () => {
      world.peers.delete(node);
      server.forceShutdown();
      for (const one of others) one.close();
    };
  };

/** Fabric 3.1.5, `Endorse` in `internal/pkg/gateway/endorse.go`: the peers that answer must satisfy the channel's policy. */
async function checkEndorsers({ channel, peers, chaincodes }: World): Promise<void> {
  const able = [...peers].filter((one) => hasJoined(one) && channel.approvals.has(one.organisation));
  const answers = await Promise.allSettled(able.map((one) => chaincodes.get(one)?.()));
  const endorsing = new Set(able.flatMap((one, at) => (answers[at]?.status === "fulfilled" ? one.organisation : [])));
  assert.ok(2 * endorsing.size > channel.organisations().length, "failed to collect enough transaction endorsements");
}

function discover({ channel, peers }: World, signed: Message): Message {
  const { discovery, gossip, msp } = protos();
  const request = discovery.Request.deserializeBinary(signed.getPayload_asU8());
  const signer = checkSignature(
    request.getAuthentication().getClientIdentity_asU8(),
    signed.getPayload_asU8(),
    signed.getSignature_asU8(),
  );
  assert.equal(
    request.getAuthentication().getClientTlsCertHash_asU8().length,
    32,
    "client didn't send a TLS certificate",
  );
  assert.ok(channel.isMember(signer) && request.getQueriesList()[0].hasPeerQuery(), "access denied");
  const members = new discovery.PeerMembershipResult();
  const state = new gossip.StateInfo().setProperties(new gossip.Properties().setLedgerHeight(channel.blocks.length));
  const told = new gossip.Envelope().setPayload(new gossip.GossipMessage().setStateInfo(state).serializeBinary());
  const live = [...peers].filter((one) => hasJoined(one) && channel.isMember(one));
  for (const [name, own] of Map.groupBy(live, ({ organisation }) => organisation)) {
    const identities = own.map((one) =>
      new msp.SerializedIdentity().setMspid(name).setIdBytes(btoa(String(one.certificate))),
    );
    const list = identities.map((one) => new discovery.Peer().setIdentity(one.serializeBinary()).setStateInfo(told));
    members.getPeersByOrgMap().set(name, new discovery.Peers().setPeersList(list));
  }
  return new discovery.Response().setResultsList([new discovery.QueryResult().setMembers(members)]);
}

/**
 * Runs a call to the peer's system chaincodes. For an anchor call, only the route to the chaincode is checked here; the
 * driver's tests run the chaincode itself.
 */
function execute(channel: Channel, node: Node, signed: Message, endorsers: readonly string[]): Uint8Array {
  const { peer, common } = protos();
  const { lifecycle } = peer;
  const proposal = peer.Proposal.deserializeBinary(signed.getProposalBytes_asU8());
  const header = common.Header.deserializeBinary(proposal.getHeader_asU8());
  const about = common.ChannelHeader.deserializeBinary(header.getChannelHeader_asU8());
  const sender = common.SignatureHeader.deserializeBinary(header.getSignatureHeader_asU8());
  const signer = checkSignature(sender.getCreator_asU8(), signed.getProposalBytes_asU8(), signed.getSignature_asU8());
  assert.equal(
    about.getTxId(),
    createHash("sha256").update(sender.getNonce_asU8()).update(sender.getCreator_asU8()).digest("hex"),
  );
  assert.ok(
    about.getChannelId() === ""
      ? signer.organisation === node.organisation
      : hasJoined(node) && channel.isMember(signer),
    "access denied",
  );
  const input = peer.ChaincodeProposalPayload.deserializeBinary(proposal.getPayload_asU8()).getInput_asU8();
  const call = peer.ChaincodeInvocationSpec.deserializeBinary(input).getChaincodeSpec();
  const [name, argument, number] = call.getInput().getArgsList_asU8();
  const given = lifecycle[`${text(name)}Args`]?.deserializeBinary(argument);
  if (given?.getName !== undefined) assert.deepEqual([given.getName(), given.getSequence()], ["attestry-anchors", 1]);
  const result = given && new lifecycle[`${text(name)}Result`]();
  const installed = join(node.disk, "installed");
  const installedIds = existsSync(installed) ? readFileSync(installed, "utf8").split("\n") : [];
  const functions: Record<string, () => Message> = {
    "cscc GetChannels": () =>
      new peer.ChannelQueryResponse()
        .setChannelsList(hasJoined(node) ? [new peer.ChannelInfo().setChannelId("records")] : [])
        .serializeBinary(),
    "cscc JoinChain"() {
      assert.ok(Buffer.from(channel.blocks[0] ?? []).equals(argument), "a peer joins with the first block");
      writeFileSync(join(node.disk, "joined"), "", { flag: "wx" });
    },
    "cscc GetConfigBlock": () => (channel.isMember(signer) ? channel.blocks.at(-1) : assert.fail("access denied")),
    "qscc GetChainInfo": () => new common.BlockchainInfo().setHeight(channel.blocks.length).serializeBinary(),
    "qscc GetBlockByNumber": () => channel.blocks[Number(text(number))],
    "attestry-anchors anchor": () => assert.ok(channel.isCommitted),
    "_lifecycle QueryInstalledChaincodes": () =>
      installedIds.map((id) => result.addInstalledChaincodes().setPackageId(id)),
    "_lifecycle InstallChaincode"() {
      const hash = createHash("sha256").update(given.getChaincodeInstallPackage_asU8()).digest("hex");
      const id = `attestry-anchors_1:${hash}`;
      assert.ok(!installedIds.includes(id), "chaincode already successfully installed");
      writeFileSync(installed, [...installedIds, id].join("\n"));
    },
    "_lifecycle QueryChaincodeDefinitions": () =>
      channel.isCommitted &&
      result.addChaincodeDefinitions().setName("attestry-anchors").setSequence(1).setVersion("1"),
    "_lifecycle QueryApprovedChaincodeDefinition"() {
      const localPackage = new lifecycle.ChaincodeSource.Local().setPackageId(
        channel.approvals.get(node.organisation) ?? assert.fail("could not fetch approved chaincode definition"),
      );
      result.setSource(new lifecycle.ChaincodeSource().setLocalPackage(localPackage));
    },
    "_lifecycle ApproveChaincodeDefinitionForMyOrg"() {
      const id = given.getSource().getLocalPackage().getPackageId();
      assert.deepEqual(endorsers, [signer.organisation]);
      assert.ok(installedIds.includes(id), "the package is not installed");
      assert.equal(given.getVersion(), "1");
      // Fabric's `isAttemptToRedefine` refuses a second approval only if its package is the same too.
      assert.notEqual(channel.approvals.get(signer.organisation), id, "attempted to redefine the sequence");
      channel.approvals.set(signer.organisation, id);
    },
    "_lifecycle CheckCommitReadiness": () =>
      channel.organisations().map((one) => result.getApprovalsMap().set(one, channel.approvals.has(one))),
    "_lifecycle CommitChaincodeDefinition"() {
      assert.ok(
        !channel.isCommitted &&
          2 * endorsers.filter((one) => channel.approvals.has(one)).length > channel.organisations().length,
      );
      channel.isCommitted = true;
    },
  };
  const answer = (
    functions[`${call.getChaincodeId().getName()} ${text(name)}`] ?? assert.fail(`no function ${text(name)}`)
  )();
  return result?.serializeBinary() ?? answer ?? new Uint8Array();
}
