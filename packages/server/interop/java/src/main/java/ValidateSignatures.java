import eu.europa.esig.dss.enumerations.Indication;
import eu.europa.esig.dss.enumerations.SignatureLevel;
import eu.europa.esig.dss.model.FileDocument;
import eu.europa.esig.dss.simplereport.SimpleReport;
import eu.europa.esig.dss.spi.DSSUtils;
import eu.europa.esig.dss.spi.validation.CommonCertificateVerifier;
import eu.europa.esig.dss.spi.x509.CommonTrustedCertificateSource;
import eu.europa.esig.dss.validation.SignedDocumentValidator;
import java.io.File;
import java.util.ArrayList;
import java.util.List;

/** Arguments: trusted certificates, separated by commas, then files. Prints EU DSS's verdicts on each file in one line. */
public final class ValidateSignatures {
  public static void main(String[] arguments) {
    CommonTrustedCertificateSource trusted = new CommonTrustedCertificateSource();
    for (String root : arguments[0].split(",")) trusted.addCertificate(DSSUtils.loadCertificate(new File(root)));
    for (int at = 1; at < arguments.length; at++) {
      CommonCertificateVerifier verifier = new CommonCertificateVerifier(true); // it fetches nothing
      verifier.setTrustedCertSources(trusted);
      SignedDocumentValidator validator = SignedDocumentValidator.fromDocument(new FileDocument(arguments[at]));
      validator.setCertificateVerifier(verifier);
      validator.setEnableEtsiValidationReport(false);
      SimpleReport report = validator.validateDocument().getSimpleReport();
      List<String> words = new ArrayList<>();
      for (String id : report.getSignatureIdList()) describe(report, id, words);
      System.out.printf("%s: %s%n", arguments[at], String.join(" ", words));
    }
  }

  /**
   * Adds the verdict and every objection. For the agency's signature it also adds the level and the verdicts on the
   * time stamps.
   */
  private static void describe(SimpleReport report, String id, List<String> words) {
    SignatureLevel level = report.getSignatureFormat(id);
    if (report.getIndication(id) != Indication.TOTAL_PASSED) words.add(report.getIndication(id).name());
    else if (report.getSignedBy(id).equals("Judge")) words.add("valid");
    else {
      words.add(level == SignatureLevel.PAdES_BASELINE_LTA ? "LTA" : level.name());
      report.getSignatureTimestamps(id).forEach(stamp -> words.add(stamp.getIndication().name()));
    }
    report.getAdESValidationErrors(id).forEach(error -> words.add(error.getValue()));
    report.getAdESValidationWarnings(id).forEach(warning -> words.add(warning.getValue()));
  }
}
