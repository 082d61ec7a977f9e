import eu.europa.esig.dss.enumerations.Indication;
import eu.europa.esig.dss.model.FileDocument;
import eu.europa.esig.dss.pades.validation.PDFDocumentValidator;
import eu.europa.esig.dss.simplereport.SimpleReport;
import eu.europa.esig.dss.spi.DSSUtils;
import eu.europa.esig.dss.spi.validation.CommonCertificateVerifier;
import eu.europa.esig.dss.spi.x509.CommonTrustedCertificateSource;
import java.io.File;

/** Arguments: a trusted certificate, then PDFs. Exits with 1 unless EU DSS passes each one's signature without a warning. */
public final class ValidateSignatures {
  public static void main(String[] arguments) {
    CommonTrustedCertificateSource trusted = new CommonTrustedCertificateSource();
    trusted.addCertificate(DSSUtils.loadCertificate(new File(arguments[0])));
    boolean passed = arguments.length > 1;
    for (int at = 1; at < arguments.length; at++) {
      CommonCertificateVerifier verifier = new CommonCertificateVerifier(true); // it fetches nothing
      verifier.setTrustedCertSources(trusted);
      PDFDocumentValidator validator = new PDFDocumentValidator(new FileDocument(arguments[at]));
      validator.setCertificateVerifier(verifier);
      SimpleReport report = validator.validateDocument().getSimpleReport();
      String id = report.getFirstSignatureId();
      passed &= report.getIndication(id) == Indication.TOTAL_PASSED && report.getAdESValidationWarnings(id).isEmpty();
      System.out.printf("%s: %s, %s%n", new File(arguments[at]).getName(), report.getSignatureFormat(id), report.getIndication(id));
      report.getAdESValidationWarnings(id).forEach(warning -> System.out.println("  " + warning.getValue()));
    }
    System.exit(passed ? 0 : 1);
  }
}
