import io.lettuce.core.*;
import io.lettuce.core.resource.*;
import io.netty.channel.Channel;
import io.netty.handler.timeout.ReadTimeoutHandler;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** Counts each request with Lettuce. */
final class LettuceCounter {
  static void main(String[] arguments) throws Exception {
    var uri = RedisURI.create(System.getenv("REDIS_URL"));
    // BEGIN client
    var client = RedisClient.create(uri);
    var connection = client.connect();
    // END client
    if (!arguments[0].equals("none")) {
      var news = (arguments[0].equals("waits") ? RedisClient.create(uri) : client).connectPubSub();
      news.sync().subscribe("news");
      client.getResources().eventExecutorGroup().scheduleAtFixedRate(news.async()::ping, 1, 1, TimeUnit.SECONDS);
    }
    Counter.serve(() -> connection.sync().incr("visits"), () -> connection.async().quit());
  }
}
