package gov.attestry.corda.bridge;

import gov.attestry.corda.flows.RecordAnchor;
import java.io.IOException;
import java.nio.file.Paths;
import java.time.Duration;
import java.time.Instant;
import net.corda.client.rpc.RPCException;
import net.corda.core.messaging.CordaRPCOps;
import net.corda.core.messaging.StateMachineInfo;

/**
 * Ends a node's flows and shuts it down: {@code java -cp … Drain bridge.properties}. A node does not start with another version of the
 * CorDapp while it has unfinished flows.
 */
public final class Drain {
  private static final Duration PATIENCE = Duration.ofSeconds(15);

  private Drain() {}

  public static void main(String[] arguments) throws IOException, InterruptedException, NodeException {
    Node node = new Node(Settings.read(Paths.get(arguments[0])));
    CordaRPCOps calls = node.calls();
    calls.setFlowsDrainingModeEnabled(true);
    try {
      Instant end = Instant.now().plus(PATIENCE);
      while (!calls.stateMachinesSnapshot().isEmpty() && Instant.now().isBefore(end)) Thread.sleep(200);
      if (node.isRunning(RecordAnchor.class)) {
        throw new NodeException("An anchor is still at the notary. Start the notary's node, and try again.");
      }
      for (StateMachineInfo flow : calls.stateMachinesSnapshot()) calls.killFlow(flow.getId());
    } catch (NodeException | RuntimeException failure) {
      calls.setFlowsDrainingModeEnabled(false); // draining mode would outlast a restart
      System.err.println(failure.getMessage());
      System.exit(1);
    }
    try {
      calls.terminate(true); // this ends the draining mode too
    } catch (RPCException gone) {
      // The node may be down before it has answered.
    }
    System.exit(0);
  }
}
