/* Copies the arguments of a system call to the simulator, and its output back. What a call does is decided there. */
#include <errno.h>
#include <linux/futex.h>
#include <poll.h>
#include <string.h>
#include <sys/epoll.h>
#include <sys/resource.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <sys/uio.h>
#include <time.h>

#include "shim.h"

/*
 * A letter for each argument. `.`: a number. `s`: a string. `i`: input, whose size is the next argument. `v`: the same
 * for a vector. `t`: a time. `e`: an epoll event. `p`: a poll set. `o`: output. `l`: gets the size of the output.
 * Calls without a row have only numbers.
 */
static const char *const SHAPES[] = {
    [SYS_read] = ".o",           [SYS_pread64] = ".o",        [SYS_recvfrom] = ".o",
    [SYS_write] = ".i",          [SYS_sendto] = ".i",         [SYS_writev] = ".v",
    [SYS_open] = "s",            [SYS_openat] = ".s",         [SYS_getdents64] = ".o",
    [SYS_stat] = "so",           [SYS_lstat] = "so",          [SYS_fstat] = ".o",
    [SYS_newfstatat] = ".so",    [SYS_access] = "s",          [SYS_truncate] = "s",
    [SYS_rename] = "ss",         [SYS_unlink] = "s",          [SYS_mkdir] = "s",
    [SYS_rmdir] = "s",           [SYS_chdir] = "s",           [SYS_getcwd] = "o",
    [SYS_pipe] = "o",            [SYS_pipe2] = "o",           [SYS_bind] = ".i",
    [SYS_connect] = ".i",        [SYS_accept] = ".ol",        [SYS_accept4] = ".ol",
    [SYS_getsockname] = ".ol",   [SYS_getpeername] = ".ol",   [SYS_setsockopt] = "...i",
    [SYS_getsockopt] = "...ol",  [SYS_epoll_ctl] = "...e",    [SYS_epoll_wait] = ".o",
    [SYS_epoll_pwait] = ".o",    [SYS_poll] = "p",            [SYS_nanosleep] = "t",
    [SYS_clock_nanosleep] = "..t", [SYS_wait4] = ".o",        [SYS_getrandom] = "o",
    [SYS_uname] = "o",           [SYS_prlimit64] = "...o",    [SYS_sysinfo] = "o",
    [SYS_sched_getaffinity] = "..o",
};

static size_t at_most(size_t size, size_t limit) { return size < limit ? size : limit; }

static void add_vector(const struct iovec *parts, long count) {
  size_t room = TRANSFER_MAX;
  for (long index = 0; index < count; index++) {
    const size_t size = at_most(parts[index].iov_len, room);
    if (size > 0) add_input(parts[index].iov_base, size);
    room -= size;
  }
}

static const char *shape_of(long number) {
  return number >= 0 && (size_t)number < sizeof SHAPES / sizeof *SHAPES && SHAPES[number] != NULL ? SHAPES[number] : "";
}

/* Where the output of a call goes. */
typedef struct {
  void *bytes;
  socklen_t *size;
} Output;

static Output add_call(long number, const long arguments[6], const char *shape) {
  Output output = {NULL, NULL};
  begin_call((int)number, arguments);
  for (int index = 0; shape[index] != '\0'; index++) {
    void *pointer = (void *)arguments[index];
    const size_t next = (size_t)arguments[index + 1];
    if (pointer == NULL) continue;
    switch (shape[index]) {
    case 's': add_input(pointer, strnlen(pointer, TRANSFER_MAX) + 1); break;
    case 'i': add_input(pointer, at_most(next, TRANSFER_MAX)); break;
    case 'v': add_vector(pointer, (int)next); break;
    case 't': add_input(pointer, sizeof(struct timespec)); break;
    case 'e': add_input(pointer, sizeof(struct epoll_event)); break;
    case 'p': add_input(output.bytes = pointer, at_most(next * sizeof(struct pollfd), TRANSFER_MAX)); break;
    case 'o': output.bytes = pointer; break;
    case 'l': output.size = pointer; break;
    default: break;
    }
  }
  return output;
}

/* Queues the call for the next frame, and returns `result` without waiting for the simulator. */
long post(long number, const long arguments[6], long result) {
  add_call(number, arguments, shape_of(number));
  set_result(result);
  return result;
}

static long forward(long number, const long arguments[6], const char *shape) {
  const Output output = add_call(number, arguments, shape);
  if (output.size == NULL) return finish_call(output.bytes);
  struct sockaddr_storage whole = {0};
  const long result = finish_call(&whole);
  if (result < 0 || output.bytes == NULL) return result;
  memcpy(output.bytes, &whole, at_most(reply->output_size, *output.size));
  *output.size = reply->output_size;
  return result;
}

/* No other thread runs, so the value cannot change between the comparison and the wait. */
static long futex(const long arguments[6]) {
  const long operation = arguments[1] & FUTEX_CMD_MASK;
  if (operation != FUTEX_WAIT && operation != FUTEX_WAIT_BITSET) return forward(SYS_futex, arguments, "");
  return *(const int *)arguments[0] == (int)arguments[2] ? forward(SYS_futex, arguments, "...t") : -EAGAIN;
}

long simulate(long number, const long arguments[6]) {
  const long promised = answer_as_promised(number, arguments);
  if (promised != UNANSWERED) return promised;
  switch (number) {
  case SYS_getrusage:
    if (arguments[1] != 0) memset((void *)arguments[1], 0, sizeof(struct rusage));
    return 0;
  case SYS_getpid: return reply->pid;
  case SYS_futex: return futex(arguments);
  case SYS_rt_sigaction: return set_handler(arguments);
  /* Simulated signals arrive only in calls, and the shim's own must never be blocked. */
  case SYS_rt_sigprocmask:
    if (arguments[2] != 0) memset((void *)arguments[2], 0, (size_t)arguments[3]);
    return 0;
  case SYS_exit: exit_thread();
  case SYS_exit_group: begin_call(SYS_exit_group, arguments); finish_last_call(1);
  default: break;
  }
  return forward(number, arguments, shape_of(number));
}
