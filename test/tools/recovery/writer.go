// Sets each key that it reads from standard input with go-redis, and prints `ok` or the error.
package main

import (
	"bufio"
	"context"
	"fmt"
	"os"
	"strings"
	"time"

	"github.com/redis/go-redis/v9"
)

func main() {
	var limit time.Duration // Zero selects the default.
	if os.Args[1] == "recommended" {
		limit = time.Second
	}
	var client redis.Cmdable
	if nodes := os.Getenv("REDIS_NODES"); nodes != "" {
		client = redis.NewClusterClient(&redis.ClusterOptions{
			Addrs:                      strings.Split(nodes, ","),
			DialTimeout:                limit,
			ReadTimeout:                limit,
			ClusterStateReloadInterval: limit,
		})
	} else if os.Getenv("REDIS_SENTINELS") == "" {
		client = redis.NewClient(&redis.Options{
			Addr:        os.Getenv("REDIS_HOST") + ":" + os.Getenv("REDIS_PORT"),
			DialTimeout: limit,
			ReadTimeout: limit,
		})
	} else {
		client = redis.NewFailoverClient(&redis.FailoverOptions{
			MasterName:    os.Getenv("REDIS_SENTINEL_NAME"),
			SentinelAddrs: strings.Split(os.Getenv("REDIS_SENTINELS"), ","),
			DialTimeout:   limit,
			ReadTimeout:   limit,
		})
	}
	for keys := bufio.NewScanner(os.Stdin); keys.Scan(); {
		if err := client.Set(context.Background(), keys.Text(), "1", 0).Err(); err != nil {
			fmt.Printf("%q\n", err)
		} else {
			fmt.Println("ok")
		}
	}
}
