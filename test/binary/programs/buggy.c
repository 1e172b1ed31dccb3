/*
 * A module whose bugs are chosen when it is compiled, so that a test knows which build has which.
 *
 *   BUG.OLD       fails the assertion "old", unless BUG.GUARD was called and the build is not REGRESSED
 *   BUG.NEW       fails the assertion "new" if the build is REGRESSED
 *   BUG.CHANGED   fails the assertion "new" if the build is REGRESSED, and otherwise "old"
 *   BUG.CHILD     makes every later child process fail the assertion "child"
 *   BUG.ABORT     ends the server without a message if the build is REGRESSED
 */
#include <pthread.h>
#include <unistd.h>

#ifndef REGRESSED
#define REGRESSED 0
#endif

typedef int (*Lookup)(const char *name, void *function);
typedef int (*Command)(void *context, void **words, int count);

static int (*reply_with_integer)(void *context, long long value);
static void (*fail)(const char *assertion, const char *file, int line);
static int is_guarded;

static int reply_unless(void *context, int fails, const char *assertion) {
  /* As in real builds, the line of an assertion moves. */
  if (fails) fail(assertion, "buggy.c", 10 + REGRESSED);
  return reply_with_integer(context, 1);
}

static int guard(void *context, void **words, int count) {
  (void)words, (void)count;
  is_guarded = !REGRESSED;
  return reply_with_integer(context, 1);
}

static int old_bug(void *context, void **words, int count) {
  (void)words, (void)count;
  return reply_unless(context, !is_guarded, "old");
}

static int new_bug(void *context, void **words, int count) {
  (void)words, (void)count;
  return reply_unless(context, REGRESSED, "new");
}

static int changed_bug(void *context, void **words, int count) {
  (void)words, (void)count;
  return reply_unless(context, 1, REGRESSED ? "new" : "old");
}

static int silent_bug(void *context, void **words, int count) {
  (void)words, (void)count;
  if (REGRESSED) _exit(134);
  return reply_with_integer(context, 1);
}

static void fail_in_child(void) { fail("child", "buggy.c", 20); }

static int child_bug(void *context, void **words, int count) {
  (void)words, (void)count;
  return reply_with_integer(context, pthread_atfork(0, 0, fail_in_child));
}

int RedisModule_OnLoad(void *context, void **words, int count) {
  (void)words, (void)count;
  const Lookup lookup = *(Lookup *)context;
  void (*describe)(void *, const char *, int, int) = 0;
  int (*create)(void *, const char *, Command, const char *, int, int, int) = 0;
  if (lookup("RedisModule_SetModuleAttribs", &describe) || lookup("RedisModule_CreateCommand", &create) ||
      lookup("RedisModule_ReplyWithLongLong", &reply_with_integer) || lookup("RedisModule__Assert", &fail))
    return 1;
  describe(context, "buggy", 1, 1);
  return create(context, "bug.guard", guard, "readonly", 0, 0, 0) ||
         create(context, "bug.old", old_bug, "readonly", 0, 0, 0) ||
         create(context, "bug.new", new_bug, "readonly", 0, 0, 0) ||
         create(context, "bug.changed", changed_bug, "readonly", 0, 0, 0) ||
         create(context, "bug.child", child_bug, "readonly", 0, 0, 0) ||
         create(context, "bug.abort", silent_bug, "readonly", 0, 0, 0);
}
