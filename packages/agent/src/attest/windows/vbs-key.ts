/**
 * A signing key that Windows generates and keeps in virtualization-based security (VBS), through its key storage API,
 * CNG. Not even the kernel can read it. Constants are those of ncrypt.h and bcrypt.h; the key is RSA with 2,048 bits, as
 * in Microsoft's sample, since Azure Attestation accepts no other kind of key in a request.
 */
import { join } from "node:path";
import { AttestryError, rsaPublicKey, type Signer, sha256 } from "@attestry/core";
import { unavailableError } from "../attestation-driver.ts";
import { encodeStruct, formatStatus, isFailure, type Koffi, loadLibrary } from "./native.ts";

export interface VbsKey extends Signer {
  readonly koffi: Koffi;
  /** NCRYPT_KEY_HANDLE; valid until the process ends. */
  readonly handle: bigint;
  /** The handle of an attestation key (AIK) of the machine's TPM. @throws UNAVAILABLE_EVIDENCE */
  openTpmKey(name: string): Promise<bigint>;
}

const machineKeyFlag = 0x20;
const silentFlag = 0x40;
const requireVbsFlag = 0x2_0000;
const padPkcs1 = 2;
/** NTE_BAD_KEYSET */
const noSuchKey = 0x8009_0016;

/**
 * Opens the current user's key of that name, and creates it if there is none.
 * @param name if undefined, a temporary key is created, which is lost when the process ends
 * @throws UNAVAILABLE_EVIDENCE; USAGE when the key exists outside VBS
 */
export async function openVbsKey(koffi: Koffi, name: string | undefined): Promise<VbsKey> {
  const cng = loadCng(koffi);
  const handle = (name === undefined ? undefined : await findKey(cng, name)) ?? (await createKey(cng, name));
  const isolated = Buffer.alloc(4);
  const status = await cng.getProperty(handle, "Virtual Iso", isolated, isolated.length, Buffer.alloc(4), 0);
  if (isFailure(status) || isolated.readUInt32LE() === 0)
    throw new AttestryError(
      "USAGE",
      `Windows keeps the key "${name}" outside VBS. Choose another name: --key vbs:NAME`,
    );
  // BCRYPT_RSAKEY_BLOB: six numbers, of which the third and fourth are the lengths of the exponent and the modulus.
  const blob = await callForBytes("NCryptExportKey", (...out) =>
    cng.exportKey(handle, 0, "RSAPUBLICBLOB", null, ...out, 0),
  );
  const modulusOffset = 24 + blob.readUInt32LE(8);
  const modulus = Uint8Array.from(blob.subarray(modulusOffset, modulusOffset + blob.readUInt32LE(12)));
  const hashName = Buffer.from("SHA256\0", "utf16le");
  return {
    koffi,
    handle,
    publicKey: rsaPublicKey(modulus, blob.subarray(24, modulusOffset)),
    async sign(data) {
      const padding = encodeStruct(koffi.address(hashName)); // BCRYPT_PKCS1_PADDING_INFO
      const signature = await callForBytes("NCryptSignHash", (...out) =>
        cng.signHash(handle, padding, sha256(data), 32, ...out, padPkcs1 | silentFlag),
      );
      return Uint8Array.from(signature);
    },
    async openTpmKey(keyName) {
      const provider = await openProvider(cng, "Microsoft Platform Crypto Provider", "The machine needs a TPM 2.0.");
      const hint = `As an administrator, create the TPM's attestation key "${keyName}" and let this user read it: docs/files/hardware-attestation.md#windows.`;
      return callForHandle("NCryptOpenKey", hint, (out) =>
        cng.openKey(provider, out, keyName, 0, silentFlag | machineKeyFlag),
      );
    },
  };
}

type Cng = ReturnType<typeof loadCng>;

function loadCng(koffi: Koffi) {
  const path = join(process.env["SystemRoot"] ?? "C:\\Windows", "System32", "ncrypt.dll");
  const findFunction = loadLibrary(koffi, path, "A key in VBS needs Windows 11 or Windows Server 2025.");
  const out = "void *, uint32_t, void *";
  return {
    openProvider: findFunction("NCryptOpenStorageProvider", "void *, str16, uint32_t"),
    openKey: findFunction("NCryptOpenKey", "uint64_t, void *, str16, uint32_t, uint32_t"),
    createKey: findFunction("NCryptCreatePersistedKey", "uint64_t, void *, str16, str16, uint32_t, uint32_t"),
    setProperty: findFunction("NCryptSetProperty", "uint64_t, str16, void *, uint32_t, uint32_t"),
    getProperty: findFunction("NCryptGetProperty", `uint64_t, str16, ${out}, uint32_t`),
    finalizeKey: findFunction("NCryptFinalizeKey", "uint64_t, uint32_t"),
    exportKey: findFunction("NCryptExportKey", `uint64_t, uint64_t, str16, void *, ${out}, uint32_t`),
    signHash: findFunction("NCryptSignHash", `uint64_t, void *, void *, uint32_t, ${out}, uint32_t`),
  };
}

function openProvider(cng: Cng, name = "Microsoft Software Key Storage Provider", hint = ""): Promise<bigint> {
  return callForHandle("NCryptOpenStorageProvider", hint, (out) => cng.openProvider(out, name, 0));
}

async function findKey(cng: Cng, name: string): Promise<bigint | undefined> {
  const out = encodeStruct(0);
  const status = await cng.openKey(await openProvider(cng), out, name, 0, silentFlag);
  if (status === noSuchKey) return undefined;
  checkStatus("NCryptOpenKey", status, "A key in VBS opens only on its own machine, and only while VBS runs.");
  return out.readBigUInt64LE();
}

async function createKey(cng: Cng, name: string | undefined): Promise<bigint> {
  const hint = "Virtualization-based security must be running: see System Information (msinfo32).";
  const provider = await openProvider(cng);
  const handle = await callForHandle("NCryptCreatePersistedKey", hint, (out) =>
    cng.createKey(provider, out, "RSA", name ?? null, 0, requireVbsFlag),
  );
  checkStatus("NCryptSetProperty", await cng.setProperty(handle, "Length", encodeStruct(2048), 4, 0));
  checkStatus("NCryptFinalizeKey", await cng.finalizeKey(handle, 0), hint);
  return handle;
}

async function callForHandle(
  functionName: string,
  hint: string,
  call: (out: Buffer) => Promise<number>,
): Promise<bigint> {
  const out = encodeStruct(0);
  checkStatus(functionName, await call(out), hint);
  return out.readBigUInt64LE();
}

/**
 * Calls a function that takes a buffer, the buffer's size and a pointer for the result's length. Returns the result.
 */
async function callForBytes(
  functionName: string,
  call: (...out: [Buffer, number, Buffer]) => Promise<number>,
): Promise<Buffer> {
  const bytes = Buffer.alloc(2048);
  const length = Buffer.alloc(4);
  checkStatus(functionName, await call(bytes, bytes.length, length));
  return bytes.subarray(0, length.readUInt32LE());
}

function checkStatus(functionName: string, status: number, hint = ""): void {
  if (isFailure(status))
    throw unavailableError(`Windows refuses: ${functionName} gives ${formatStatus(status)}. ${hint}`.trimEnd());
}
