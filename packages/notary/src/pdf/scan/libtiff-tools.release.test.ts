// For each compression and color model that libtiff's tools write, Poppler and PDFium draw our page as tiff2rgba does.
import assert from "node:assert/strict";
import { execFileSync, spawnSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { inflateSync } from "node:zlib";
import * as fc from "fast-check";
import { runs } from "../../../../core/test-kit/runs.ts";
import { temporaryFolder } from "../../../../server/test-kit/notary.ts";
import { type TiffPicture, writeTiff } from "../../../test-kit/write-tiff.ts";
import { renderPagePng } from "./render-pages.ts";
import { convertTiffToPdf } from "./tiff.ts";
import { parseTiffDirectories, type TiffDirectory } from "./tiff-directories.ts";

const skip =
  ["tiffcp", "tiff2rgba", "pdftoppm"].some((program) => spawnSync(program, ["-h"]).error !== undefined) &&
  "needs tiffcp, tiff2rgba and pdftoppm: apt-get install libtiff-tools poppler-utils";

interface Model {
  readonly photometric: number;
  readonly bits: number;
  readonly samples: number;
  readonly extraSamples?: number;
  readonly compressions: readonly string[];
}

const lossless = ["none", "packbits", "lzw", "zip"];
const predicted = [...lossless, "lzw:2", "zip:2"];
const bilevel = [...lossless, "g3:1d", "g3:1d:fill", "g3:2d", "g3:2d:fill", "g4"];
const models: Readonly<Record<string, Model>> = {
  "black on white": { photometric: 0, bits: 1, samples: 1, compressions: bilevel },
  "white on black": { photometric: 1, bits: 1, samples: 1, compressions: bilevel },
  "gray of 2 bits": { photometric: 1, bits: 2, samples: 1, compressions: lossless },
  "inverted gray of 4 bits": { photometric: 0, bits: 4, samples: 1, compressions: lossless },
  gray: { photometric: 1, bits: 8, samples: 1, compressions: [...predicted, "jpeg"] },
  "inverted gray": { photometric: 0, bits: 8, samples: 1, compressions: [...predicted, "jpeg"] },
  "gray of 16 bits": { photometric: 1, bits: 16, samples: 1, compressions: predicted },
  "inverted gray of 16 bits": { photometric: 0, bits: 16, samples: 1, compressions: predicted },
  "gray with a further sample": { photometric: 1, bits: 8, samples: 2, extraSamples: 0, compressions: predicted },
  "a palette of 1 bit": { photometric: 3, bits: 1, samples: 1, compressions: bilevel },
  "a palette of 4 bits": { photometric: 3, bits: 4, samples: 1, compressions: lossless },
  "a palette": { photometric: 3, bits: 8, samples: 1, compressions: predicted },
  "a palette with a further sample": { photometric: 3, bits: 8, samples: 2, extraSamples: 0, compressions: lossless },
  RGB: { photometric: 2, bits: 8, samples: 3, compressions: [...predicted, "jpeg", "jpeg:r"] },
  "RGB of 16 bits": { photometric: 2, bits: 16, samples: 3, compressions: predicted },
  "RGB with opacity": { photometric: 2, bits: 8, samples: 4, extraSamples: 2, compressions: predicted },
  CMYK: { photometric: 5, bits: 8, samples: 4, compressions: [...predicted, "jpeg:r"] },
  YCbCr: { photometric: 6, bits: 8, samples: 3, compressions: lossless },
};

/** The picture consists of squares, whose middles are compared, since each reader smooths the edges in its own way. */
const side = 16;
/** At this resolution a pixel of the scan is one of `renderPagePng`. */
const dpi = 120;

const variants = fc.record({
  width: fc.integer({ min: 121, max: 170 }),
  height: fc.integer({ min: 49, max: 90 }),
  noise: fc.uint8Array({ minLength: 997, maxLength: 997 }),
  layout: fc.constantFrom("-r 4096", "-r 4096", "-r 16", "-r 1", "-t -w 64 -l 32"),
  byteOrder: fc.constantFrom("-L", "-B"),
  fillOrder: fc.constantFrom("msb2lsb", "lsb2msb"),
  isPlanar: fc.boolean(),
});
type Variant = typeof variants extends fc.Arbitrary<infer Value> ? Value : never;

function paint({ compressions: _, ...model }: Model, { width, height, noise }: Variant): TiffPicture {
  const { bits, samples, photometric } = model;
  const rowBytes = Math.ceil((width * samples * bits) / 8);
  const strip = Buffer.alloc(rowBytes * height);
  const noiseAt = (index: number): number => noise[index % noise.length] as number;
  for (let y = 0; y < height; y++)
    for (let sample = 0; sample < width * samples; sample++) {
      const square = 11 * Math.floor(y / side) + Math.floor(sample / samples / side);
      const value = noiseAt(square * samples + (sample % samples));
      const at = y * rowBytes + ((sample * bits) >> 3);
      if (bits === 16) strip.writeUInt16LE(256 * value + 7, at);
      else strip[at] = (strip[at] as number) | ((value >> (8 - bits)) << (8 - bits - ((sample * bits) & 7)));
    }
  const colourMap = Array.from({ length: 3 * 2 ** Math.min(bits, 8) }, (_, index) => 257 * noiseAt(index + 500));
  const tags = { ...model, width, height, rowsPerStrip: height, xResolution: dpi, yResolution: dpi };
  return {
    tags: { ...tags, ...(photometric === 3 && { colourMap }), ...(photometric === 6 && { subsampling: [1, 1] }) },
    strip,
  };
}

function optionsOf({ bits, samples, photometric }: Model, compression: string, variant: Variant): string[] {
  const isJpeg = compression.startsWith("jpeg");
  // tiffcp separates only planes of 8 bits, and tiff2rgba reads them only for some models.
  const isPlanar = variant.isPlanar && bits === 8 && samples > 2 && photometric !== 6 && !isJpeg;
  const layout = isJpeg && variant.layout === "-r 1" ? "-r 32" : variant.layout;
  // tiff2rgba fails at some kinds of tiles, and we refuse those of JPEG in CMYK.
  const isTileable =
    samples !== 2 &&
    !(samples === 1 && bits === 16) &&
    !(compression === "none" && variant.fillOrder === "lsb2msb") &&
    !(isJpeg && photometric === 5);
  const strips = isTileable || !layout.startsWith("-t") ? layout : "-r 48";
  return `-c ${compression} ${strips} ${variant.byteOrder} -f ${variant.fillOrder} -p ${isPlanar ? "separate" : "contig"}`.split(
    " ",
  );
}

type ColorAt = (x: number, y: number) => number[];

function drawWithLibtiff(path: string, width: number): ColorAt {
  execFileSync("tiff2rgba", ["-c", "none", path, `${path}.rgba`], { stdio: "pipe" });
  // tiff2rgba keeps the order of bits.
  execFileSync("tiffcp", ["-f", "msb2lsb", `${path}.rgba`, `${path}.plain`]);
  const file = readFileSync(`${path}.plain`);
  const { values } = parseTiffDirectories(file)[0] as TiffDirectory;
  const pixels = Buffer.concat(
    values("stripOffsets").map((at, n) => file.subarray(at).subarray(0, values("stripLengths")[n])),
  );
  return (x, y) => {
    const [red = 0, green = 0, blue = 0, alpha = 0] = pixels.subarray(4 * (y * width + x));
    return [red, green, blue].map((color) => color + 255 - alpha); // The colors are multiplied by the opacity already.
  };
}

function drawWithPoppler(pdf: Uint8Array): ColorAt {
  const ppm = execFileSync("pdftoppm", ["-r", String(dpi), "-"], { input: pdf });
  const [header = "", width] = /^P6\s(\d+)\s\d+\s255\s/.exec(ppm.toString("latin1", 0, 30)) ?? [];
  return (x, y) => [...ppm.subarray(header.length + 3 * (y * Number(width) + x)).subarray(0, 3)];
}

async function drawWithPdfium(pdf: Uint8Array): Promise<ColorAt> {
  const png = Buffer.from((await renderPagePng(pdf, 1)) ?? []);
  const rows = inflateSync(png.subarray(41, -16));
  return (x, y) => [rows[y * (png.readUInt32BE(16) + 1) + 1 + x] as number];
}

const toGray = ([red = 0, green = 0, blue = 0]: number[]): number[] => [(red + 2 * green + blue) >> 2];

for (const [seed, [name, model]] of Object.entries(models).entries())
  test(`${name} is drawn as libtiff draws it`, { skip }, async (t) => {
    const [source, path] = ["source.tif", "scan.tif"].map((file) => join(temporaryFolder(t), file)) as [string, string];
    const count = model.compressions.length;
    const samples = await fc.sample(fc.noBias(variants), { seed, numRuns: count * Math.max(1, runs(4)) });
    for (const [n, variant] of samples.entries()) {
      const compression = model.compressions[n % count] as string;
      const options = optionsOf(model, compression, variant);
      writeFileSync(source, writeTiff(paint(model, variant)));
      execFileSync("tiffcp", [...options, source, path], { stdio: "pipe" });
      const { pdf } = await convertTiffToPdf(readFileSync(path));
      const [libtiff, poppler, pdfium] = [
        drawWithLibtiff(path, variant.width),
        drawWithPoppler(pdf),
        await drawWithPdfium(pdf),
      ];
      const tolerance = compression.startsWith("jpeg") ? 8 : 2;
      for (let y = side / 2; y < variant.height - 3; y += side)
        for (let x = side / 2; x < variant.width - 3; x += side) {
          const expected = [...libtiff(x, y), ...toGray(libtiff(x, y))];
          const actual = [...poppler(x, y), ...pdfium(x, y)];
          const isSame = expected.every((value, at) => Math.abs(value - (actual[at] as number)) <= tolerance);
          assert.ok(isSame, `tiffcp ${options.join(" ")}: at ${x},${y} there is ${actual} in place of ${expected}`);
        }
    }
  });

test("rare compressions are refused", { skip }, async (t) => {
  const [source, path] = ["source.tif", "scan.tif"].map((file) => join(temporaryFolder(t), file)) as [string, string];
  const [variant] = (await fc.sample(variants, { seed: 1, numRuns: 1 })) as [Variant];
  for (const [compression, model] of Object.entries({
    lzma: "RGB",
    zstd: "RGB",
    webp: "RGB",
    lerc: "RGB",
    jbig: "black on white",
  })) {
    writeFileSync(source, writeTiff(paint(models[model] as Model, variant)));
    execFileSync("tiffcp", ["-c", compression, source, path], { stdio: "pipe" });
    await assert.rejects(convertTiffToPdf(readFileSync(path)), { data: { fault: "encoding" } }, compression);
  }
});
