"""make CERTIFICATE: writes a scan, unusual and signed forms of it. check ROOT,ROOT... FILE...: pyHanko's verdicts."""
import io
import re
import sys
from datetime import UTC, datetime, timedelta
from pathlib import Path

from cryptography import x509
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import rsa
from PIL import Image, ImageDraw
from pyhanko.keys import load_cert_from_pemder
from pyhanko.pdf_utils import generic
from pyhanko.pdf_utils.generic import pdf_name
from pyhanko.pdf_utils.incremental_writer import IncrementalPdfFileWriter
from pyhanko.pdf_utils.reader import PdfFileReader
from pyhanko.pdf_utils.writer import copy_into_new_writer
from pyhanko.sign import fields, signers
from pyhanko.sign.diff_analysis import ModificationLevel
from pyhanko.sign.validation import DocumentSecurityStore, validate_pdf_signature, validate_pdf_timestamp
from pyhanko_certvalidator import ValidationContext


def make_judge(certificate):
    key = rsa.generate_private_key(65537, 3072)
    name = x509.Name.from_rfc4514_string("CN=Judge")
    now = datetime.now(UTC)
    builder = x509.CertificateBuilder(name, name, key.public_key(), 1, now - timedelta(1), now + timedelta(1))
    usage = x509.KeyUsage(True, True, False, False, False, False, False, False, False)
    pem = serialization.Encoding.PEM
    Path(certificate).write_bytes(builder.add_extension(usage, True).sign(key, hashes.SHA256()).public_bytes(pem))
    private = key.private_bytes(pem, serialization.PrivateFormat.PKCS8, serialization.NoEncryption())
    Path(f"{certificate}.key").write_bytes(private)
    return signers.SimpleSigner.load(f"{certificate}.key", certificate)


def make(certificate):
    page = Image.new("L", (850, 1100), 250)
    ImageDraw.Draw(page).text((100, 100), "Warranty Deed", font_size=60)
    page.save("scan.pdf", resolution=100)
    # pyHanko refuses these two mistakes of Pillow.
    table = Path("scan.pdf").read_bytes().replace(b"65536 f", b"65535 f").replace(b"/Size 6", b"/Size 7")
    Path("scan.pdf").write_bytes(table)
    streams = io.BytesIO()
    copy_into_new_writer(PdfFileReader(io.BytesIO(table)), {"stream_xrefs": True}).write(streams)
    judge = make_judge(certificate)
    for name, pdf in [("signed", table), ("signed-streams", streams.getvalue()), ("certified", table)]:
        about = signers.PdfSignatureMetadata("Judge", certify=name == "certified", subfilter=fields.SigSeedSubFilter.PADES)
        signed = signers.sign_pdf(IncrementalPdfFileWriter(io.BytesIO(pdf)), about, judge)
        Path(f"{name}.pdf").write_bytes(signed.getvalue())
    make_unusual(table, judge)


def make_unusual(scan, judge):
    def numbers(*values):
        return generic.ArrayObject(map(generic.NumberObject, values))

    def write(name, change):
        writer = copy_into_new_writer(PdfFileReader(io.BytesIO(scan)), {"stream_xrefs": False})
        change(writer)
        with Path(f"{name}.pdf").open("wb") as file:
            writer.write(file)
        return Path(f"{name}.pdf").read_bytes()

    def on_page(key, value):
        def change(writer):
            writer.find_page_for_modification(0)[0].get_object()[key] = value

        return change

    def sign(pdf):
        about = signers.PdfSignatureMetadata("Judge", subfilter=fields.SigSeedSubFilter.PADES)
        return signers.sign_pdf(IncrementalPdfFileWriter(io.BytesIO(pdf)), about, judge).getvalue()

    def add_store(writer):
        certificates = generic.ArrayObject([writer.add_object(generic.StreamObject(stream_data=judge.signing_cert.dump()))])
        store = generic.DictionaryObject({pdf_name("/Certs"): writer.add_object(certificates)})
        writer.root["/DSS"] = writer.add_object(store)

    write("cropped", on_page("/CropBox", numbers(6, 100, 610, 780)))
    write("user-unit", on_page("/UserUnit", generic.NumberObject(2)))
    link = generic.DictionaryObject({pdf_name("/Subtype"): pdf_name("/Link"), pdf_name("/Rect"): numbers(0, 0, 9, 9)})
    Path("signed-direct.pdf").write_bytes(sign(write("direct", on_page("/Annots", generic.ArrayObject([link])))))
    Path("signed-indirect.pdf").write_bytes(sign(write("signed-indirect", add_store)))


def verdict(signature, trust):
    if signature.sig_object_type == "/DocTimeStamp":
        status = validate_pdf_timestamp(signature, trust)
        word = "stamped" if status.intact and status.valid and status.trusted else None
    else:
        status = validate_pdf_signature(signature, trust, trust)
        is_stamped = status.timestamp_validity is not None or signature.field_name == "Judge"
        word = "valid" if status.bottom_line and is_stamped else None
    # LTA_UPDATES is the mildest level that pyHanko gives a file with a later revision. A later signature is form filling.
    later = [one for one in signature.reader.embedded_regular_signatures if one.signed_revision > signature.signed_revision]
    allowed = ModificationLevel.FORM_FILLING if later else ModificationLevel.LTA_UPDATES
    if word and status.modification_level.value <= allowed.value:
        return word
    return f"INVALID ({status.summary()})"


def remove_seal_comments(pdf):
    """pyHanko distrusts any comment after a signature. Without the seal's comments, it judges the rest of the seal."""
    comments = rb"(?:%[0-9a-f]+\n)+%Attestry-Seal [\d ]+\n(?=startxref\n\d+\n%%EOF\n\Z)"
    return re.sub(comments, b"", pdf)


def check(roots, *files):
    settings = {"trust_roots": [load_cert_from_pemder(root) for root in roots.split(",")], "allow_fetching": False}
    for file in files:
        pdf = remove_seal_comments(Path(file).read_bytes())
        # In strict mode pyHanko validates no signature in a file with a hybrid cross-reference table, whoever signed it.
        reader = PdfFileReader(io.BytesIO(pdf), strict=b"/XRefStm" not in pdf)
        if "/DSS" in reader.root:  # every certificate needs revocation data, and only the file's data is available
            trust = DocumentSecurityStore.read_dss(reader).as_validation_context({**settings, "revocation_mode": "require"})
        else:
            trust = ValidationContext(**settings)
        print(f"{file}:", *[verdict(signature, trust) for signature in reader.embedded_signatures])


{"make": make, "check": check}[sys.argv[1]](*sys.argv[2:])
