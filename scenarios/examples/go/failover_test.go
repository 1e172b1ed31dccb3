// Run with: npx --no -- faultline up sentinel -- go test
package failover

import (
	"net/http"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
)

func TestWritesRecoverAfterThePrimaryIsKilled(t *testing.T) {
	ctx := t.Context()
	client := redis.NewFailoverClient(&redis.FailoverOptions{
		MasterName:    os.Getenv("REDIS_SENTINEL_NAME"),
		SentinelAddrs: strings.Split(os.Getenv("REDIS_SENTINELS"), ","),
		DialTimeout:   time.Second,
		ReadTimeout:   time.Second,
	})
	defer client.Close()
	// Replication is asynchronous: without WAIT, the write may be lost.
	if err := client.Set(ctx, "before", "kept", 0).Err(); err != nil || client.Wait(ctx, 2, time.Second).Val() != 2 {
		t.Fatal("the write did not reach both replicas:", err)
	}

	step := strings.NewReader(`{"do": "kill", "target": "primary"}`)
	if reply, err := http.Post(os.Getenv("FAULTLINE_URL")+"/inject", "application/json", step); err != nil || reply.StatusCode != 200 {
		t.Fatal("the fault was not injected:", reply, err)
	}

	for killed := time.Now(); client.Set(ctx, "after", "written", 0).Err() != nil; time.Sleep(100 * time.Millisecond) {
		if time.Since(killed) > 20*time.Second {
			t.Fatal("writes did not recover within 20 s")
		}
	}
	if value, err := client.Get(ctx, "before").Result(); value != "kept" {
		t.Fatal("the earlier write is missing:", err)
	}
}
