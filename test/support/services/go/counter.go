// Counts each request with go-redis.
package main

import (
	"context"
	"log"
	"net/http"
	"os"
	"time"

	"github.com/redis/go-redis/v9"
)

func subscribe(ctx context.Context, client *redis.Client, subscriber string) {
	news := client.Subscribe(ctx, "news")
	defer news.Close()
	if subscriber == "waits" {
		for range news.Channel() {
		}
	}
	for {
		if _, err := news.ReceiveTimeout(ctx, 5*time.Second); err != nil {
			return
		}
	}
}

func main() {
	options, err := redis.ParseURL(os.Getenv("REDIS_URL"))
	if err != nil {
		log.Fatal(err)
	}
	// BEGIN client
	options.ReadTimeout = -1
	// END client
	client := redis.NewClient(options)

	go func() {
		for os.Args[1] != "none" {
			subscribe(context.Background(), client, os.Args[1])
			time.Sleep(100 * time.Millisecond)
		}
	}()
	http.HandleFunc("/", func(response http.ResponseWriter, request *http.Request) {
		if err := client.Incr(request.Context(), "visits").Err(); err != nil {
			http.Error(response, err.Error(), http.StatusServiceUnavailable)
		}
	})
	log.Fatal(http.ListenAndServe("127.0.0.1:"+os.Getenv("PORT"), nil))
}
