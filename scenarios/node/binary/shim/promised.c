/*
 * Answers the calls whose result follows from the last reply, since a round trip costs more than most of the server's
 * work. A call that has an effect is posted: it travels with the next frame, and the simulator verifies its result.
 *
 * Invariant: the simulation is paused while the server runs, so only the calls below can outdate a promise.
 */
#include <errno.h>
#include <fcntl.h>
#include <linux/futex.h>
#include <netinet/in.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <sys/uio.h>
#include <sys/wait.h>

#include "shim.h"

/* A socket may take only a part of a longer write. `socket.ts` has the same number. */
enum { WHOLE_WRITE_MAX = 4096 };

static struct sockaddr_in own_names[PROMISED_FDS];

/* Returns the known state of a file descriptor. No flag is set if nothing is known. */
static Descriptor *descriptor(long number) {
  static Descriptor unknown;
  const int fd = (int)number;
  unknown = (Descriptor){0};
  return fd >= 0 && fd < reply->descriptor_count ? (Descriptor *)(reply + 1) + fd : &unknown;
}

static int has(const Descriptor *file, int flags) { return (file->flags & flags) == flags; }

static long write_to(const Descriptor *file, long number, const long arguments[6]) {
  size_t size = (size_t)arguments[2];
  if (arguments[1] == 0 || !has(file, TAKES_WRITES)) return UNANSWERED;
  if (number == SYS_writev) {
    size = 0;
    for (int index = 0; index < (int)arguments[2] && size <= TRANSFER_MAX; index++)
      size += ((const struct iovec *)arguments[1])[index].iov_len;
  }
  return size > (has(file, IS_SOCKET) ? WHOLE_WRITE_MAX : TRANSFER_MAX) ? UNANSWERED : post(number, arguments, (long)size);
}

/* Reads from the input that came with the reply. */
static long read_from(Descriptor *file, const long arguments[6]) {
  const size_t size = (size_t)arguments[2];
  if (!has(file, IS_SOCKET) || has(file, IS_NEW) || size == 0) return UNANSWERED;
  Input input;
  for (char *at = reply_output() + reply->output_size; at < (char *)reply + reply->size; at += sizeof input + input.size) {
    memcpy(&input, at, sizeof input);
    if (input.fd != (int)arguments[0] || input.consumed == input.size || !has(file, HAS_INPUT)) continue;
    const uint32_t count = size < input.size - input.consumed ? (uint32_t)size : input.size - input.consumed;
    memcpy((void *)arguments[1], at + sizeof input + input.consumed, count);
    input.consumed += count;
    memcpy(at, &input, sizeof input);
    if (input.consumed == input.size && input.is_all) file->flags &= ~HAS_INPUT;
    return post(SYS_read, (const long[6]){input.fd, 0, count}, count);
  }
  return has(file, IS_CONNECTED | IS_NONBLOCKING) && !has(file, HAS_INPUT) ? -EAGAIN : UNANSWERED;
}

static long control(Descriptor *file, const long arguments[6]) {
  const int command = (int)arguments[1];
  if (!has(file, IS_OPEN)) return UNANSWERED;
  if (command == F_GETFL) return O_RDWR | (has(file, IS_NONBLOCKING) ? O_NONBLOCK : 0);
  if (command != F_SETFL) return 0;
  file->flags = arguments[2] & O_NONBLOCK ? file->flags | IS_NONBLOCKING : file->flags & ~IS_NONBLOCKING;
  return post(SYS_fcntl, arguments, 0);
}

static long open_socket(const long arguments[6]) {
  const int type = (int)arguments[1];
  if ((int)arguments[0] != AF_INET || (type & ~(SOCK_NONBLOCK | SOCK_CLOEXEC)) != SOCK_STREAM) return UNANSWERED;
  for (int fd = 0; fd < reply->descriptor_count; fd++) {
    if (has(descriptor(fd), IS_OPEN)) continue;
    *descriptor(fd) = (Descriptor){.flags = IS_OPEN | IS_SOCKET | IS_NEW | (type & SOCK_NONBLOCK ? IS_NONBLOCKING : 0)};
    return post(SYS_socket, arguments, fd);
  }
  return UNANSWERED;
}

static long take_error(Descriptor *file, const long arguments[6]) {
  socklen_t *size = (socklen_t *)arguments[4];
  const int error = file->error;
  if (!has(file, IS_SOCKET) || (int)arguments[1] != SOL_SOCKET || (int)arguments[2] != SO_ERROR) return UNANSWERED;
  if (arguments[3] == 0 || size == NULL || *size != sizeof error) return UNANSWERED;
  memcpy((void *)arguments[3], &error, sizeof error);
  file->error = 0;
  return error == 0 ? 0 : post(SYS_getsockopt, arguments, 0);
}

/* The name of a connected socket does not change, so the simulator is asked once. */
static long own_name(const Descriptor *file, const long arguments[6]) {
  const socklen_t *size = (const socklen_t *)arguments[2];
  if (!has(file, IS_CONNECTED) || arguments[1] == 0 || size == NULL || *size < sizeof *own_names) return UNANSWERED;
  struct sockaddr_in *name = &own_names[(int)arguments[0]];
  if (name->sin_family == 0) {
    begin_call(SYS_getsockname, arguments);
    finish_call(name);
  }
  memcpy((void *)arguments[1], name, sizeof *name);
  *(socklen_t *)arguments[2] = sizeof *name;
  return 0;
}

/*
 * Fails reads of /proc without asking the simulator, since a server looks for its memory usage there at each tick.
 * Its log file may be in /proc too, but is opened for writing.
 */
static long open_path(const char *path, long flags) {
  return path != NULL && (flags & O_ACCMODE) == O_RDONLY && strncmp(path, "/proc/", 6) == 0 ? -ENOENT : UNANSWERED;
}

static long answer(long number, const long arguments[6]) {
  Descriptor *file = descriptor(arguments[0]);
  switch (number) {
  case SYS_write:
  case SYS_writev:
  case SYS_sendto: return write_to(file, number, arguments);
  case SYS_read:
  case SYS_recvfrom: return read_from(file, arguments);
  case SYS_fcntl: return control(file, arguments);
  case SYS_socket: return open_socket(arguments);
  case SYS_getsockopt: return take_error(file, arguments);
  case SYS_getsockname: return own_name(file, arguments);
  case SYS_open: return open_path((const char *)arguments[0], arguments[1]);
  case SYS_openat: return open_path((const char *)arguments[1], arguments[2]);
  case SYS_setsockopt: return has(file, IS_SOCKET) ? post(number, arguments, 0) : UNANSWERED;
  case SYS_accept:
  case SYS_accept4: return has(file, IS_SOCKET) && !has(file, HAS_INPUT) ? -EAGAIN : UNANSWERED;
  case SYS_epoll_ctl:
    return has(file, IS_EPOLL) && has(descriptor(arguments[2]), IS_OPEN) ? post(number, arguments, 0) : UNANSWERED;
  case SYS_connect:
    if (!has(file, IS_NEW | IS_NONBLOCKING)) return UNANSWERED;
    file->flags &= ~IS_NEW;
    return post(number, arguments, -EINPROGRESS);
  case SYS_close:
    if (!has(file, IS_OPEN)) return UNANSWERED;
    *file = (Descriptor){0};
    return post(number, arguments, 0);
  case SYS_futex: return (arguments[1] & FUTEX_CMD_MASK) == FUTEX_WAKE ? post(number, arguments, 0) : UNANSWERED;
  case SYS_wait4:
    if (reply->children == NO_CHILD) return -ECHILD;
    return reply->children == ALL_RUN && (int)arguments[0] == -1 && arguments[2] & WNOHANG ? 0 : UNANSWERED;
  default: return UNANSWERED;
  }
}

long answer_as_promised(long number, const long arguments[6]) {
  const int fd = (int)arguments[0];
  if (number == SYS_close && fd >= 0 && fd < PROMISED_FDS) own_names[fd].sin_family = 0;
  if (!may_go_on()) return UNANSWERED;
  const long result = answer(number, arguments);
  if (result != UNANSWERED) count_call();
  return result;
}
