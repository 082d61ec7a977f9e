/*
 * For tests: the functions of Windows' ncrypt.dll and of Microsoft's azure-attest-manager.dll that a recorder calls, with
 * their C types and the rules of their documents. Keys are files in $SystemRoot, and OpenSSL's command does the arithmetic.
 */
#include <stdbool.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

typedef const uint16_t *Wide;
#define NTE_BAD_FLAGS 0x80090009
#define NTE_BAD_KEYSET 0x80090016
#define NTE_INVALID_HANDLE 0x80090026
#define NTE_INVALID_PARAMETER 0x80090027
#define NTE_NOT_SUPPORTED 0x80090029
#define ATT_OK 0x10000 /* att_result.h: success is not zero */
#define ATT_ERROR_INVALID_ARG 0x80010004
#define ATT_ERROR_REQUEST_OUT_OF_SEQUENCE 0x80010011

/* Handles have high bits, so that one that was cut to 32 bits is noticed. */
#define HANDLE(n) (0x7f0000000000 + (n))
#define SOFTWARE HANDLE(100)
#define PLATFORM HANDLE(101)
#define AIK HANDLE(102)
static struct Key { char path[512]; bool isolated, final; uint32_t bits; } keys[32];
static int count;

static char *narrow(Wide wide, char *text) {
  for (int at = 0; (text[at] = wide[at]); at++);
  return text;
}
static bool is(Wide wide, const char *text) { return wide && !strcmp(narrow(wide, (char[256]){0}), text); }
static bool has(const char *name) {
  char path[512];
  sprintf(path, "%s/%s", getenv("SystemRoot"), name);
  return !access(path, F_OK);
}
static struct Key *keyOf(uint64_t handle) { return handle - HANDLE(0) < count ? &keys[handle - HANDLE(0)] : NULL; }
static uint64_t newKey(const char *name, bool isolated, bool final) {
  keys[count] = (struct Key){.isolated = isolated, .final = final};
  sprintf(keys[count].path, "%s/%s.%s", getenv("SystemRoot"), name, isolated ? "vbs" : "software");
  return HANDLE(count++);
}
static size_t run(const char *format, const char *first, const char *second, void *out, size_t size) {
  char command[2048];
  sprintf(command, format, first, second);
  FILE *pipe = popen(command, "r");
  size = fread(out, 1, size, pipe);
  pclose(pipe);
  return size;
}
static char *hex(const uint8_t *bytes, size_t length, char *text) {
  for (size_t at = 0; at < length; at++) sprintf(text + 2 * at, "%02x", bytes[at]);
  return text;
}
static void modulusOf(struct Key *key, uint8_t *modulus) {
  uint8_t der[270];
  run("openssl rsa -in '%s' -RSAPublicKey_out -outform DER 2>/dev/null", key->path, NULL, der, sizeof der);
  memcpy(modulus, der + 9, 256);
}

/* learn.microsoft.com/windows/win32/api/ncrypt */

int32_t NCryptOpenStorageProvider(uint64_t *provider, Wide name, uint32_t flags) {
  *provider = is(name, "Microsoft Software Key Storage Provider") ? SOFTWARE : PLATFORM;
  return *provider == SOFTWARE || is(name, "Microsoft Platform Crypto Provider") ? 0 : NTE_INVALID_PARAMETER;
}

int32_t NCryptOpenKey(uint64_t provider, uint64_t *handle, Wide wide, uint32_t legacy, uint32_t flags) {
  char name[256], file[300];
  narrow(wide, name);
  *handle = AIK;
  /* `certreq -enrollaik -machine` makes a key of the machine, which needs NCRYPT_MACHINE_KEY_FLAG (EnrollAik.ps1). */
  if (provider == PLATFORM) return flags & 0x20 && has(name) ? 0 : NTE_BAD_KEYSET;
  if (provider != SOFTWARE) return NTE_INVALID_HANDLE;
  for (int isolated = 0; isolated < 2; isolated++) {
    sprintf(file, "%s.%s", name, isolated ? "vbs" : "software");
    if (has(file)) return *handle = newKey(name, isolated, true), 0;
  }
  return NTE_BAD_KEYSET;
}

int32_t NCryptCreatePersistedKey(uint64_t provider, uint64_t *handle, Wide algorithm, Wide name, uint32_t legacy, uint32_t flags) {
  if (provider != SOFTWARE || !is(algorithm, "RSA")) return NTE_INVALID_PARAMETER;
  /* NCRYPT_REQUIRE_VBS_FLAG fails without VBS. NCRYPT_PREFER_VBS_FLAG, 0x10000, silently makes a software key. */
  if (flags & 0x20000 && !has("vbs")) return NTE_NOT_SUPPORTED;
  *handle = newKey(name ? narrow(name, (char[256]){0}) : "ephemeral", flags & 0x30000 && has("vbs"), false);
  return 0;
}

int32_t NCryptSetProperty(uint64_t handle, Wide name, uint8_t *value, uint32_t size, uint32_t flags) {
  struct Key *key = keyOf(handle);
  if (!key || key->final || !is(name, "Length") || size != 4) return NTE_INVALID_PARAMETER;
  memcpy(&key->bits, value, 4);
  return 0;
}

int32_t NCryptFinalizeKey(uint64_t handle, uint32_t flags) {
  struct Key *key = keyOf(handle);
  if (!key || key->bits != 2048) return NTE_INVALID_PARAMETER; /* the provider's default is 1,024 bits */
  run("openssl genrsa -out '%s' 2048", key->path, NULL, (char[1]){0}, 1);
  key->final = true;
  return 0;
}

int32_t NCryptGetProperty(uint64_t handle, Wide name, uint8_t *out, uint32_t size, uint32_t *length, uint32_t flags) {
  struct Key *key = keyOf(handle);
  if (!key || !is(name, "Virtual Iso") || size < 4) return NTE_NOT_SUPPORTED;
  memcpy(out, &(uint32_t){key->isolated}, *length = 4);
  return 0;
}

int32_t NCryptExportKey(uint64_t handle, uint64_t wrapper, Wide type, void *list, uint8_t *out, uint32_t size, uint32_t *length, uint32_t flags) {
  struct Key *key = keyOf(handle);
  if (!key || !key->final || wrapper || list || !is(type, "RSAPUBLICBLOB") || size < 283) return NTE_INVALID_PARAMETER;
  memcpy(out, (uint32_t[]){0x31415352, 2048, 3, 256, 0, 0}, 24); /* BCRYPT_RSAKEY_BLOB; the numbers are big-endian */
  memcpy(out + 24, "\1\0\1", 3);
  modulusOf(key, out + 27);
  *length = 283;
  return 0;
}

int32_t NCryptSignHash(uint64_t handle, void *padding, uint8_t *hash, uint32_t hashSize, uint8_t *out, uint32_t size, uint32_t *length, uint32_t flags) {
  struct Key *key = keyOf(handle);
  char escaped[129];
  if ((flags & ~0x40) != 2) return NTE_BAD_FLAGS; /* BCRYPT_PAD_PKCS1, whose padding info names the hash */
  if (!key || !key->final || !is(*(Wide *)padding, "SHA256") || hashSize != 32) return NTE_INVALID_PARAMETER;
  for (int at = 0; at < 32; at++) sprintf(escaped + 4 * at, "\\%03o", hash[at]);
  *length = run("printf '%s' | openssl pkeyutl -sign -inkey '%s' -pkeyopt digest:sha256", escaped, key->path, out, size);
  return 0;
}

/* att_manager_api.h and att_manager_api_tpm.h. In the exported names, windows.ts turns "?a" into "@@" and "A9" into "@Z". */

#define EXPORTED(name, parameters) __asm__("\"?" name "?aYAH" parameters "A9\"")
typedef union { uint64_t handle; struct { uint32_t handle; uintptr_t context; } tss; } Handle;
typedef struct { int type; Handle key; const uint8_t *certificate; size_t certificateLength; } Aik;
typedef struct { int type; Handle key; } TpmKey;
typedef struct { const uint8_t *nonce; size_t nonceSize; const char *party; const Aik *aik; const TpmKey *key, *others; size_t otherCount; } Parameters;
static struct { const Parameters *parameters; int step; char *report; } session;
static int buffers;

static int32_t give(char *text, uint8_t **out, size_t *size) {
  *out = (uint8_t *)text;
  *size = strlen(text);
  buffers++;
  return ATT_OK;
}

int32_t createSession(const char *, const Parameters *, uint64_t *) EXPORTED("att_create_session", "PEBDPEBXPEA_K");
int32_t createSession(const char *type, const Parameters *given, uint64_t *handle) {
  /* The caller must have closed the last session and freed every buffer. */
  if (session.parameters || buffers) return ATT_ERROR_REQUEST_OUT_OF_SEQUENCE;
  if (strcmp(type, "TPM") || !*given->party || given->otherCount) return ATT_ERROR_INVALID_ARG;
  if (given->aik->type != 1 || given->aik->key.handle != AIK || given->aik->certificate) return ATT_ERROR_INVALID_ARG;
  if (given->key->type != 2 || !keyOf(given->key->key.handle)->isolated) return ATT_ERROR_INVALID_ARG;
  session.parameters = given;
  session.step = 0;
  *handle = HANDLE(200);
  return ATT_OK;
}

/* The messages are those of learn.microsoft.com/azure/attestation/virtualization-based-security-protocol, with a short request. */
int32_t attest(uint64_t, const uint8_t *, size_t, uint8_t **, size_t *, bool *) EXPORTED("att_attest", "_KPEBE0PEAPEAEPEA_KPEA_N");
int32_t attest(uint64_t handle, const uint8_t *in, size_t inSize, uint8_t **out, size_t *size, bool *complete) {
  const Parameters *given = session.parameters;
  uint8_t modulus[256];
  if (handle != HANDLE(200) || (session.step == 0) != (in == NULL)) return ATT_ERROR_INVALID_ARG;
  *complete = ++session.step == 3;
  if (session.step == 1) return give(strdup("{\"type\":\"aikcert\"}"), out, size);
  if (session.step == 3) {
    session.report = strndup((const char *)in + 11, inSize - 13); /* {"report":"…"} */
    return *out = NULL, *size = 0, ATT_OK;
  }
  char *request = malloc(inSize + 1024);
  modulusOf(keyOf(given->key->key.handle), modulus);
  sprintf(request, "{\"request\":{\"answers\":%.*s,\"rp_data\":\"%s\",\"n\":\"%s\"}}", (int)inSize, in,
          hex(given->nonce, given->nonceSize, (char[129]){0}), hex(modulus, 256, (char[513]){0}));
  return give(request, out, size);
}

int32_t getReport(uint64_t, uint8_t **, size_t *) EXPORTED("att_get_report", "_KPEAPEAEPEA_K");
int32_t getReport(uint64_t handle, uint8_t **out, size_t *size) {
  return session.step == 3 ? give(session.report, out, size) : ATT_ERROR_REQUEST_OUT_OF_SEQUENCE;
}

int32_t closeSession(uint64_t) EXPORTED("att_close_session", "_K");
int32_t closeSession(uint64_t handle) { return session.parameters = NULL, ATT_OK; }

int32_t freeBuffer(uint8_t *) EXPORTED("att_free_buffer", "PEAE");
int32_t freeBuffer(uint8_t *buffer) { return free(buffer), buffers--, ATT_OK; }
