// Run with go test, in a project that has Faultline installed.
package failover

import (
	"bufio"
	"encoding/json"
	"io"
	"net/http"
	"os"
	"os/exec"
	"strings"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
)

// up starts a deployment for this test and sets its variables, unless FAULTLINE_URL names one already.
func up(t *testing.T, target string) {
	if os.Getenv("FAULTLINE_URL") != "" {
		return
	}
	command := exec.Command("npx", "--no", "--", "faultline", "up", target, "--json", "--stop-on-eof")
	command.Stderr = os.Stderr
	input, _ := command.StdinPipe()
	output, _ := command.StdoutPipe()
	if err := command.Start(); err != nil {
		t.Fatal("faultline did not start:", err)
	}
	lines := bufio.NewReader(output)
	var first struct {
		Ready struct{ Env map[string]string }
	}
	line, _ := lines.ReadBytes('\n')
	go io.Copy(io.Discard, lines)
	t.Cleanup(func() {
		input.Close()
		command.Wait()
	})
	if err := json.Unmarshal(line, &first); err != nil {
		t.Fatal("faultline did not start:", err)
	}
	for name, value := range first.Ready.Env {
		t.Setenv(name, value)
	}
}

func TestWritesRecoverAfterThePrimaryIsKilled(t *testing.T) {
	up(t, "sentinel")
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
