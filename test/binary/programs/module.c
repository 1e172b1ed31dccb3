/* A module with one command, ANSWER, which replies 42. It finds the API by name, so it needs no header. */
typedef int (*Lookup)(const char *name, void *function);
typedef int (*Command)(void *context, void **words, int count);

static int (*reply_with_integer)(void *context, long long value);

static int answer(void *context, void **words, int count) {
  (void)words, (void)count;
  return reply_with_integer(context, 42);
}

int RedisModule_OnLoad(void *context, void **words, int count) {
  (void)words, (void)count;
  const Lookup lookup = *(Lookup *)context;
  void (*describe)(void *, const char *, int, int) = 0;
  int (*create)(void *, const char *, Command, const char *, int, int, int) = 0;
  if (lookup("RedisModule_SetModuleAttribs", &describe) || lookup("RedisModule_CreateCommand", &create) ||
      lookup("RedisModule_ReplyWithLongLong", &reply_with_integer))
    return 1;
  describe(context, "answer", 1, 1);
  return create(context, "answer", answer, "readonly", 0, 0, 0);
}
