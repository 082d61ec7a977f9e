"""make CERTIFICATE: writes a scan, and PDFs that a judge signed or certified. check CERTIFICATE FILE...: pyHanko's verdict."""
import io
import sys
from datetime import UTC, datetime, timedelta
from pathlib import Path

from cryptography import x509
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import rsa
from PIL import Image, ImageDraw
from pyhanko.keys import load_cert_from_pemder
from pyhanko.pdf_utils.incremental_writer import IncrementalPdfFileWriter
from pyhanko.pdf_utils.reader import PdfFileReader
from pyhanko.pdf_utils.writer import copy_into_new_writer
from pyhanko.sign import fields, signers
from pyhanko.sign.diff_analysis import ModificationLevel
from pyhanko.sign.validation import validate_pdf_signature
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
    table = Path("scan.pdf").read_bytes().replace(b"65536 f", b"65535 f")  # a mistake of Pillow that pyHanko refuses
    streams = io.BytesIO()
    copy_into_new_writer(PdfFileReader(io.BytesIO(table)), {"stream_xrefs": True}).write(streams)
    judge = make_judge(certificate)
    for name, pdf in [("signed", table), ("signed-streams", streams.getvalue()), ("certified", table)]:
        about = signers.PdfSignatureMetadata("Judge", certify=name == "certified", subfilter=fields.SigSeedSubFilter.PADES)
        signed = signers.sign_pdf(IncrementalPdfFileWriter(io.BytesIO(pdf)), about, judge)
        Path(f"{name}.pdf").write_bytes(signed.getvalue())


def check(certificate, *files):
    trust = ValidationContext(trust_roots=[load_cert_from_pemder(certificate)])
    for file in files:
        [signature] = PdfFileReader(io.BytesIO(Path(file).read_bytes()), strict=True).embedded_signatures
        status = validate_pdf_signature(signature, trust)
        # LTA_UPDATES is the mildest level that pyHanko gives a file with a later revision.
        if not status.bottom_line or status.modification_level.value > ModificationLevel.LTA_UPDATES.value:
            sys.exit(f"{file}: {status.summary()}")
        print(f"{Path(file).name}: {status.summary()}")


{"make": make, "check": check}[sys.argv[1]](*sys.argv[2:])
