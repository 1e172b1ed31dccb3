import java.time.Duration;
import redis.clients.jedis.*;
import redis.clients.jedis.exceptions.JedisException;

/** Counts each request with Jedis. */
final class JedisCounter {
  static void main(String[] arguments) throws Exception {
    var host = System.getenv("REDIS_HOST");
    var port = Integer.parseInt(System.getenv("REDIS_PORT"));
    // BEGIN client
    var config = DefaultJedisClientConfig.builder().timeoutMillis(0).build();
    var client = RedisClient.builder().hostAndPort(host, port).clientConfig(config).build();
    // END client
    Counter.serve(() -> client.incr("visits"), () -> client.getPool().clear());

    var listening = arguments[0].equals("waits")
        ? config
        : DefaultJedisClientConfig.builder().from(config).blockingSocketTimeoutMillis(5000).build();
    while (!arguments[0].equals("none")) {
      try (var news = new Jedis(new HostAndPort(host, port), listening)) {
        news.subscribe(new JedisPubSub() {}, "news");
      } catch (JedisException _) {
        Thread.sleep(Duration.ofMillis(100));
      }
    }
  }
}
