// Run with mvn test, in a project that has Faultline installed.
import static org.junit.jupiter.api.Assertions.*;

import io.lettuce.core.*;
import io.lettuce.core.codec.StringCodec;
import io.lettuce.core.masterreplica.MasterReplica;
import java.io.*;
import java.net.URI;
import java.net.http.*;
import java.time.Duration;
import java.util.*;
import java.util.concurrent.CancellationException;
import java.util.regex.Pattern;
import org.junit.jupiter.api.*;

class FailoverTest {
  private final Map<String, String> env = new HashMap<>(System.getenv());
  private Process faultline;

  /** Starts a deployment, unless FAULTLINE_URL names one already. */
  @BeforeEach
  void up() throws IOException {
    if (!env.getOrDefault("FAULTLINE_URL", "").isEmpty()) return;
    faultline = new ProcessBuilder("npx", "--no", "--", "faultline", "up", "sentinel", "--json", "--stop-on-eof")
        .redirectError(ProcessBuilder.Redirect.INHERIT).start();
    var lines = faultline.inputReader();
    var ready = lines.readLine();
    assertNotNull(ready, "faultline did not start");
    // The variables are in ready.env of the first line, which is JSON.
    Pattern.compile("\"((?:REDIS|FAULTLINE)_\\w+)\":\"([^\"]*)\"").matcher(ready).results()
        .forEach(match -> env.put(match.group(1), match.group(2)));
    new Thread(() -> lines.lines().forEach(event -> {})).start();
  }

  @AfterEach
  void down() throws Exception {
    if (faultline == null) return;
    faultline.getOutputStream().close();
    faultline.waitFor();
  }

  @Test
  void writesRecoverAfterThePrimaryIsKilled() throws Exception {
    var uri = RedisURI.create("redis-sentinel://" + env.get("REDIS_SENTINELS") + "#" + env.get("REDIS_SENTINEL_NAME"));
    // Unlike client.connect, MasterReplica subscribes to the sentinels' failover events.
    try (var client = RedisClient.create(); var connection = MasterReplica.connect(client, StringCodec.UTF8, uri)) {
      connection.setTimeout(Duration.ofSeconds(1));
      var redis = connection.sync();
      redis.set("before", "kept");
      assertEquals(2, redis.waitForReplication(2, 900)); // Replication is asynchronous: without WAIT, the write may be lost.

      var kill = HttpRequest.newBuilder(URI.create(env.get("FAULTLINE_URL") + "/inject"))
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
