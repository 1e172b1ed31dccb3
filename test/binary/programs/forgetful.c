/* A module with a planted bug. NOTE.SET key value is a write command without documentation, and is not replicated. */
typedef int (*Lookup)(const char *name, void *function);
typedef int (*Command)(void *context, void **words, int count);

static void *(*call)(void *context, const char *name, const char *format, ...);
static int (*reply_with)(void *context, void *reply);
static void (*free_reply)(void *reply);
static int (*wrong_arity)(void *context);

static int set_note(void *context, void **words, int count) {
  if (count != 3) return wrong_arity(context);
  void *reply = call(context, "SET", "ss", words[1], words[2]);
  reply_with(context, reply);
  free_reply(reply);
  return 0;
}

int RedisModule_OnLoad(void *context, void **words, int count) {
  (void)words, (void)count;
  const Lookup lookup = *(Lookup *)context;
  void (*describe)(void *, const char *, int, int) = 0;
  int (*create)(void *, const char *, Command, const char *, int, int, int) = 0;
  if (lookup("RedisModule_SetModuleAttribs", &describe) || lookup("RedisModule_CreateCommand", &create) ||
      lookup("RedisModule_Call", &call) || lookup("RedisModule_ReplyWithCallReply", &reply_with) ||
      lookup("RedisModule_FreeCallReply", &free_reply) || lookup("RedisModule_WrongArity", &wrong_arity))
    return 1;
  describe(context, "notes", 1, 1);
  return create(context, "note.set", set_note, "write deny-oom", 1, 1, 1);
}
