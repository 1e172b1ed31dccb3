/* The functions of the C library that make no system call, or that are too frequent to be trapped. */
#include <arpa/inet.h>
#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <netdb.h>
#include <pthread.h>
#include <stdlib.h>
#include <string.h>
#include <sys/epoll.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

#include "shim.h"

enum { NANOS_PER_SECOND = 1000000000 };

static long with_errno(long result) {
  if (result >= 0) return result;
  errno = (int)-result;
  return -1;
}

#define SIMULATED(number, ...) with_errno(simulate(number, (const long[6]){__VA_ARGS__}))

EXPORTED ssize_t read(int fd, void *bytes, size_t size) { return SIMULATED(SYS_read, fd, (long)bytes, (long)size); }

EXPORTED ssize_t write(int fd, const void *bytes, size_t size) {
  return SIMULATED(SYS_write, fd, (long)bytes, (long)size);
}

EXPORTED int epoll_wait(int fd, struct epoll_event *events, int room, int timeout) {
  return (int)SIMULATED(SYS_epoll_wait, fd, (long)events, room, timeout);
}

/* Files have no modes here. The names in C differ, since the header declares a third parameter. */
EXPORTED int open_file(const char *path, int flags) __asm__("open");
EXPORTED int open_large_file(const char *path, int flags) __asm__("open64");

int open_file(const char *path, int flags) { return (int)SIMULATED(SYS_open, (long)path, flags); }
int open_large_file(const char *path, int flags) { return (int)SIMULATED(SYS_open, (long)path, flags); }

EXPORTED int epoll_ctl(int fd, int operation, int watched, struct epoll_event *event) {
  return (int)SIMULATED(SYS_epoll_ctl, fd, operation, watched, (long)event);
}

EXPORTED ssize_t recv(int fd, void *bytes, size_t size, int flags) {
  return SIMULATED(SYS_recvfrom, fd, (long)bytes, (long)size, flags);
}

EXPORTED ssize_t send(int fd, const void *bytes, size_t size, int flags) {
  return SIMULATED(SYS_sendto, fd, (long)bytes, (long)size, flags);
}

EXPORTED pid_t waitpid(pid_t pid, int *status, int options) {
  return (pid_t)SIMULATED(SYS_wait4, pid, (long)status, options);
}

EXPORTED int clock_gettime(clockid_t clock, struct timespec *time) {
  const int64_t nanos = read_clock(clock == CLOCK_REALTIME || clock == CLOCK_REALTIME_COARSE);
  *time = (struct timespec){nanos / NANOS_PER_SECOND, nanos % NANOS_PER_SECOND};
  return 0;
}

/* Under another name in C, since the type of its second parameter depends on the version of glibc. */
EXPORTED int time_of_day(struct timeval *time) __asm__("gettimeofday");

int time_of_day(struct timeval *time) {
  const int64_t nanos = read_clock(1);
  *time = (struct timeval){nanos / NANOS_PER_SECOND, nanos % NANOS_PER_SECOND / 1000};
  return 0;
}

EXPORTED time_t time(time_t *result) {
  const time_t seconds = read_clock(1) / NANOS_PER_SECOND;
  if (result != NULL) *result = seconds;
  return seconds;
}

EXPORTED clock_t clock(void) { return read_clock(0) / 1000; }

EXPORTED int sched_getcpu(void) { return 0; }

/* The C library would take the name from the real clock. */
EXPORTED int mkostemp64(char *path, int flags) {
  const size_t length = strlen(path);
  if (length < 6) return (int)with_errno(-EINVAL);
  memset(path + length - 6, '0', 6);
  return (int)SIMULATED(SYS_open, (long)path, flags | O_RDWR | O_CREAT | O_TRUNC);
}

EXPORTED int mkostemp(char *path, int flags) { return mkostemp64(path, flags); }
EXPORTED int mkstemp64(char *path) { return mkostemp64(path, 0); }
EXPORTED int mkstemp(char *path) { return mkostemp64(path, 0); }

/* Does nothing. A crashing server cancels its threads to stop them, but here only one thread runs anyway. */
EXPORTED int pthread_cancel(pthread_t thread) {
  (void)thread;
  return ESRCH;
}

EXPORTED int getaddrinfo(const char *name, const char *service, const struct addrinfo *hints, struct addrinfo **result) {
  const struct addrinfo wanted = hints == NULL ? (struct addrinfo){0} : *hints;
  struct in_addr address = {htonl(wanted.ai_flags & AI_PASSIVE ? INADDR_ANY : INADDR_LOOPBACK)};
  if (wanted.ai_family == AF_INET6) {
    errno = EAFNOSUPPORT;
    return EAI_FAMILY;
  }
  if (name != NULL && inet_pton(AF_INET, name, &address) != 1)
    if (wanted.ai_flags & AI_NUMERICHOST || call_with_text(CALL_RESOLVE, name, &address) != 0) return EAI_NONAME;
  struct {
    struct addrinfo entry;
    struct sockaddr_in place;
  } *found = calloc(1, sizeof *found);
  if (found == NULL) return EAI_MEMORY;
  const uint16_t port = service == NULL ? 0 : (uint16_t)strtol(service, NULL, 10);
  found->place = (struct sockaddr_in){.sin_family = AF_INET, .sin_port = htons(port), .sin_addr = address};
  found->entry = (struct addrinfo){
      .ai_family = AF_INET,
      .ai_socktype = SOCK_STREAM,
      .ai_addrlen = sizeof found->place,
      .ai_addr = (struct sockaddr *)&found->place,
  };
  *result = (struct addrinfo *)found;
  return 0;
}

EXPORTED void freeaddrinfo(struct addrinfo *entry) { free(entry); }

/* Only a module that the simulator permits is read from the real disk. With RTLD_DEEPBIND it would get real clocks. */
EXPORTED void *dlopen(const char *path, int flags) {
  void *(*real)(const char *, int) = NULL;
  *(void **)&real = dlsym(RTLD_NEXT, "dlopen");
  if (real == NULL) return NULL;
  is_loading_module = path != NULL && call_with_text(CALL_LOAD, path, NULL) == 0;
  void *handle = real(path, flags & ~RTLD_DEEPBIND);
  is_loading_module = 0;
  return handle;
}

/* Redis and Valkey call this first in `main`. The dynamic linker cannot be asked as early as the shim starts. */
EXPORTED void tzset(void) {
  void (*real)(void) = NULL;
  *(void **)&real = dlsym(RTLD_NEXT, "tzset");
  if (real != NULL) real();
  find_position();
}
