// Run with: npx --no -- faultline up sentinel -- mvn -q test
import static org.junit.jupiter.api.Assertions.*;

import io.lettuce.core.*;
import io.lettuce.core.codec.StringCodec;
import io.lettuce.core.masterreplica.MasterReplica;
import java.net.URI;
import java.net.http.*;
import java.time.Duration;
import java.util.concurrent.CancellationException;
import org.junit.jupiter.api.Test;

class FailoverTest {
  @Test
  void writesRecoverAfterThePrimaryIsKilled() throws Exception {
    var uri = RedisURI.create("redis-sentinel://" + System.getenv("REDIS_SENTINELS") + "#" + System.getenv("REDIS_SENTINEL_NAME"));
    // Unlike client.connect, MasterReplica subscribes to the sentinels' failover events.
    try (var client = RedisClient.create(); var connection = MasterReplica.connect(client, StringCodec.UTF8, uri)) {
      connection.setTimeout(Duration.ofSeconds(1));
      var redis = connection.sync();
      redis.set("before", "kept");
      assertEquals(2, redis.waitForReplication(2, 900)); // Replication is asynchronous: without WAIT, the write may be lost.

      var kill = HttpRequest.newBuilder(URI.create(System.getenv("FAULTLINE_URL") + "/inject"))
          .header("Content-Type", "application/json")
          .POST(HttpRequest.BodyPublishers.ofString("{\"do\": \"kill\", \"target\": \"primary\"}"));
      assertEquals(200, HttpClient.newHttpClient().send(kill.build(), HttpResponse.BodyHandlers.discarding()).statusCode());

      assertTimeoutPreemptively(Duration.ofSeconds(20), () -> {
        while (true) {
          try {
            return redis.set("after", "written");
          } catch (RedisException | CancellationException error) { // A failover cancels queued commands.
            Thread.sleep(100);
          }
        }
      });
      assertEquals("kept", redis.get("before"));
    }
  }
}
