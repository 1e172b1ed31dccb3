/* A Node.js add-on, for the tests of `simulate`. `work(callback)` sleeps on the thread pool, and then calls
   back. Every other job takes 30 ms, and the next one none. Without a callback, its job never starts. */
#include <stdlib.h>
#include <unistd.h>

/* These are the declarations of Node-API that it needs, since its headers may not be installed. */
typedef void *handle;
typedef handle (*function)(handle env, handle call);
int napi_create_function(handle, const char *, size_t, function, void *, handle *);
int napi_get_cb_info(handle, handle, size_t *, handle *, handle *, void **);
int napi_create_reference(handle, handle, unsigned, handle *);
int napi_get_reference_value(handle, handle, handle *);
int napi_call_function(handle, handle, handle, size_t, const handle *, handle *);
int napi_create_string_utf8(handle, const char *, size_t, handle *);
int napi_create_async_work(handle, handle, handle, void (*)(handle, void *), void (*)(handle, int, void *), void *,
                           handle *);
int napi_queue_async_work(handle, handle);

static void execute(handle env, void *reference) {
  (void)env, (void)reference;
  static int count;
  if (__atomic_fetch_add(&count, 1, __ATOMIC_SEQ_CST) % 2 == 0) usleep(30000);
}

static void complete(handle env, int status, void *reference) {
  handle callback, result;
  (void)status;
  napi_get_reference_value(env, reference, &callback);
  napi_call_function(env, callback, callback, 0, NULL, &result);
}

static handle work(handle env, handle call) {
  size_t count = 1;
  handle callback, reference, name, job;
  napi_get_cb_info(env, call, &count, &callback, NULL, NULL);
  napi_create_reference(env, callback, 1, &reference);
  napi_create_string_utf8(env, "addOn:work", 10, &name);
  napi_create_async_work(env, NULL, name, execute, complete, reference, &job);
  if (count > 0) napi_queue_async_work(env, job);
  return NULL;
}

handle napi_register_module_v1(handle env, handle exports) {
  napi_create_function(env, "work", 4, work, NULL, &exports);
  return exports;
}
