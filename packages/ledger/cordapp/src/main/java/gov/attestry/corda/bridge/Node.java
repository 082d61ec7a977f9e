package gov.attestry.corda.bridge;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import net.corda.client.rpc.CordaRPCClient;
import net.corda.client.rpc.CordaRPCConnection;
import net.corda.core.flows.FlowLogic;
import net.corda.core.identity.Party;
import net.corda.core.messaging.CordaRPCOps;
import net.corda.core.messaging.FlowHandle;

/** The Corda node of this member. The connection is made anew when the node has been away. */
final class Node {
  private final Settings settings;
  private CordaRPCConnection connection;
  private boolean mayBeDraining;

  Node(Settings settings) {
    this.settings = settings;
  }

  /** Ends the draining mode at the next connection. A drain that was cut off leaves it on, also after a restart. */
  synchronized void resume() {
    mayBeDraining = true;
  }

  /** @throws NodeException when the node cannot be reached */
  synchronized CordaRPCOps calls() throws NodeException {
    try {
      if (connection != null && !isConnected()) {
        connection.forceClose();
        connection = null;
      }
      if (connection == null) {
        connection = new CordaRPCClient(settings.node()).start(settings.user(), settings.password());
      }
      if (mayBeDraining) {
        connection.getProxy().setFlowsDrainingModeEnabled(false);
        mayBeDraining = false;
      }
      return connection.getProxy();
    } catch (RuntimeException cause) {
      throw new NodeException("The Corda node at " + settings.node() + " cannot be reached.", cause);
    }
  }

  /** A client whose node was restarted would wait minutes before it connects again. */
  private boolean isConnected() {
    try {
      connection.getProxy().currentNodeTime();
      return true;
    } catch (RuntimeException lost) {
      return false;
    }
  }

  /** Runs a flow to its end, or stops it at the time-out. */
  <T> T run(Duration patience, Class<? extends FlowLogic<T>> flow, Object... arguments) throws NodeException {
    FlowHandle<T> handle = start(flow, arguments);
    try {
      return await(handle, patience);
    } catch (NodeException failure) {
      if (failure.getCause() instanceof TimeoutException) calls().killFlow(handle.getId());
      throw failure;
    }
  }

  /** The result of a flow, which keeps running after the time-out. */
  <T> T await(FlowHandle<T> handle, Duration patience) throws NodeException {
    try {
      return handle.getReturnValue().get(patience.toMillis(), TimeUnit.MILLISECONDS);
    } catch (TimeoutException cause) {
      throw new NodeException("The network did not answer within " + patience.getSeconds() + " s.", cause);
    } catch (ExecutionException failed) {
      throw failure(failed.getCause());
    } catch (InterruptedException interruption) {
      Thread.currentThread().interrupt();
      throw failure(interruption);
    }
  }

  <T> FlowHandle<T> start(Class<? extends FlowLogic<T>> flow, Object... arguments) throws NodeException {
    try {
      return calls().startFlowDynamic(flow, arguments);
    } catch (RuntimeException cause) {
      throw failure(cause);
    }
  }

  boolean isRunning(Class<? extends FlowLogic<?>> flow) throws NodeException {
    return calls().stateMachinesSnapshot().stream()
        .anyMatch(running -> running.getFlowLogicClassName().equals(flow.getName()));
  }

  Party identity() throws NodeException {
    return calls().nodeInfo().getLegalIdentities().get(0);
  }

  Party notary() throws NodeException {
    return calls().notaryIdentities().get(0);
  }

  /** Everybody on the network but its notaries; this node's own identity comes first. */
  List<Party> members() throws NodeException {
    Party self = identity();
    List<Party> notaries = calls().notaryIdentities();
    List<Party> members =
        calls().networkMapSnapshot().stream()
            .map(info -> info.getLegalIdentities().get(0))
            .filter(party -> !party.equals(self) && !notaries.contains(party))
            .distinct()
            .collect(Collectors.toList());
    members.add(0, self);
    return members;
  }

  private static NodeException failure(Throwable cause) {
    return new NodeException(String.valueOf(cause.getMessage()), cause);
  }
}
