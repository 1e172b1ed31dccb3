/* Exchanges frames with the simulator, and passes the baton: the permission that lets exactly one thread run. */
#include <errno.h>
#include <linux/futex.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/syscall.h>

#include "shim.h"

/* Reading the clock takes a tick, since a loop that waits for it must end. `wire.ts` has the same numbers. */
enum { TICK_NANOS = 250, CALL_TICKS = 4 };
/* The limit of consecutive calls without a reply, so that a loop of such calls lets simulated time advance. */
enum { UNSENT_CALLS_MAX = 128 };

/* Memory shared with child processes, so that the reader of a reply can pass it to the thread that it names. */
static struct {
  int batons[THREADS_MAX];
  union {
    Reply header;
    char bytes[FRAME_MAX];
  } received;
} *shared;

static struct {
  uint32_t size, ticks;
  char calls[FRAME_MAX];
} sent;

static size_t sent_size, call_at, unsent_calls;
static PER_THREAD int self;
Reply *reply;
unsigned long exchanges;

[[noreturn]] void end_all(void) {
  for (;;) KERNEL(SYS_kill, 0, SIGKILL);
}

void open_channel(void) {
  shared = mmap(NULL, sizeof *shared, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
  if (shared == MAP_FAILED) end_all();
  reply = &shared->received.header;
}

static void append(const void *bytes, size_t size) {
  if (size > sizeof sent.calls - sent_size) end_all();
  memcpy(sent.calls + sent_size, bytes, size);
  sent_size += size;
}

void add_input(const void *bytes, size_t size) {
  append(bytes, size);
  const uint64_t total = sent_size - call_at - sizeof(Call);
  memcpy(sent.calls + call_at + offsetof(Call, size), &total, sizeof total);
}

void set_result(long result) {
  const int32_t given = (int32_t)result;
  memcpy(sent.calls + call_at + offsetof(Call, result), &given, sizeof given);
}

/* Returns whether one more call may be answered without the simulator. */
int may_go_on(void) { return unsent_calls < UNSENT_CALLS_MAX && sent_size <= TRANSFER_MAX; }

/* Counts a call that was answered without the simulator. */
void count_call(void) {
  unsent_calls++;
  sent.ticks += CALL_TICKS;
}

char *reply_output(void) { return (char *)(reply + 1) + reply->descriptor_count * sizeof(Descriptor); }

void append_call(int number, const long arguments[6]) {
  Call call = {.number = number};
  if (arguments != NULL) memcpy(call.arguments, arguments, sizeof call.arguments);
  call_at = sent_size;
  append(&call, sizeof call);
}

void begin_call(int number, const long arguments[6]) {
  report_position();
  append_call(number, arguments);
}

/* Moves at least one byte. The end of a pipe means that the simulator has killed the server, or is gone. */
static size_t transfer(long number, int fd, const char *bytes, size_t size) {
  long count;
  do count = KERNEL(number, fd, bytes, size);
  while (count == -EINTR);
  if (count <= 0) end_all();
  return (size_t)count;
}

static void exchange(void) {
  sent.size = (uint32_t)(offsetof(__typeof__(sent), calls) + sent_size);
  for (size_t at = 0; at < sent.size;) at += transfer(SYS_write, CALLS_FD, (const char *)&sent + at, sent.size - at);
  sent_size = unsent_calls = 0;
  sent.ticks = 0;
  exchanges++;
  for (size_t at = 0; at < sizeof(Reply) || at < reply->size;)
    at += transfer(SYS_read, REPLIES_FD, shared->received.bytes + at, FRAME_MAX - at);
}

static void pass_baton(void) {
  int *baton = &shared->batons[reply->thread];
  __atomic_store_n(baton, 1, __ATOMIC_RELEASE);
  KERNEL(SYS_futex, baton, FUTEX_WAKE, 1);
}

static void await_baton(void) {
  int *baton = &shared->batons[self];
  while (!__atomic_exchange_n(baton, 0, __ATOMIC_ACQUIRE)) KERNEL(SYS_futex, baton, FUTEX_WAIT, 0);
}

void await_first_turn(int thread) {
  self = thread;
  await_baton();
  if (reply->signal != 0) deliver(reply->signal, NULL, NULL);
}

long finish_call(void *output) {
  exchange();
  if (reply->thread != self) {
    pass_baton();
    await_baton();
  }
  const long result = (long)reply->result;
  if (output != NULL) memcpy(output, reply_output(), reply->output_size);
  if (reply->signal != 0) deliver(reply->signal, NULL, NULL);
  return result;
}

long call_with_text(int number, const char *text, void *output) {
  begin_call(number, NULL);
  add_input(text, strnlen(text, TRANSFER_MAX));
  return finish_call(output);
}

[[noreturn]] void finish_last_call(int is_process) {
  exchange();
  if (!is_process) gate_wake_and_exit(&shared->batons[reply->thread]);
  pass_baton();
  for (;;) KERNEL(SYS_exit_group, 0);
}

int64_t read_clock(int is_wall) {
  const double micros = is_wall ? reply->wall_micros : reply->monotonic_micros;
  return (int64_t)micros * 1000 + (int64_t)++sent.ticks * TICK_NANOS;
}
