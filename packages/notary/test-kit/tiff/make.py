# Writes the samples beside it, with Pillow and libtiff. Each page is white, with a black bar at its top left and a
# black square in its middle.
import io
import struct
import zlib
from pathlib import Path
from PIL import Image, ImageDraw

page = Image.new("L", (102, 132), 255)
ImageDraw.Draw(page).rectangle((0, 0, 50, 25), 0)
ImageDraw.Draw(page).rectangle((35, 52, 66, 80), 0)

def save(name, mode, compression, image=page, dpi=(12, 12), **more):
    image.convert(mode).save(Path(__file__).with_name(f"{name}.tif"), compression=compression, dpi=dpi, **more)

save("group4", "1", "group4", save_all=True, append_images=[page.convert("1")] * 2)
save("group4-strips", "1", "group4", strip_size=200)
save("group4-white-is-zero", "1", "group4", tiffinfo={262: 0, 266: 2})
save("group3-fax", "1", "group3", page.resize((102, 66)), (12, 6))
save("group3-2d", "1", "group3", tiffinfo={292: 5})
save("huffman", "1", "tiff_ccitt")
save("plain", "1", "raw")
save("packbits", "L", "packbits")
save("lzw-grey", "L", "tiff_lzw", tiffinfo={317: 2})
save("lzw-palette", "P", "tiff_lzw")
save("deflate-colour", "RGB", "tiff_adobe_deflate")
save("jpeg-grey", "L", "jpeg")
save("jpeg-rgb", "RGB", "jpeg", strip_size=16000)
save("jpeg-ycbcr", "YCbCr", "jpeg", strip_size=16000)
for orientation, turn in {3: Image.ROTATE_180, 5: Image.TRANSPOSE, 6: Image.ROTATE_90, 7: Image.TRANSVERSE, 8: Image.ROTATE_270}.items():
    save(f"turned-{orientation}", "1", "group4", page.transpose(turn), tiffinfo={274: orientation})
save("cmyk", "CMYK", "tiff_lzw")
save("lzw-strips", "RGB", "tiff_lzw", strip_size=1000, tiffinfo={317: 2})

# Pillow writes no tiles, no old JPEG and no big-endian colour, so these files are put together here.
def write(name, tags, parts, offsets_tag, more=b""):
    """`more` stands at offset 8. Every tag is written as LONG."""
    body = b"MM\0*\0\0\0\0" + more
    offsets = [len(body) + sum(map(len, parts[:n])) for n in range(len(parts))]
    body += b"".join(parts)
    lengths_tag = {273: 279, 324: 325}[offsets_tag]
    tags = {256: [102], 257: [132], offsets_tag: offsets, lengths_tag: list(map(len, parts)), **tags}
    entries = b""
    for tag, values in sorted(tags.items()):
        entries += struct.pack(">HHII", tag, 4, len(values), values[0] if len(values) == 1 else len(body))
        body += b"" if len(values) == 1 else struct.pack(f">{len(values)}I", *values)
    file = body[:4] + struct.pack(">I", len(body)) + body[8:] + struct.pack(">H", len(tags)) + entries + bytes(4)
    Path(__file__).with_name(f"{name}.tif").write_bytes(file)

def encode(image, **options):
    image.save(file := io.BytesIO(), **options)
    return file.getvalue()

def group4(tile):
    file = encode(tile.convert("1"), format="TIFF", compression="group4")
    tags = Image.open(io.BytesIO(file)).tag_v2
    return file[tags[273][0]:][:tags[279][0]]

tiles = [page.crop((left, top, left + 64, top + 48)) for top in range(0, 132, 48) for left in range(0, 102, 64)]
tiled = {262: [1], 322: [64], 323: [48]}
write("tiles-group4", {**tiled, 259: [4]}, list(map(group4, tiles)), 324)
write("tiles-deflate", {**tiled, 258: [8], 259: [8]}, [zlib.compress(tile.tobytes()) for tile in tiles], 324)
# Black all over, and transparent where the page is white.
transparent = b"".join(struct.pack(">4H", 0, 0, 0, (255 - grey) * 257) for grey in page.tobytes())
write("transparent-16-bits", {258: [16] * 4, 259: [8], 262: [2], 277: [4]}, [zlib.compress(transparent)], 273)

def split_jpeg(image):
    file = encode(image.convert("YCbCr"), format="JPEG", quality=90)
    scan = file.index(b"\xff\xda") + 14
    return file[:scan], file[scan:-2]

header = split_jpeg(page)[0]
strips = [split_jpeg(page.crop((0, top, 102, min(132, top + 48))))[1] for top in range(0, 132, 48)]
old_jpeg = {258: [8] * 3, 259: [6], 262: [6], 277: [3], 278: [48]}
tables = lambda marker: [8 + at + 5 for at in range(len(header)) if header[at:at + 2] == marker]
write("old-jpeg-header", {**old_jpeg, 513: [8]}, strips, 273, header)
huffman = tables(b"\xff\xc4")
write("old-jpeg-tags", {**old_jpeg, 519: tables(b"\xff\xdb"), 520: huffman[::2], 521: huffman[1::2]}, strips, 273, header)

# A letter page full of text at 300 dpi, in one strip, as scanners write it.
letter = Image.new("1", (2550, 3300), 1)
for line in range(48):
    text = f"{line}. The grantor conveys and warrants to the grantee the land that is described below, and all its rights."
    ImageDraw.Draw(letter).text((250, 250 + 58 * line), text, 0, font_size=42)
letter.save(Path(__file__).with_name("letter.tiff"), compression="group4", dpi=(300, 300), strip_size=2**21)
