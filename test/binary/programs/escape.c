/* escape PORT PATH: tries to connect to 127.0.0.1:PORT and to create PATH, and prints what happened. */
#include <arpa/inet.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

int main(int count, char **words) {
  if (count != 3) return 2;
  const struct sockaddr_in place = {AF_INET, htons((uint16_t)atoi(words[1])), {htonl(INADDR_LOOPBACK)}, {0}};
  const int connection = socket(AF_INET, SOCK_STREAM, 0);
  const int is_connected = connection >= 0 && connect(connection, (const struct sockaddr *)&place, sizeof place) == 0;
  const int file = open(words[2], O_WRONLY | O_CREAT, 0600);
  printf("connected=%d created=%d\n", is_connected, file >= 0);
  if (connection >= 0) close(connection);
  if (file >= 0) close(file);
  return 0;
}
