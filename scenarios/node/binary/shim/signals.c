/*
 * Takes over the process before its first instruction. Real signals belong to the shim: trapped system calls, trapped
 * reads of the time-stamp counter, and the watchdog. The server's own handlers are only recorded, and called from here.
 */
#include <errno.h>
#include <linux/filter.h>
#include <linux/seccomp.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <ucontext.h>

#include "shim.h"

/* Processor time without a call, after which the server is taken to spin. */
enum { SPIN_SECONDS = 5 };

/* The kernel's form of `struct sigaction`. */
static struct {
  void (*handler)(int, siginfo_t *, void *);
  unsigned long flags, restorer, mask;
} handlers[NSIG];

PER_THREAD int is_loading_module;

long set_handler(const long arguments[6]) {
  const long signal = arguments[0];
  if (signal <= 0 || signal >= NSIG) return -EINVAL;
  if (arguments[2] != 0) memcpy((void *)arguments[2], &handlers[signal], sizeof *handlers);
  if (arguments[1] != 0) memcpy(&handlers[signal], (const void *)arguments[1], sizeof *handlers);
  return 0;
}

[[noreturn]] static void die_of(int signal) {
  begin_call(CALL_KILLED, (const long[6]){signal});
  finish_last_call(1);
}

void deliver(int signal, siginfo_t *information, void *context) {
  void (*const handler)(int, siginfo_t *, void *) = handlers[signal].handler;
  if ((long)handler == (long)SIG_IGN) return;
  if ((long)handler == (long)SIG_DFL) die_of(signal);
  if (handlers[signal].flags & SA_RESETHAND) handlers[signal].handler = NULL;
  siginfo_t sent = {.si_signo = signal};
  ucontext_t none = {0};
  handler(signal, information == NULL ? &sent : information, context == NULL ? &none : context);
}

static greg_t *registers_of(void *context) { return ((ucontext_t *)context)->uc_mcontext.gregs; }

static void on_call(int signal, siginfo_t *information, void *context) {
  (void)signal;
  greg_t *r = registers_of(context);
  const long number = information->si_syscall;
  const long a[6] = {r[REG_RDI], r[REG_RSI], r[REG_RDX], r[REG_R10], r[REG_R8], r[REG_R9]};
  const int reads_file = number == SYS_openat || number == SYS_read || number == SYS_pread64 || number == SYS_close ||
                         number == SYS_fstat || number == SYS_newfstatat;
  if (is_loading_module && reads_file) r[REG_RAX] = gate(number, a[0], a[1], a[2], a[3], a[4], a[5]);
  else r[REG_RAX] = number == SYS_clone ? start_thread(a, r[REG_RIP]) : simulate(number, a);
}

/* Answers `rdtsc` and `rdtscp` with simulated nanoseconds. Any other fault is the server's own. */
static void on_fault(int signal, siginfo_t *information, void *context) {
  greg_t *r = registers_of(context);
  const char *code = (const char *)r[REG_RIP];
  const int is_trap = signal == SIGSEGV && information->si_code == SI_KERNEL;
  const int size = !is_trap ? 0 : memcmp(code, "\x0f\x31", 2) == 0 ? 2 : memcmp(code, "\x0f\x01\xf9", 3) == 0 ? 3 : 0;
  if (size == 0) {
    deliver(signal, information, context);
    die_of(signal);
  }
  const int64_t ticks = read_clock(0);
  r[REG_RAX] = ticks & UINT32_MAX;
  r[REG_RDX] = ticks >> 32;
  if (size == 3) r[REG_RCX] = 0;
  r[REG_RIP] += size;
}

static void on_tick(int signal, siginfo_t *information, void *context) {
  (void)signal, (void)information, (void)context;
  static unsigned long seen, seconds;
  seconds = seen == exchanges ? seconds + 1 : 1;
  seen = exchanges;
  if (seconds < SPIN_SECONDS) return;
  const struct {
    uint32_t size, ticks;
    Call call;
  } frame = {sizeof frame, 0, {.number = CALL_SPINS}};
  KERNEL(SYS_write, CALLS_FD, &frame, sizeof frame);
  end_all();
}

/* A child that the machine has killed may hold the baton. */
static void on_child(int signal, siginfo_t *information, void *context) {
  (void)signal, (void)context;
  if (information->si_code == CLD_KILLED || information->si_code == CLD_DUMPED) end_all();
}

void watch_processor_time(void) {
  const struct itimerval every_second = {{1, 0}, {1, 0}};
  KERNEL(SYS_setitimer, ITIMER_PROF, &every_second);
}

static void handle(int signal, void (*handler)(int, siginfo_t *, void *)) {
  const struct sigaction action = {.sa_sigaction = handler, .sa_flags = SA_SIGINFO | SA_NODEFER | SA_NOCLDWAIT};
  if (sigaction(signal, &action, NULL) != 0) end_all();
}

#define LOAD(field, word) BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offsetof(struct seccomp_data, field) + 4 * (word))
#define RETURN(action) BPF_STMT(BPF_RET | BPF_K, action)
#define ALLOW(number) BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, number, 0, 1), RETURN(SECCOMP_RET_ALLOW)

/* Traps every system call, except those from the gate and those that only manage memory. */
static void trap_calls(void) {
  const uint64_t begin = (uint64_t)gate_begin, end = (uint64_t)gate_end;
  struct sock_filter rules[] = {
      LOAD(instruction_pointer, 1),
      BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, (uint32_t)(begin >> 32), 0, 4),
      LOAD(instruction_pointer, 0),
      BPF_JUMP(BPF_JMP | BPF_JGE | BPF_K, (uint32_t)begin, 0, 2),
      BPF_JUMP(BPF_JMP | BPF_JGE | BPF_K, (uint32_t)end, 1, 0),
      RETURN(SECCOMP_RET_ALLOW),
      LOAD(nr, 0),
      ALLOW(SYS_rt_sigreturn), ALLOW(SYS_mmap), ALLOW(SYS_munmap), ALLOW(SYS_mremap), ALLOW(SYS_mprotect),
      ALLOW(SYS_madvise), ALLOW(SYS_brk), ALLOW(SYS_set_robust_list),
      RETURN(SECCOMP_RET_TRAP),
  };
  const struct sock_fprog program = {sizeof rules / sizeof *rules, rules};
  if (KERNEL(SYS_prctl, PR_SET_SECCOMP, SECCOMP_MODE_FILTER, &program) != 0) end_all();
}

/* Linked with `-z initfirst`, so that an allocator's constructor sees the simulated machine too. */
__attribute__((constructor)) static void start(void) {
  KERNEL(SYS_alarm, 0);
  open_channel();
  handle(SIGSYS, on_call);
  handle(SIGPROF, on_tick);
  handle(SIGCHLD, on_child);
  const int faults[] = {SIGSEGV, SIGBUS, SIGILL, SIGFPE};
  for (size_t index = 0; index < sizeof faults / sizeof *faults; index++) handle(faults[index], on_fault);
  watch_processor_time();
  if (KERNEL(SYS_prctl, PR_SET_TSC, PR_TSC_SIGSEGV) != 0) end_all();
  trap_calls();
  begin_call(CALL_START, NULL);
  finish_call(NULL);
}
