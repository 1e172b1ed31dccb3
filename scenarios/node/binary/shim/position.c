/*
 * Reads the server's replication ID and offset from its memory, since asking with INFO would change the run. The four
 * fields have been adjacent since Redis 4.0, and are found by their form. The self-test compares them with INFO.
 */
#include <dlfcn.h>
#include <elf.h>
#include <string.h>

#include "shim.h"

enum { ID_LENGTH = 40, IDS_SIZE = 2 * (ID_LENGTH + 1) };

typedef struct {
  int64_t offset, former_end;
  char ids[IDS_SIZE];
} Position;

static const char *server, *ids;
static size_t server_size;
static Position last;

void find_position(void) {
  Dl_info library;
  const Elf64_Sym *symbol = NULL;
  server = dlsym(RTLD_DEFAULT, "server");
  if (server != NULL && dladdr1(server, &library, (void **)&symbol, RTLD_DL_SYMENT) != 0 && symbol != NULL)
    server_size = symbol->st_size;
}

/* At the start, the ID is followed by a former ID of zeros. */
static const char *search(void) {
  static const char NO_FORMER_ID[] = "\0000000000000000000000000000000000000000000";
  const char *found = memmem(server, server_size, NO_FORMER_ID, sizeof NO_FORMER_ID);
  return found == NULL || found - server < ID_LENGTH ? NULL : found - ID_LENGTH;
}

/* Adds the replication position to the frame if it has changed since the last report. */
void report_position(void) {
  if (ids == NULL && server_size > 0) ids = search();
  if (ids == NULL) return;
  const int64_t *numbers = (const int64_t *)(((uintptr_t)ids + IDS_SIZE + 7) & ~(uintptr_t)7);
  const int has_new_id = memcmp(ids, last.ids, IDS_SIZE) != 0;
  if (numbers[0] == last.offset && numbers[1] == last.former_end && !has_new_id) return;
  last.offset = numbers[0];
  last.former_end = numbers[1];
  append_call(CALL_POSITION, (const long[6]){last.offset, last.former_end});
  if (!has_new_id) return;
  memcpy(last.ids, ids, IDS_SIZE);
  add_input(ids, ID_LENGTH);
}
