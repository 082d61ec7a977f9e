/*
 * For tests: runs a program without the system calls that Gramine 1.9 lacks and that Node, SQLite or the C library
 * could use. They fail with ENOSYS, as there (Gramine's libos/src/arch/x86_64/libos_table.c).
 */
#include <errno.h>
#include <linux/filter.h>
#include <linux/seccomp.h>
#include <stddef.h>
#include <stdio.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <unistd.h>

#define LACKS(name) \
  BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, __NR_##name, 0, 1), BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ERRNO | ENOSYS)

int main(int count, char **arguments) {
  struct sock_filter rules[] = {
      BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offsetof(struct seccomp_data, nr)),
      LACKS(link), LACKS(linkat), LACKS(symlink), LACKS(symlinkat), LACKS(renameat2), LACKS(lchown),
      LACKS(utime), LACKS(utimes), LACKS(utimensat), LACKS(futimesat), LACKS(statx), LACKS(faccessat2), LACKS(openat2),
      LACKS(preadv), LACKS(pwritev), LACKS(preadv2), LACKS(pwritev2), LACKS(copy_file_range), LACKS(splice),
      LACKS(sync), LACKS(syncfs), LACKS(sync_file_range), LACKS(readahead),
      LACKS(inotify_init), LACKS(inotify_init1), LACKS(io_uring_setup), LACKS(epoll_pwait2), LACKS(signalfd4),
      LACKS(timerfd_create), LACKS(timer_create), LACKS(getrusage), LACKS(times), LACKS(capget), LACKS(prctl),
      LACKS(mremap), LACKS(memfd_create), LACKS(membarrier), LACKS(pkey_alloc), LACKS(rseq), LACKS(clone3),
      BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ALLOW),
  };
  struct sock_fprog filter = {sizeof rules / sizeof *rules, rules};
  if (!prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0) && !prctl(PR_SET_SECCOMP, SECCOMP_MODE_FILTER, &filter))
    execv(arguments[1], arguments + 1);
  perror("without-calls");
  return 99;
}
