/*
 * launcher SHIM: starts servers for the simulator, and collects them when they exit. It ends, and they with it, when its
 * input ends.
 *
 * An order on standard input is a length and that many bytes: the program and its arguments, each ended by a zero. The
 * answer is the numbers of two descriptors, which the simulator opens through /proc and then confirms with one byte.
 */
#include <errno.h>
#include <fcntl.h>
#include <linux/audit.h>
#include <linux/filter.h>
#include <linux/seccomp.h>
#include <stdio.h>
#include <string.h>
#include <sys/personality.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

#include "shim.h"

enum { ORDER_MAX = 65536, ARGUMENTS_MAX = 1024, START_SECONDS = 20, STACK_BYTES = 8 << 20 };

#define LOAD(field) BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offsetof(struct seccomp_data, field))
#define RETURN(action) BPF_STMT(BPF_RET | BPF_K, action)
#define DENY RETURN(SECCOMP_RET_ERRNO | EPERM)
#define ALLOW(number) BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, number, 0, 1), RETURN(SECCOMP_RET_ALLOW)
/* Allows a call if none of these bits is set in an argument. */
#define ALLOW_WITHOUT(number, argument, bits)                                                                          \
  BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, number, 0, 4), LOAD(args[argument]),                                             \
      BPF_JUMP(BPF_JMP | BPF_JSET | BPF_K, bits, 0, 1), DENY, RETURN(SECCOMP_RET_ALLOW)

/*
 * Allows only the system calls that the dynamic linker and the shim need. Even without the shim, the server cannot open
 * a socket or change a file.
 */
static int confine(void) {
  struct sock_filter rules[] = {
      LOAD(arch),
      BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, AUDIT_ARCH_X86_64, 1, 0),
      DENY,
      LOAD(nr),
      ALLOW(SYS_read), ALLOW(SYS_write), ALLOW(SYS_futex), ALLOW(SYS_rt_sigreturn), ALLOW(SYS_mmap), ALLOW(SYS_munmap),
      ALLOW(SYS_mremap), ALLOW(SYS_mprotect), ALLOW(SYS_madvise), ALLOW(SYS_brk), ALLOW(SYS_clone), ALLOW(SYS_exit),
      ALLOW(SYS_exit_group), ALLOW(SYS_execve), ALLOW(SYS_pread64), ALLOW(SYS_close), ALLOW(SYS_fstat),
      ALLOW(SYS_newfstatat), ALLOW(SYS_stat), ALLOW(SYS_access), ALLOW(SYS_readlink), ALLOW(SYS_readlinkat),
      ALLOW(SYS_writev), ALLOW(SYS_arch_prctl), ALLOW(SYS_set_tid_address), ALLOW(SYS_set_robust_list),
      ALLOW(SYS_rt_sigaction), ALLOW(SYS_prctl), ALLOW(SYS_alarm), ALLOW(SYS_setitimer),
      ALLOW_WITHOUT(SYS_openat, 2, O_ACCMODE | O_CREAT | O_TRUNC),
      /* The server may signal only its own process group. */
      ALLOW_WITHOUT(SYS_kill, 0, UINT32_MAX),
      DENY,
  };
  const struct sock_fprog program = {sizeof rules / sizeof *rules, rules};
  return prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0) || prctl(PR_SET_SECCOMP, SECCOMP_MODE_FILTER, &program);
}

/* Until the shim has started, anything that is printed goes to the simulator in place of a frame. */
[[noreturn]] static void fail(const char *what) {
  dprintf(STDERR_FILENO, "%s: %s\n", what, strerror(errno));
  _exit(1);
}

/* The copies of the descriptors are for the server, so they stay open. */
#pragma GCC diagnostic ignored "-Wanalyzer-fd-leak"

/* Addresses affect memory statistics and timing, so they must be the same in every run. */
[[noreturn]] static void become_server(char *shim_variable, char **words, int replies, int calls) {
  const struct rlimit stack = {STACK_BYTES, STACK_BYTES}, none = {0, 0};
  if (dup2(calls, STDOUT_FILENO) < 0 || dup2(calls, STDERR_FILENO) < 0 || dup2(replies, STDIN_FILENO) < 0 ||
      dup2(STDIN_FILENO, REPLIES_FD) < 0 || dup2(STDOUT_FILENO, CALLS_FD) < 0 || close(STDIN_FILENO) != 0)
    _exit(1);
  if (setsid() < 0 || prctl(PR_SET_PDEATHSIG, SIGKILL) != 0) fail("setsid");
  if (personality(ADDR_NO_RANDOMIZE) < 0) fail("address space layout randomisation cannot be switched off");
  if (setrlimit(RLIMIT_STACK, &stack) != 0 || setrlimit(RLIMIT_CORE, &none) != 0) fail("setrlimit");
  /* The shim cancels this. A program that does not load it must not wait for ever. */
  alarm(START_SECONDS);
  if (confine() != 0) fail("seccomp is not available");
  execve(words[0], words + 1, (char *[]){shim_variable, "TZ=UTC0", NULL});
  fail("execve");
}

/* Returns 0 at the end of the input. */
static int receive(void *bytes, size_t size) {
  for (size_t at = 0; at < size;) {
    const ssize_t count = read(STDIN_FILENO, (char *)bytes + at, size - at);
    if (count <= 0) return 0;
    at += (size_t)count;
  }
  return 1;
}

static void collect(int signal) {
  (void)signal;
  const int saved = errno;
  while (waitpid(-1, NULL, WNOHANG) > 0) continue;
  errno = saved;
}

static int serve(char *shim_variable) {
  static char order[ORDER_MAX + 1];
  char *words[ARGUMENTS_MAX + 1] = {NULL};
  uint32_t size = 0;
  if (!receive(&size, sizeof size) || size == 0 || size > ORDER_MAX || !receive(order, size)) return 0;
  for (size_t at = 0, count = 0; at < size && count < ARGUMENTS_MAX; at += strlen(order + at) + 1)
    words[count++] = order + at;
  if (words[0] == NULL) return 0;
  int replies[2], calls[2];
  if (pipe2(replies, O_CLOEXEC) != 0 || pipe2(calls, O_CLOEXEC) != 0) fail("pipe");
  const pid_t pid = fork();
  if (pid < 0) fail("fork");
  if (pid == 0) become_server(shim_variable, words, replies[0], calls[1]);
  const int32_t answer[] = {replies[1], calls[0]};
  const int is_confirmed = write(STDOUT_FILENO, answer, sizeof answer) == sizeof answer && receive(order, 1);
  for (int end = 0; end < 2; end++) {
    close(replies[end]);
    close(calls[end]);
  }
  return is_confirmed;
}

int main(int count, char **arguments) {
  static char shim_variable[ORDER_MAX];
  if (count != 2 || snprintf(shim_variable, sizeof shim_variable, "LD_PRELOAD=%s", arguments[1]) < 0) return 2;
  const struct sigaction action = {.sa_handler = collect, .sa_flags = SA_RESTART};
  if (sigaction(SIGCHLD, &action, NULL) != 0 || prctl(PR_SET_CHILD_SUBREAPER, 1) != 0) fail("sigaction");
  while (serve(shim_variable)) continue;
  return 0;
}
