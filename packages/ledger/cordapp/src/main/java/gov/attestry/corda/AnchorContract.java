package gov.attestry.corda;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.GeneralSecurityException;
import java.security.PublicKey;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import net.corda.core.contracts.Command;
import net.corda.core.contracts.CommandData;
import net.corda.core.contracts.Contract;
import net.corda.core.contracts.TypeOnlyCommandData;
import net.corda.core.crypto.Crypto;
import net.corda.core.transactions.LedgerTransaction;

/** The rules that every member, and a validating notary, checks before it signs an anchor. */
public final class AnchorContract implements Contract {

  /** The command of {@link AnchorState}. It is here so that stored transactions can be read. */
  public static final class Anchor extends TypeOnlyCommandData {}

  /** Its one signer is the member that the log has asked to send the anchor. */
  public static final class SignedAnchor implements CommandData {
    private final byte[] logSignature;

    public SignedAnchor(byte[] logSignature) {
      this.logSignature = logSignature;
    }

    /** ECDSA with SHA-256, DER. */
    public byte[] getLogSignature() {
      return logSignature;
    }
  }

  @Override
  public void verify(LedgerTransaction transaction) {
    require(transaction.getOutputs().size() == 1, "An anchor is its transaction's only output.");
    List<SignedAnchorState> anchors = transaction.outputsOfType(SignedAnchorState.class);
    require(anchors.size() == 1, "The output is an anchor with its log's key.");
    List<Command<SignedAnchor>> commands = transaction.commandsOfType(SignedAnchor.class);
    require(commands.size() == 1 && commands.get(0).getSigners().size() == 1, "One member sends an anchor.");
    require(
        transaction.getTimeWindow() != null && transaction.getTimeWindow().getUntilTime() != null,
        "The time by which the log had this state is part of the anchor.");

    SignedAnchorState anchor = anchors.get(0);
    require(anchor.getOrigin().matches("[^\n]+") && anchor.getSize() > 0, "An anchor is of a log with entries.");
    byte[] message = message(transaction.getNotary().getOwningKey(), commands.get(0).getSigners().get(0), anchor);
    require(
        isSigned(anchor.getLogKey(), message, commands.get(0).getValue().getLogSignature()),
        "The signature is not the log's.");

    List<SignedAnchorState> consumed = transaction.inputsOfType(SignedAnchorState.class);
    require(consumed.size() == transaction.getInputs().size(), "An anchor consumes nothing but anchors.");
    for (SignedAnchorState before : consumed) {
      require(
          before.getOrigin().equals(anchor.getOrigin()) && Arrays.equals(before.getLogKey(), anchor.getLogKey()),
          "An anchor follows one of the same log.");
      require(before.getSize() < anchor.getSize(), "A log only grows.");
    }
  }

  /** What the log signs. It names the sender: another member could use the signature first, and keep the transaction to itself. */
  private static byte[] message(PublicKey notary, PublicKey sender, SignedAnchorState anchor) {
    Base64.Encoder base64 = Base64.getEncoder();
    return String.join(
            "\n",
            "attestry/corda-anchor/v1",
            base64.encodeToString(notary.getEncoded()),
            base64.encodeToString(sender.getEncoded()),
            anchor.getOrigin(),
            Long.toString(anchor.getSize()),
            base64.encodeToString(anchor.getRoot().getBytes()),
            "")
        .getBytes(UTF_8);
  }

  private static boolean isSigned(byte[] key, byte[] message, byte[] signature) {
    try {
      PublicKey logKey = Crypto.decodePublicKey(Crypto.ECDSA_SECP256R1_SHA256, key);
      return Crypto.isValid(Crypto.ECDSA_SECP256R1_SHA256, logKey, signature, message);
    } catch (GeneralSecurityException malformed) {
      return false;
    }
  }

  private static void require(boolean holds, String rule) {
    if (!holds) throw new IllegalArgumentException(rule);
  }
}
