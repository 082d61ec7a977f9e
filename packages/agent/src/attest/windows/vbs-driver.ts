/**
 * Evidence for a key in Windows' virtualization-based security: a token of Azure Attestation, which checks the TPM's
 * measured boot and the secure kernel's claim on the key. Microsoft's library (NuGet: Microsoft.Attestation.Client) makes
 * the messages, as in microsoft/Attestation-Client-Samples; the layouts are those of its att_manager_api_tpm.h.
 *
 * Only the key is protected, not the program, since Node cannot run in a VBS enclave. We do not check the claim on the
 * key ourselves, because its format is unpublished.
 */
import { randomBytes } from "node:crypto";
import { existsSync } from "node:fs";
import { delimiter, isAbsolute, join } from "node:path";
import { createLock } from "@attestry/core/lock";
import { type AttestationDriver, requirePart, unavailableError } from "../attestation-driver.ts";
import { callAttestationService, fetchTokenParts } from "../azure-service.ts";
import { encodeStruct, formatStatus, isFailure, type Koffi, loadLibrary, type NativeCall } from "./native.ts";
import type { VbsKey } from "./vbs-key.ts";

const libraryName = "azure-attest-manager.dll";
const tpmKeyName = "attestry-aik";
/** ATT_TPM_AIK_TYPE_NCRYPT and ATT_TPM_KEY_TYPE_VBS_NCRYPT */
const aikType = 1;
const vbsKeyType = 2;
/** A limit against endless loops. The protocol needs two exchanges: a challenge and the request. */
const maxExchanges = 4;

/** @param serviceUrl the address of Azure Attestation, without a final slash @throws UNAVAILABLE_EVIDENCE */
export async function createVbsDriver(serviceUrl: string, key: VbsKey): Promise<AttestationDriver> {
  const { koffi } = key;
  const client = loadClient(koffi);
  const aik = encodeStruct(aikType, await key.openTpmKey(tpmKeyName), 0, 0, 0);
  const requestKey = encodeStruct(vbsKeyType, key.handle, 0);
  const relyingParty = Buffer.from("attestry\0");
  const lock = createLock();

  async function requestToken(nonce: Buffer): Promise<string> {
    const pointers = [relyingParty, aik, requestKey].map((buffer) => koffi.address(buffer));
    const parameters = encodeStruct(koffi.address(nonce), nonce.length, ...pointers, 0, 0);
    const out = encodeStruct(0);
    await client.createSession("TPM", parameters, out);
    const session = out.readBigUInt64LE();
    try {
      await exchangeMessages(client, session, serviceUrl);
      return (await client.readBuffer((...report) => client.getReport(session, ...report)))
        .toString()
        .replace(/\0$/, "");
    } finally {
      await client.closeSession(session);
      // The library may read both buffers until the session is closed. Using them here prevents earlier garbage
      // collection.
      for (const buffer of [nonce, parameters]) buffer.fill(0);
    }
  }

  return {
    kind: "azure-token",
    // The random id keeps the evidence of different recordings distinct while they have no token yet.
    read: async (data) => Object.entries({ nonce: data.subarray(0, 32), id: new Uint8Array(randomBytes(16)) }),
    fetchCollateral: (parts) =>
      lock.run(async () => fetchTokenParts(serviceUrl, await requestToken(Buffer.from(requirePart(parts, "nonce"))))),
  };
}

type Client = ReturnType<typeof loadClient>;

async function exchangeMessages(client: Client, session: bigint, serviceUrl: string): Promise<void> {
  const isComplete = Buffer.alloc(1);
  let response = Buffer.alloc(0);
  for (let exchangesLeft = maxExchanges; exchangesLeft >= 0; exchangesLeft--) {
    const input = response.length === 0 ? null : response;
    const message = await client.readBuffer((...out) =>
      client.attest(session, input, response.length, ...out, isComplete),
    );
    if (isComplete[0] !== 0) return;
    response = Buffer.from(
      await callAttestationService(serviceUrl, "Tpm", { data: message.toString("base64url") }, "data"),
      "base64url",
    );
  }
  throw unavailableError(`${libraryName} does not come to an end with ${serviceUrl}.`);
}

function loadClient(koffi: Koffi) {
  const hint =
    "Put the folder bin of the NuGet package Microsoft.Attestation.Client on PATH: docs/files/hardware-attestation.md#windows.";
  const folders = (process.env["PATH"] ?? "").split(delimiter).filter((folder) => isAbsolute(folder));
  const path = folders.map((folder) => join(folder, libraryName)).find((candidate) => existsSync(candidate));
  if (path === undefined) throw unavailableError(`${libraryName} is missing. ${hint}`);
  const findFunction = loadLibrary(koffi, path, hint);
  /**
   * Looks up a function of the library, and wraps it so that a failure status throws. The library exports mangled C++
   * names; `mangledParameters` is the mangled parameter list, as found in its azure-attest-manager.lib.
   */
  const bindChecked = (name: string, mangledParameters: string, parameters: string): NativeCall => {
    const call = findFunction(`?${name}@@YAH${mangledParameters}@Z`, parameters);
    return async (...values) => {
      const status = await call(...values);
      if (isFailure(status))
        throw unavailableError(`${libraryName}: ${name} gives ${formatStatus(status)} (see att_result.h).`);
      return status;
    };
  };
  const freeBuffer = bindChecked("att_free_buffer", "PEAE", "uint64_t");
  return {
    createSession: bindChecked("att_create_session", "PEBDPEBXPEA_K", "str, void *, void *"),
    attest: bindChecked("att_attest", "_KPEBE0PEAPEAEPEA_KPEA_N", "uint64_t, void *, uint64_t, void *, void *, void *"),
    getReport: bindChecked("att_get_report", "_KPEAPEAEPEA_K", "uint64_t, void *, void *"),
    closeSession: bindChecked("att_close_session", "_K", "uint64_t"),
    /** Copies and frees a buffer that the library returns by its address and length. */
    async readBuffer(call: (address: Buffer, length: Buffer) => Promise<number>): Promise<Buffer> {
      const out = encodeStruct(0);
      const length = encodeStruct(0);
      await call(out, length);
      const address = out.readBigUInt64LE();
      if (address === 0n) return Buffer.alloc(0);
      const copy = Buffer.from(koffi.view(address, Number(length.readBigUInt64LE())).slice(0));
      await freeBuffer(address);
      return copy;
    },
  };
}
