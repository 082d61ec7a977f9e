/**
 * A simulated channel that accepts updates by the rules of Fabric's `common/configtx`. It parses everything with
 * Fabric's own message classes, and shares no code with the code under test. It enforces only the rules that this file
 * names.
 */
import assert from "node:assert/strict";
import { createHash, verify, X509Certificate } from "node:crypto";
import { createRequire } from "node:module";

// biome-ignore lint/suspicious/noExplicitAny: the mock reaches fields by names that it puts together
export type Message = any;

export const load: (name: string) => Message = createRequire(
  new URL("../../../server/add-ons/fabric/package.json", import.meta.url),
);

export const protos = (): Message => load("@hyperledger/fabric-protos");

export const text = (bytes: Uint8Array): string => Buffer.from(bytes).toString();

export interface Signer {
  readonly organisation: string;
  readonly certificate: X509Certificate;
}

export function checkSignature(creator: Uint8Array, content: Uint8Array, signature: Uint8Array): Signer {
  const identity = protos().msp.SerializedIdentity.deserializeBinary(creator);
  const certificate = new X509Certificate(identity.getIdBytes_asU8());
  assert.ok(verify("sha256", content, certificate.publicKey, signature), "the signature is wrong");
  return { organisation: identity.getMspid(), certificate };
}

const kinds = ["Groups", "Values", "Policies"];

/** Lists the parts of a configuration group by their paths, such as /Groups:Orderer/Values:Orderers. */
function flatten(group: Message, path = ""): [string, Message][] {
  const parts = kinds.flatMap((kind) =>
    [...group[`get${kind}Map`]().entries()].flatMap(([name, part]): [string, Message][] =>
      kind === "Groups" ? flatten(part, `${path}/${kind}:${name}`) : [[`${path}/${kind}:${name}`, part]],
    ),
  );
  return [[path, group], ...parts];
}

function assemble(parts: Map<string, Message>, path = ""): Message {
  const old = parts.get(path);
  const group = new (protos().common.ConfigGroup)().setVersion(old.getVersion()).setModPolicy(old.getModPolicy());
  for (const kind of kinds) {
    for (const name of old[`get${kind}Map`]().keys()) {
      const below = `${path}/${kind}:${name}`;
      group[`get${kind}Map`]().set(name, kind === "Groups" ? assemble(parts, below) : parts.get(below));
    }
  }
  return group;
}

const smartBft = (): Message => load("@hyperledger/fabric-protos/lib/orderer/smartbft/configuration_pb.js");

/** Returns the first block as version 0.1.0 made it, with a limit of 10 MiB for requests. */
export function withLargeRequests(first: Uint8Array): Uint8Array {
  const { common, orderer } = protos();
  const block = common.Block.deserializeBinary(first);
  const envelope = common.Envelope.deserializeBinary(block.getData().getDataList_asU8()[0]);
  const payload = common.Payload.deserializeBinary(envelope.getPayload_asU8());
  const content = common.ConfigEnvelope.deserializeBinary(payload.getData_asU8());
  const value = content.getConfig().getChannelGroup().getGroupsMap().get("Orderer").getValuesMap().get("ConsensusType");
  const consensus = orderer.ConsensusType.deserializeBinary(value.getValue_asU8());
  const options = smartBft().Options.deserializeBinary(consensus.getMetadata_asU8());
  value.setValue(consensus.setMetadata(options.setRequestMaxBytes(10 * 2 ** 20).serializeBinary()).serializeBinary());
  const changed = envelope.setPayload(payload.setData(content.serializeBinary()).serializeBinary()).serializeBinary();
  block.getHeader().setDataHash(createHash("sha256").update(changed).digest("base64"));
  return block.setData(new common.BlockData().addData(changed)).serializeBinary();
}

export class Channel {
  readonly blocks: Uint8Array[];
  /** Each organization's approved package of the chaincode. */
  readonly approvals: Map<string, string> = new Map();
  isCommitted = false;
  #parts: Map<string, Message>;
  readonly #payload: Message;

  constructor(first: Uint8Array) {
    const { common } = protos();
    const [envelope] = common.Block.deserializeBinary(first).getData().getDataList_asU8();
    this.blocks = [first];
    this.#payload = common.Payload.deserializeBinary(common.Envelope.deserializeBinary(envelope).getPayload_asU8());
    this.#parts = new Map(
      flatten(common.ConfigEnvelope.deserializeBinary(this.#payload.getData_asU8()).getConfig().getChannelGroup()),
    );
    this.#checkLimits();
  }

  /** SmartBFT's `Config.Validate`, with the size of a block as the limit of a batch (`orderer/consensus/smartbft/util.go`). */
  #checkLimits(): void {
    const { orderer } = protos();
    const { Options } = smartBft();
    const value = (name: string) => this.#parts.get(`/Groups:Orderer/Values:${name}`).getValue_asU8();
    const options = Options.deserializeBinary(
      orderer.ConsensusType.deserializeBinary(value("ConsensusType")).getMetadata_asU8(),
    );
    const batchLimit = orderer.BatchSize.deserializeBinary(value("BatchSize")).getAbsoluteMaxBytes();
    assert.ok(options.getRequestMaxBytes() <= batchLimit, "RequestMaxBytes is bigger than RequestBatchMaxBytes");
  }

  organisations(side = "Application"): string[] {
    return [...this.#parts.get(`/Groups:${side}`).getGroupsMap().keys()];
  }

  consenters(): Message[] {
    const value = this.#parts.get("/Groups:Orderer/Values:Orderers").getValue_asU8();
    return protos().common.Orderers.deserializeBinary(value).getConsenterMappingList();
  }

  /**
   * Fabric 3.1.5, `submitBFT` in `internal/pkg/gateway/submit.go`: the quorum is computed from the number of all
   * organizations' endpoints.
   */
  checkSubmission(): void {
    const endpoints = this.organisations("Orderer").flatMap((name) => {
      const value = this.#parts.get(`/Groups:Orderer/Groups:${name}/Values:Endpoints`).getValue_asU8();
      return protos().common.OrdererAddresses.deserializeBinary(value).getAddressesList();
    }).length;
    const quorum = Math.ceil((endpoints + Math.floor((endpoints - 1) / 3) + 1) / 2);
    assert.ok(
      this.consenters().length >= quorum,
      "insufficient number of orderers could successfully process transaction",
    );
  }

  isMember({ organisation, certificate }: Signer): boolean {
    const { msp } = protos();
    const value = this.#parts.get(`/Groups:Orderer/Groups:${organisation}/Values:MSP`)?.getValue_asU8();
    if (value === undefined) return false;
    const [root] = msp.FabricMSPConfig.deserializeBinary(
      msp.MSPConfig.deserializeBinary(value).getConfig_asU8(),
    ).getRootCertsList_asU8();
    return certificate.verify(new X509Certificate(root).publicKey);
  }

  /** @param bytes `common.ConfigUpdateEnvelope` */
  update(bytes: Uint8Array): void {
    const { common } = protos();
    const signed = common.ConfigUpdateEnvelope.deserializeBinary(bytes);
    const content = signed.getConfigUpdate_asU8();
    const signers: Signer[] = signed.getSignaturesList().map((one: Message) => {
      const header = one.getSignatureHeader_asU8();
      return checkSignature(
        common.SignatureHeader.deserializeBinary(header).getCreator_asU8(),
        Buffer.concat([header, content]),
        one.getSignature_asU8(),
      );
    });
    const admins = signers.filter((one) => this.isMember(one) && one.certificate.subject.includes("OU=admin"));
    const update = common.ConfigUpdate.deserializeBinary(content);
    assert.equal(update.getChannelId(), "records");
    const read = new Map(flatten(update.getReadSet()));
    for (const [path, part] of read) assert.equal(part.getVersion(), this.#parts.get(path)?.getVersion(), path);
    const changed = flatten(update.getWriteSet()).filter(
      ([path, part]) => read.get(path)?.getVersion() !== part.getVersion(),
    );
    assert.ok(changed.length > 0, "the update changes nothing");
    for (const [path, part] of changed) {
      assert.deepEqual(
        [part.getVersion(), part.getModPolicy()],
        [(this.#parts.get(path)?.getVersion() ?? -1) + 1, "Admins"],
        path,
      );
      if (!this.#parts.has(path)) continue;
      const [, side, own] = /^\/Groups:(\w+)(?:\/Groups:(\w+))?/.exec(path) ?? [];
      const voters = own === undefined ? this.organisations(side) : [own];
      const given = voters.filter((voter) => admins.some(({ organisation }) => organisation === voter));
      assert.ok(2 * given.length > voters.length, `policy for ${path} not satisfied`);
    }
    const root = assemble(new Map([...this.#parts, ...changed]));
    this.#parts = new Map(flatten(root));
    this.#checkConsenters();
    this.#append(root, bytes);
  }

  #checkConsenters(): void {
    const { common, msp } = protos();
    const policy = common.SignaturePolicyEnvelope.deserializeBinary(
      this.#parts.get("/Groups:Orderer/Policies:BlockValidation").getPolicy().getValue_asU8(),
    );
    const named = policy
      .getIdentitiesList()
      .map((one: Message) => text(msp.SerializedIdentity.deserializeBinary(one.getPrincipal_asU8()).getIdBytes_asU8()));
    const consenters = this.consenters();
    assert.deepEqual(
      named,
      consenters.map((one) => text(one.getIdentity_asU8())),
    );
    assert.equal(policy.getRule().getNOutOf().getN(), [0, 1, 2, 2, 3, 4, 4][consenters.length]);
    for (const one of consenters)
      assert.ok(
        this.isMember({ organisation: one.getMspId(), certificate: new X509Certificate(one.getIdentity_asU8()) }),
      );
  }

  /** A configuration block also holds the update that made it (`common/configtx/validator.go`). */
  #append(root: Message, update: Uint8Array): void {
    const { common } = protos();
    const last = new common.Envelope().setPayload(new common.Payload().setData(update).serializeBinary());
    this.#payload.setData(
      new common.ConfigEnvelope()
        .setConfig(new common.Config().setChannelGroup(root))
        .setLastUpdate(last)
        .serializeBinary(),
    );
    const envelope = new common.Envelope().setPayload(this.#payload.serializeBinary()).serializeBinary();
    const header = new common.BlockHeader()
      .setNumber(this.blocks.length)
      .setDataHash(createHash("sha256").update(envelope).digest("base64"));
    this.blocks.push(
      new common.Block().setHeader(header).setData(new common.BlockData().addData(envelope)).serializeBinary(),
    );
  }
}
