package dev.drover.cli.status;

import dev.drover.cli.common.ResponsePrinter;
import dev.drover.cli.common.SiteOption;
import dev.drover.client.CommandClient;
import dev.drover.client.LocalRoute;
import dev.drover.client.OperatorCertificate;
import dev.drover.format.InputException;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.OperatorRequest.Encoded;
import dev.drover.protocol.OperatorRequest.ShowStatus;
import dev.drover.protocol.socket.CommandSocket.EncodedResponse;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Runs {@code status} and {@code status --check} without the parser of the command line. On a
 * member, it also parses no site file and no JSON while its {@link RememberedRoute} is current. In
 * every other case the usual client takes over, and no request is sent twice.
 *
 * <p>The short path avoids lambdas, streams and regular expressions: the first use of each takes
 * several milliseconds.
 */
public final class MinimalStatusClient {
  private static final String ROUTE_FILE = "drover.route";

  private final SiteOption site;
  private final @Nullable Path routeFile;
  private final ShowStatus request;

  /**
   * Creates a client.
   *
   * @param cache the directory of the class archive, which only the program's owner can write to;
   *     null to remember nothing
   * @param arguments a command line that it {@link #accepts}
   */
  public MinimalStatusClient(SiteOption site, @Nullable Path cache, String... arguments) {
    this.site = site;
    routeFile = cache == null ? null : cache.toAbsolutePath().resolve(ROUTE_FILE);
    request = StatusCommand.request(false, false, arguments.length > 1);
  }

  /** Returns whether it can run a command line. */
  public static boolean accepts(String... arguments) {
    List<String> words = List.of(arguments);
    return words.equals(List.of("status")) || words.equals(List.of("status", "--check"));
  }

  /** Prints the status, and returns the exit code. */
  public int run(PrintWriter out, PrintWriter err) throws IOException, InputException {
    return new StatusPrinter(request, new ResponsePrinter(out, err)).print(ask(err));
  }

  private CommandResponse ask(PrintWriter err) throws IOException, InputException {
    if (routeFile == null) {
      return site.createClient(err).send(request);
    }
    RememberedRoute remembered = RememberedRoute.read(routeFile, site.file());
    if (remembered == null) {
      return askBySiteFiles(routeFile, err);
    }
    EncodedResponse local = send(remembered.route());
    if (local != null && remembered.data().equals(local.data())) {
      return local.withoutData();
    }
    return complete(
        site.createClient(err), local, remembered.sources(), remembered.contents(), routeFile);
  }

  private CommandResponse askBySiteFiles(Path file, PrintWriter err)
      throws IOException, InputException {
    List<String> sources =
        site.clientFiles().stream().map(source -> source.toAbsolutePath().toString()).toList();
    String contents;
    try {
      contents = FileContents.describe(sources);
    } catch (IOException notComparable) {
      return site.createClient(err).send(request);
    }
    CommandClient client = site.createClient(err);
    LocalRoute route = client.localRoute();
    return complete(client, route == null ? null : send(route), sources, contents, file);
  }

  private @Nullable EncodedResponse send(LocalRoute route) throws IOException {
    Encoded encoded = request.encode();
    return route.send(encoded.verb(), encoded.arguments().values());
  }

  /**
   * Lets the usual client finish, and remembers the route if the short path would have sufficed.
   */
  private CommandResponse complete(
      CommandClient client,
      @Nullable EncodedResponse local,
      List<String> sources,
      String contents,
      Path file)
      throws IOException {
    CommandResponse response = client.complete(request, local);
    LocalRoute route = client.localRoute();
    String data = local == null ? null : local.data();
    if (route != null
        && data != null
        // The short path reads no certificate, so it could not warn of an expiry.
        && !OperatorCertificate.expires(client.site())
        && !response.result().isUnknownCommand()
        && !client.hasLaterNodes(response)) {
      new RememberedRoute(sources, contents, route, data).tryToWrite(file);
    }
    return response;
  }
}
