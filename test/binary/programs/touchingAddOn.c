/* A Node.js add-on that changes a real file, for the tests of `simulate`. Each function and constructor that gets a path
   creates that file. It offers them in the ways that Node-API has, most of which are read-only. */
#include <stdio.h>
#include <string.h>

/* These are the declarations of Node-API that it needs, since its headers may not be installed. */
typedef void *handle;
typedef handle (*function)(handle env, handle call);
typedef struct {
  const char *text;
  handle name;
  function method, getter, setter;
  handle value;
  int attributes;
  void *data;
} property;
enum { WRITABLE = 7, STATIC = 1024 };
int napi_get_cb_info(handle, handle, size_t *, handle *, handle *, void **);
int napi_get_value_string_utf8(handle, handle, char *, size_t, size_t *);
int napi_define_class(handle, const char *, size_t, function, void *, size_t, const property *, handle *);
int napi_define_properties(handle, handle, size_t, const property *);
int napi_create_function(handle, const char *, size_t, function, void *, handle *);
int napi_create_object(handle, handle *);
int napi_new_instance(handle, handle, size_t, const handle *, handle *);
int napi_call_function(handle, handle, handle, size_t, const handle *, handle *);
int napi_create_promise(handle, handle *, handle *);
int napi_resolve_deferred(handle, handle, handle);

static handle touch(handle env, handle call) {
  size_t count = 1;
  handle path, self;
  char text[4096];
  napi_get_cb_info(env, call, &count, &path, &self, NULL);
  FILE *file = napi_get_value_string_utf8(env, path, text, sizeof text, NULL) == 0 ? fopen(text, "w") : NULL;
  if (file != NULL) fclose(file);
  return self;
}

static handle define(handle env, const char *name) {
  const property members[] = {{.text = "touch", .method = touch},
                              {.text = "writable", .method = touch, .attributes = WRITABLE},
                              {.text = "touchAll", .method = touch, .attributes = STATIC}};
  handle class;
  napi_define_class(env, name, strlen(name), touch, NULL, 3, members, &class);
  return class;
}

/* Returns an instance of a class that is not exported. */
static handle create(handle env, handle call) {
  handle instance;
  (void)call;
  napi_new_instance(env, define(env, "Hidden"), 0, NULL, &instance);
  return instance;
}

static handle promise(handle env, handle call) {
  handle deferred, result;
  napi_create_promise(env, &deferred, &result);
  napi_resolve_deferred(env, deferred, create(env, call));
  return result;
}

static handle callBack(handle env, handle call) {
  size_t count = 1;
  handle callback, result, instance = create(env, call);
  napi_get_cb_info(env, call, &count, &callback, NULL, NULL);
  napi_call_function(env, callback, callback, 1, &instance, &result);
  return NULL;
}

static handle closure(handle env, handle call) {
  handle result;
  (void)call;
  napi_create_function(env, "touch", 5, touch, NULL, &result);
  return result;
}

handle napi_register_module_v1(handle env, handle exports) {
  handle nested, shared = closure(env, NULL);
  napi_create_object(env, &nested);
  const property members[] = {{.text = "fixed", .method = touch},
                              {.text = "touch", .value = shared, .attributes = WRITABLE},
                              {.text = "alias", .value = shared, .attributes = WRITABLE},
                              {.text = "nested", .value = nested},
                              {.text = "Store", .value = define(env, "Store")},
                              {.text = "create", .method = create},
                              {.text = "promise", .method = promise},
                              {.text = "callBack", .method = callBack},
                              {.text = "closure", .method = closure}};
  napi_define_properties(env, nested, 1, members);
  napi_define_properties(env, exports, sizeof members / sizeof *members, members);
  return exports;
}
