/* Threads and child processes are real ones. Each waits for the baton before it runs any code of the server. */
#include <linux/futex.h>
#include <linux/sched.h>
#include <sys/prctl.h>
#include <sys/syscall.h>

#include "shim.h"

/* The word that `pthread_join` waits on. The shim clears it, because the kernel would do so at a random moment. */
static PER_THREAD int *cleared_at_exit;

void enter_thread(int thread, int *cleared) {
  cleared_at_exit = cleared;
  await_first_turn(thread);
}

/* Implements `clone`. The C library continues at `return_address` in both threads. */
long start_thread(const long arguments[6], long return_address) {
  const long flags = arguments[0];
  int32_t thread = 0;
  begin_call(SYS_clone, arguments);
  const long id = finish_call(&thread);
  if (id < 0) return id;
  long real;
  if (flags & CLONE_THREAD) {
    long *stack = (long *)arguments[1];
    *--stack = return_address;
    *--stack = flags & CLONE_CHILD_CLEARTID ? arguments[3] : 0;
    *--stack = thread;
    *--stack = (long)gate_thread_entry;
    real = KERNEL(SYS_clone, flags & ~(CLONE_CHILD_CLEARTID | CLONE_PARENT_SETTID), stack, 0, 0, arguments[4]);
    if (flags & CLONE_PARENT_SETTID) *(int *)arguments[2] = (int)id;
  } else {
    real = KERNEL(SYS_clone, SIGCHLD);
  }
  /* The machine's limits must not become a part of the run. */
  if (real < 0) end_all();
  if (real > 0) return id;
  KERNEL(SYS_prctl, PR_SET_PDEATHSIG, SIGKILL);
  watch_processor_time();
  if (flags & CLONE_CHILD_SETTID) *(int *)arguments[3] = (int)id;
  await_first_turn(thread);
  return 0;
}

[[noreturn]] void exit_thread(void) {
  if (cleared_at_exit != NULL) {
    *cleared_at_exit = 0;
    simulate(SYS_futex, (const long[6]){(long)cleared_at_exit, FUTEX_WAKE, 1});
  }
  begin_call(SYS_exit, NULL);
  finish_last_call(0);
}
