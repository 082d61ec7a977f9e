package gov.attestry.corda.flows;

import static java.util.Collections.singletonList;

import gov.attestry.corda.SignedAnchorState;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;
import net.corda.core.contracts.LinearState;
import net.corda.core.contracts.StateAndRef;
import net.corda.core.node.ServiceHub;
import net.corda.core.node.services.Vault.StateStatus;
import net.corda.core.node.services.vault.PageSpecification;
import net.corda.core.node.services.vault.QueryCriteria.LinearStateQueryCriteria;

/** The anchors that this node knows. A log is named by {@link SignedAnchorState#idOf}. */
final class AnchorVault {
  private AnchorVault() {}

  /** The newest anchor of a log; null before the first. */
  static StateAndRef<SignedAnchorState> newest(ServiceHub services, UUID log) {
    // A node that was down for a while may not have seen what consumed an older one.
    return find(services, log, null, StateStatus.UNCONSUMED, SignedAnchorState.class).stream()
        .max(Comparator.comparingLong(anchor -> anchor.getState().getData().getSize()))
        .orElse(null);
  }

  /** Also finds the anchors without a log's signature, by {@code AnchorState.idOf}. */
  static List<StateAndRef<LinearState>> ofSize(ServiceHub services, UUID log, long size) {
    return find(services, log, singletonList(Long.toString(size)), StateStatus.ALL, LinearState.class);
  }

  private static <T extends LinearState> List<StateAndRef<T>> find(
      ServiceHub services, UUID log, List<String> sizes, StateStatus status, Class<T> type) {
    LinearStateQueryCriteria criteria = new LinearStateQueryCriteria(null, singletonList(log), sizes, status);
    // Without a page, the vault refuses to answer with more than 200.
    PageSpecification all = new PageSpecification(1, Integer.MAX_VALUE - 1);
    return services.getVaultService().queryBy(type, criteria, all).getStates();
  }
}
