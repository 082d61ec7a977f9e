package gov.attestry.corda.network;

import static java.util.Collections.singletonList;
import static java.util.stream.Collectors.toList;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import net.corda.client.rpc.CordaRPCClient;
import net.corda.core.crypto.Crypto;
import net.corda.core.crypto.DigitalSignature;
import net.corda.core.identity.Party;
import net.corda.core.internal.DigitalSignatureWithCert;
import net.corda.core.internal.SignedDataWithCert;
import net.corda.core.node.NetworkParameters;
import net.corda.core.node.NodeInfo;
import net.corda.core.node.NotaryInfo;
import net.corda.core.serialization.SerializationFactory;
import net.corda.core.serialization.SerializedBytes;
import net.corda.core.utilities.NetworkHostAndPort;
import net.corda.nodeapi.internal.SignedNodeInfo;

/** Who is on the network, as one member has accepted it, in the files that a node reads. */
final class NetworkMap {
  /** Corda 4.7, the first that trusts several authorities. */
  private static final int PLATFORM_VERSION = 9;

  private static final int MAX_SIZE = 10 * 1024 * 1024;

  static {
    // A client sets up Corda's serialisation. It connects to nothing before it is started.
    new CordaRPCClient(new NetworkHostAndPort("localhost", 0));
  }

  private final JsonNode notary;
  private final Map<String, SignedNodeInfo> nodes = new HashMap<>();

  NetworkMap(JsonNode network) throws IOException {
    notary = network.get("notary");
    for (JsonNode node : network.get("nodes")) {
      SerializedBytes<NodeInfo> info = new SerializedBytes<>(node.get("info").binaryValue());
      DigitalSignature signature = new DigitalSignature(node.get("signature").binaryValue());
      SignedNodeInfo signed = new SignedNodeInfo(info, singletonList(signature));
      signed.verified(); // a node would ignore an invalid file, and report that only in its log
      nodes.put("nodeInfo-" + info.getHash(), signed);
    }
  }

  /** Every member makes the same bytes, and signs them itself: transactions name the parameters by the hash of those bytes. */
  void writeParameters(Path folder, NodeKeys keys) throws IOException, GeneralSecurityException {
    // A notary that does not validate would let any member consume a log's newest anchor.
    List<NotaryInfo> notaries = singletonList(new NotaryInfo(new Party(NodeKeys.parseCertificate(notary)), true));
    SerializedBytes<NetworkParameters> parameters =
        serialize(
            new NetworkParameters(PLATFORM_VERSION, notaries, MAX_SIZE, MAX_SIZE, Instant.EPOCH, 1, Collections.emptyMap()));
    byte[] signature = Crypto.doSign(keys.key("parameters"), parameters.getBytes());
    DigitalSignatureWithCert signer = new DigitalSignatureWithCert(keys.certificate("parameters"), signature);
    Files.write(folder.resolve("network-parameters"), serialize(new SignedDataWithCert<>(parameters, signer)).getBytes());
  }

  /** The files of nodes that have left or changed. */
  List<Path> outdated(Path folder) throws IOException {
    try (Stream<Path> files = Files.list(infosIn(folder))) {
      return files
          .filter(file -> !nodes.containsKey(file.getFileName().toString()))
          .filter(file -> !Files.exists(folder.resolve(file.getFileName()))) // the node's own, which it copies there
          .collect(toList());
    }
  }

  void writeNodes(Path folder) throws IOException {
    for (Path file : outdated(folder)) Files.delete(file);
    for (Map.Entry<String, SignedNodeInfo> node : nodes.entrySet()) {
      Files.write(infosIn(folder).resolve(node.getKey()), serialize(node.getValue()).getBytes());
    }
  }

  private static Path infosIn(Path folder) throws IOException {
    return Files.createDirectories(folder.resolve("additional-node-infos"));
  }

  private static <T> SerializedBytes<T> serialize(T value) {
    SerializationFactory factory = SerializationFactory.Companion.getDefaultFactory();
    return factory.serialize(value, factory.getDefaultContext());
  }
}
