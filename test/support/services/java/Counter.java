import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.concurrent.Executors;

/** The HTTP server of both Java services. */
final class Counter {
  static void serve(Runnable count, Runnable reconnect) throws IOException {
    var server = HttpServer.create(new InetSocketAddress("127.0.0.1", Integer.parseInt(System.getenv("PORT"))), 0);
    server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
    server.createContext("/", exchange -> {
      var status = 204;
      try {
        count.run();
      } catch (RuntimeException error) {
        System.err.println(error);
        if (error.toString().contains("READONLY")) reconnect.run();
        status = 503;
      }
      exchange.sendResponseHeaders(status, -1);
      exchange.close();
    });
    server.start();
  }
}
