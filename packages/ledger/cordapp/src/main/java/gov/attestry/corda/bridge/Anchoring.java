package gov.attestry.corda.bridge;

import gov.attestry.corda.SignedAnchorState;
import gov.attestry.corda.flows.AskSignature;
import gov.attestry.corda.flows.FindNewestAnchor;
import gov.attestry.corda.flows.ProposeAnchor;
import gov.attestry.corda.flows.ReachMember;
import gov.attestry.corda.flows.RecordAnchor;
import gov.attestry.corda.flows.ShareAnchor;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import net.corda.core.crypto.TransactionSignature;
import net.corda.core.identity.Party;
import net.corda.core.transactions.SignedTransaction;

/** Makes anchors, one at a time for each log. A quorum of the members is enough: whoever does not answer or sign is left out. */
final class Anchoring {
  /** A node that has just started takes seconds for its first flow. */
  private static final Duration PATIENCE_FOR_ANSWER = Duration.ofSeconds(60);

  private static final Duration PATIENCE_FOR_SIGNATURES = Duration.ofSeconds(60);
  private static final Duration PATIENCE_FOR_NOTARY = Duration.ofMinutes(10);

  /** Once a quorum has answered, the others have this much longer. */
  private static final Duration GRACE = Duration.ofSeconds(1);

  private final Node node;
  private final Optional<Integer> fixedQuorum;
  private final ExecutorService workers = Executors.newCachedThreadPool();
  private final Set<UUID> busyLogs = ConcurrentHashMap.newKeySet();
  private final Map<UUID, String> problems = new ConcurrentHashMap<>();

  Anchoring(Node node, Optional<Integer> fixedQuorum) {
    this.node = node;
    this.fixedQuorum = fixedQuorum;
  }

  int quorum(int members) {
    return fixedQuorum.orElse(members / 2 + 1);
  }

  /** Why the last anchor of the log failed; empty when it did not. */
  Optional<String> problem(UUID log) {
    return Optional.ofNullable(problems.get(log));
  }

  int failingLogs() {
    return problems.size();
  }

  /** Begins, unless an anchor of the log is being made already. The outcome is in the vault, or in {@link #problem}. */
  void begin(SignedAnchorState anchor, byte[] logSignature) {
    UUID log = anchor.getLinearId().getId();
    if (!busyLogs.add(log)) return;
    workers.execute(
        () -> {
          try {
            make(log, anchor, logSignature);
            problems.remove(log);
          } catch (NodeException | InterruptedException | RuntimeException failure) {
            problems.put(log, String.valueOf(failure.getMessage()));
          } finally {
            busyLogs.remove(log);
          }
        });
  }

  private void make(UUID log, SignedAnchorState anchor, byte[] logSignature) throws NodeException, InterruptedException {
    List<Party> members = node.members();
    askQuorum(members, "answer", member -> node.run(PATIENCE_FOR_ANSWER, ReachMember.class, member, log));
    SignedAnchorState newest = node.run(PATIENCE_FOR_ANSWER, FindNewestAnchor.class, log);
    if (newest != null && newest.getSize() >= anchor.getSize()) return;
    // The notary lets an anchor be consumed only once, but a log's first anchor consumes none.
    if (newest == null && node.isRunning(RecordAnchor.class)) {
      throw new NodeException("An anchor that was begun earlier is still at the notary.");
    }
    SignedTransaction proposed = node.run(PATIENCE_FOR_ANSWER, ProposeAnchor.class, anchor, logSignature);
    List<TransactionSignature> signatures =
        askQuorum(members, "sign", member -> node.run(PATIENCE_FOR_SIGNATURES, AskSignature.class, proposed, member));
    SignedTransaction notarised =
        node.await(node.start(RecordAnchor.class, proposed.plus(signatures)), PATIENCE_FOR_NOTARY);
    for (Party member : members.subList(1, members.size())) {
      workers.submit(() -> node.run(PATIENCE_FOR_ANSWER, ShareAnchor.class, notarised, member));
    }
  }

  private interface Question<T> {
    T ask(Party member) throws NodeException;
  }

  /**
   * Asks the other members at once, and waits for a quorum.
   *
   * @param members this node's own first
   * @param verb what they are asked to do, for the message
   */
  private <T> List<T> askQuorum(List<Party> members, String verb, Question<T> question)
      throws NodeException, InterruptedException {
    int quorum = quorum(members.size());
    CompletionService<T> asked = new ExecutorCompletionService<>(workers);
    for (Party member : members.subList(1, members.size())) asked.submit(() -> question.ask(member));
    List<T> answers = new ArrayList<>();
    String refusal = "";
    for (int heard = 1; heard < members.size(); heard++) {
      boolean isEnough = answers.size() + 1 >= quorum;
      Future<T> answer = isEnough ? asked.poll(GRACE.toMillis(), TimeUnit.MILLISECONDS) : asked.take();
      if (answer == null) break;
      try {
        answers.add(answer.get());
      } catch (ExecutionException failure) {
        refusal = " " + failure.getCause().getMessage();
      }
    }
    if (answers.size() + 1 >= quorum) return answers;
    throw new NodeException(
        String.format(
            "%d of %d members %s; %d must sign an anchor.%s", answers.size() + 1, members.size(), verb, quorum, refusal));
  }
}
