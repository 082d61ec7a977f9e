/*
 * For tests, through LD_PRELOAD: makes a program see the system as it does in Gramine 1.9. Each part names the file of
 * Gramine's source that it follows. Encryption, and the host's symbolic links, are left out.
 */
#define _GNU_SOURCE
#include <dirent.h>
#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <linux/filter.h>
#include <linux/seccomp.h>
#include <pthread.h>
#include <sched.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/stat.h>
#include <sys/statfs.h>
#include <sys/syscall.h>
#include <unistd.h>

#define LOAD(member) BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offsetof(struct seccomp_data, member))
#define ANSWER(error) BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ERRNO | (error))
#define ALLOW BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ALLOW)
#define IF(value, skipped) BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, value, 0, skipped)
#define LACKS(name) IF(__NR_##name, 1), ANSWER(ENOSYS)

__attribute__((constructor)) static void filter_calls(void) {
  struct sock_filter rules[] = {
      LOAD(nr),
      /* arch/x86_64/libos_table.c: the missing calls that Node, SQLite or the C library could use. */
      LACKS(link), LACKS(linkat), LACKS(symlink), LACKS(symlinkat), LACKS(renameat2), LACKS(lchown),
      LACKS(utime), LACKS(utimes), LACKS(utimensat), LACKS(futimesat), LACKS(statx), LACKS(faccessat2), LACKS(openat2),
      LACKS(preadv), LACKS(pwritev), LACKS(preadv2), LACKS(pwritev2), LACKS(copy_file_range), LACKS(splice),
      LACKS(sync), LACKS(syncfs), LACKS(sync_file_range), LACKS(readahead),
      LACKS(inotify_init), LACKS(inotify_init1), LACKS(io_uring_setup), LACKS(epoll_pwait2), LACKS(signalfd4),
      LACKS(timerfd_create), LACKS(timer_create), LACKS(getrusage), LACKS(times), LACKS(capget), LACKS(prctl),
      LACKS(mremap), LACKS(memfd_create), LACKS(membarrier), LACKS(pkey_alloc), LACKS(clone3),
      /* sys/libos_fcntl.c: flock is off, and a record lock is kept in the enclave, so no other process meets it. */
      LACKS(flock),
      IF(__NR_fcntl, 4), LOAD(args[1]), IF(F_SETLK, 1), ANSWER(0), ALLOW,
      /* sys/libos_clone.c, with sys.disallow_subprocesses: threads, but no processes. */
      IF(__NR_fork, 1), ANSWER(EAGAIN), IF(__NR_vfork, 1), ANSWER(EAGAIN),
      IF(__NR_clone, 3), LOAD(args[0]), BPF_JUMP(BPF_JMP | BPF_JSET | BPF_K, CLONE_THREAD, 1, 0), ANSWER(EAGAIN),
      ALLOW,
  };
  struct sock_fprog filter = {sizeof rules / sizeof *rules, rules};
  if (prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0) || prctl(PR_SET_SECCOMP, SECCOMP_MODE_FILTER, &filter)) _exit(99);
}

#define NEXT(name) ((__typeof__(&name))dlsym(RTLD_NEXT, #name))
#define FAIL(error) (errno = (error), -1)

/* fs/libos_namei.c, lookup_dentry: the host is asked about a file once. Only the program's own writes change its size. */
struct entry { struct entry *next; char path[PATH_MAX]; struct stat found; int is_written; };
static struct entry *entries;
static pthread_mutex_t mutex = PTHREAD_RECURSIVE_MUTEX_INITIALIZER_NP;
static void unlock(int *_) { pthread_mutex_unlock(&mutex); }
#define LOCKED __attribute__((cleanup(unlock))) int locked = pthread_mutex_lock(&mutex)

static struct entry *find(const char *path) {
  struct entry *entry = entries;
  while (entry && strcmp(entry->path, path)) entry = entry->next;
  return entry;
}

static void forget(const char *path) {
  struct entry *entry = find(path);
  if (entry) *entry->path = 0;
}

static char *path_of(int descriptor, char *path) {
  char link[32];
  sprintf(link, "/proc/self/fd/%d", descriptor);
  ssize_t length = readlink(link, path, PATH_MAX - 1);
  path[length < 0 ? 0 : length] = 0;
  return path;
}

/* fs/libos_fs_util.c, generic_istat: no times. sys/libos_stat.c: the inode's number follows from the path. */
static int look_up(const char *path, int descriptor, struct stat *found) {
  LOCKED;
  struct entry *entry = find(path);
  if (entry && !entry->is_written) return *found = entry->found, 0;
  if (descriptor < 0 ? syscall(SYS_stat, path, found) : syscall(SYS_fstat, descriptor, found)) return -1;
  found->st_atim = found->st_mtim = found->st_ctim = (struct timespec){0};
  found->st_ino = 0;
  for (const char *at = path; *at; at++) found->st_ino = (31 * found->st_ino + *at) % 1000000007;
  if (entry || !S_ISREG(found->st_mode)) return 0;
  entry = calloc(1, sizeof *entry);
  *entry = (struct entry){.next = entries, .found = *found};
  strcpy(entry->path, path);
  entries = entry;
  return 0;
}

/* The C library's names since version 2.33, and before. */
#define BY_PATH(name) \
  int name(const char *path, struct stat64 *found) { return look_up(path, -1, (struct stat *)found); } \
  int __##name##_old(int _, const char *path, struct stat64 *found) { return name(path, found); }
BY_PATH(stat64)
BY_PATH(lstat64)
int __xstat64(int, const char *, struct stat64 *) __attribute__((alias("__stat64_old")));
int __lxstat64(int, const char *, struct stat64 *) __attribute__((alias("__lstat64_old")));
int fstat64(int descriptor, struct stat64 *found) {
  return look_up(path_of(descriptor, (char[PATH_MAX]){0}), descriptor, (struct stat *)found);
}
int __fxstat64(int _, int descriptor, struct stat64 *found) { return fstat64(descriptor, found); }

int open64(const char *path, int flags, ...) {
  va_list more;
  va_start(more, flags);
  int descriptor = syscall(SYS_open, path, flags, va_arg(more, int));
  va_end(more);
  LOCKED;
  if (descriptor >= 0 && !look_up(path, descriptor, &(struct stat){0}) && find(path) && (flags & O_ACCMODE) != O_RDONLY)
    find(path)->is_written = 1;
  return descriptor;
}

/* fs/libos_namei.c, populate_directory: a listing looks every name up, and forgets the files that are gone. */
int scandir64(const char *folder, struct dirent64 ***names, int (*keep)(const struct dirent64 *),
              int (*compare)(const struct dirent64 **, const struct dirent64 **)) {
  LOCKED;
  size_t length = strlen(folder);
  for (struct entry *entry = entries; entry; entry = entry->next)
    if (!strncmp(entry->path, folder, length) && syscall(SYS_access, entry->path, F_OK)) *entry->path = 0;
  int count = NEXT(scandir64)(folder, names, keep, compare);
  for (int index = 0; index < count; index++) {
    char path[PATH_MAX];
    snprintf(path, sizeof path, "%s/%s", folder, (*names)[index]->d_name);
    look_up(path, -1, &(struct stat){0});
  }
  return count;
}

int access(const char *path, int mode) {
  LOCKED;
  return mode == F_OK && find(path) ? 0 : syscall(SYS_access, path, mode);
}

int unlink(const char *path) {
  LOCKED;
  return syscall(SYS_unlink, path) ? -1 : (forget(path), 0);
}

static int mount_of(const char *path) { return !!strstr(path, "/sealed/") + 2 * !!strstr(path, "/sources/"); }

/* sys/libos_file.c, do_rename: only files, and only within a mount. */
int rename(const char *from, const char *to) {
  LOCKED;
  struct stat found;
  if (look_up(from, -1, &found)) return -1;
  if (!S_ISREG(found.st_mode)) return FAIL(ENOSYS);
  if (mount_of(from) != mount_of(to)) return FAIL(EXDEV);
  if (syscall(SYS_rename, from, to)) return -1;
  forget(to);
  strcpy(find(from)->path, to);
  return 0;
}

/* sys/libos_stat.c, __do_statfs: every disk is half full. */
int statfs64(const char *path, struct statfs64 *found) {
  *found = (struct statfs64){.f_bsize = 4096, .f_blocks = 20000000, .f_bfree = 10000000, .f_bavail = 10000000};
  return access(path, F_OK);
}

/* pal_linux_error.h: ENOSPC arrives as EACCES. A test fills a folder's disk by making the file ".full" in it. */
ssize_t pwrite64(int descriptor, const void *bytes, size_t count, off64_t offset) {
  char path[PATH_MAX + 8], *name = strrchr(path_of(descriptor, path), '/');
  if (name && (strcpy(name, "/.full"), !syscall(SYS_access, path, F_OK))) return FAIL(EACCES);
  return syscall(SYS_pwrite64, descriptor, bytes, count, offset);
}
