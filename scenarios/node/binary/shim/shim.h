/*
 * The shim: a library that is preloaded into an unmodified server, and passes its system calls to the simulator.
 *
 * Invariant: one thread of the server and its children runs at a time. It runs until it makes a call, and the reply
 * names the thread that runs next. `wire.ts` has the other side of the formats below.
 */
#ifndef FAULTLINE_SHIM_H
#define FAULTLINE_SHIM_H

#include <signal.h>
#include <stddef.h>
#include <stdint.h>

#define EXPORTED __attribute__((visibility("default")))
#define PER_THREAD _Thread_local __attribute__((tls_model("initial-exec")))

enum {
  /* The pipes from and to the simulator. */
  REPLIES_FD = 3,
  CALLS_FD = 4,
  THREADS_MAX = 256,
  /* The most bytes that one read or write transfers. */
  TRANSFER_MAX = 256 * 1024,
  FRAME_MAX = 4 * TRANSFER_MAX,
  /* Calls on higher descriptors always wait for a reply. */
  PROMISED_FDS = 1024,
};

/* Calls that are not system calls. */
enum { CALL_START = 1000, CALL_POSITION, CALL_RESOLVE, CALL_LOAD, CALL_KILLED, CALL_SPINS };

/*
 * A call, followed by `size` bytes. A frame is its length, the processor time used in ticks, and calls. Only the last
 * waits; the server has been given `result` for each of the others.
 */
typedef struct {
  int32_t number, result;
  uint64_t size;
  int64_t arguments[6];
} Call;

enum { NO_CHILD, ALL_RUN, SOME_ENDED };

/*
 * Followed by a `Descriptor` for each of the lowest descriptors, by `output_size` bytes for the call, and by the unread
 * input of sockets, each as an `Input` and its bytes.
 */
typedef struct {
  uint32_t size;
  int32_t thread, pid, signal;
  double result, monotonic_micros, wall_micros;
  uint32_t output_size;
  uint16_t descriptor_count, children;
} Reply;

/* The flags of a descriptor. `PROMISE` in `wire.ts` explains them. */
enum {
  IS_OPEN = 1,
  IS_NONBLOCKING = 2,
  TAKES_WRITES = 4,
  IS_EPOLL = 8,
  IS_SOCKET = 16,
  IS_NEW = 32,
  IS_CONNECTED = 64,
  HAS_INPUT = 128,
};

typedef struct {
  uint8_t flags, error;
} Descriptor;

typedef struct {
  int32_t fd;
  uint32_t size, consumed, is_all;
} Input;

/* gate.c: the only instructions from which system calls reach the kernel. */
extern const char gate_begin[], gate_end[];
long gate(long number, long a, long b, long c, long d, long e, long f);
[[noreturn]] void gate_wake_and_exit(int *baton);
void gate_thread_entry(void);
#define KERNEL(...) KERNEL_(__VA_ARGS__, 0, 0, 0, 0, 0, 0, 0)
#define KERNEL_(number, a, b, c, d, e, f, ...) gate(number, (long)(a), (long)(b), (long)(c), (long)(d), (long)(e), (long)(f))

/* channel.c */
extern Reply *reply;
extern unsigned long exchanges;
void open_channel(void);
[[noreturn]] void end_all(void);
void append_call(int number, const long arguments[6]);
void begin_call(int number, const long arguments[6]);
void add_input(const void *bytes, size_t size);
void set_result(long result);
int may_go_on(void);
void count_call(void);
char *reply_output(void);
long finish_call(void *output);
long call_with_text(int number, const char *text, void *output);
[[noreturn]] void finish_last_call(int is_process);
void await_first_turn(int thread);
int64_t read_clock(int is_wall);

/* calls.c */
long simulate(long number, const long arguments[6]);
long post(long number, const long arguments[6], long result);

/* promised.c */
enum { UNANSWERED = INT32_MIN };
long answer_as_promised(long number, const long arguments[6]);

/* threads.c */
long start_thread(const long arguments[6], long return_address);
[[noreturn]] void exit_thread(void);
void enter_thread(int thread, int *cleared);

/* signals.c */
extern PER_THREAD int is_loading_module;
void watch_processor_time(void);
long set_handler(const long arguments[6]);
void deliver(int signal, siginfo_t *information, void *context);

/* position.c */
void find_position(void);
void report_position(void);

#endif
