// Sets each key that it reads from standard input with Lettuce, and prints `ok` or the error.
import io.lettuce.core.*;
import io.lettuce.core.api.StatefulRedisConnection;
import io.lettuce.core.api.sync.RedisStringCommands;
import io.lettuce.core.cluster.*;
import io.lettuce.core.codec.StringCodec;
import io.lettuce.core.masterreplica.MasterReplica;
import java.time.Duration;
import java.util.*;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

class Writer {
  static final Duration LIMIT = Duration.ofSeconds(1);

  static RedisStringCommands<String, String> sentinel(boolean isRecommended) {
    var uri = RedisURI.create("redis-sentinel://" + System.getenv("REDIS_SENTINELS") + "#" + System.getenv("REDIS_SENTINEL_NAME"));
    if (!isRecommended) return RedisClient.create().connect(uri).sync();
    var connection = MasterReplica.connect(RedisClient.create(), StringCodec.UTF8, uri);
    connection.setTimeout(LIMIT);
    return connection.sync();
  }

  static RedisStringCommands<String, String> cluster(boolean isRecommended) {
    var uris = Arrays.stream(System.getenv("REDIS_NODES").split(",")).map(node -> RedisURI.create("redis://" + node)).toList();
    if (isRecommended) uris.forEach(uri -> uri.setTimeout(LIMIT));
    var client = RedisClusterClient.create(uris);
    if (isRecommended) {
      var refresh = ClusterTopologyRefreshOptions.builder().enablePeriodicRefresh(LIMIT).build();
      client.setOptions(ClusterClientOptions.builder().topologyRefreshOptions(refresh).build());
    }
    // On a busy machine, a new JVM can exceed the timeout while it loads its classes.
    for (int attempt = 1; ; attempt++) {
      try {
        return client.connect().sync();
      } catch (RedisException error) {
        if (attempt == 5) throw error;
      }
    }
  }

  /** As recommended, it replaces its connection after each error. */
  static Consumer<String> endpoint(boolean isRecommended) {
    var client = RedisClient.create(System.getenv("REDIS_URL"));
    var current = new AtomicReference<StatefulRedisConnection<String, String>>(client.connect());
    if (!isRecommended) return key -> current.get().sync().set(key, "1");
    client.setOptions(ClientOptions.builder().socketOptions(SocketOptions.builder().connectTimeout(LIMIT).build()).build());
    return key -> {
      if (current.get() == null) current.set(client.connect());
      try {
        current.get().setTimeout(LIMIT);
        current.get().sync().set(key, "1");
      } catch (RedisException error) {
        current.getAndSet(null).close();
        throw error;
      }
    };
  }

  static Consumer<String> writer(boolean isRecommended) {
    var isCluster = System.getenv("REDIS_NODES") != null;
    if (!isCluster && System.getenv("REDIS_SENTINELS") == null) return endpoint(isRecommended);
    var redis = isCluster ? cluster(isRecommended) : sentinel(isRecommended);
    return key -> redis.set(key, "1");
  }

  public static void main(String[] words) {
    var write = writer(words[0].equals("recommended"));
    for (var keys = new Scanner(System.in); keys.hasNextLine(); ) {
      try {
        write.accept(keys.nextLine());
        System.out.println("ok");
      } catch (RedisException | CancellationException error) {
        System.out.println(error.toString().replace('\n', ' '));
      }
    }
    System.exit(0);
  }
}
