# Writes the samples beside it, with Pillow and libtiff. Each page is white, with a black bar at its top left and a
# black square in its middle.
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
save("refused-cmyk", "CMYK", "tiff_lzw")

# A letter page full of text at 300 dpi, in one strip, as scanners write it.
letter = Image.new("1", (2550, 3300), 1)
for line in range(48):
    text = f"{line}. The grantor conveys and warrants to the grantee the land that is described below, and all its rights."
    ImageDraw.Draw(letter).text((250, 250 + 58 * line), text, 0, font_size=42)
letter.save(Path(__file__).with_name("letter.tiff"), compression="group4", dpi=(300, 300), strip_size=2**21)
