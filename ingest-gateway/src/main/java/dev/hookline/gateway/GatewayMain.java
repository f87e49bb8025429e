package dev.hookline.gateway;

import dev.hookline.config.ConnectionStore;
import dev.hookline.config.SettingException;
import dev.hookline.config.Settings;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;

/** Starts a gateway from the command line: {@code GatewayMain [--config FILE]}. */
public final class GatewayMain {

  private static final Path DEFAULT_CONFIG = Path.of("conf", "demo.yaml");
  private static final int EXIT_START_FAILED = 1;
  private static final int EXIT_INVALID_CONFIG = 2;

  private GatewayMain() {}

  /**
   * Runs until SIGTERM or SIGINT.
   *
   * @param args {@code --config FILE}, or nothing for {@code conf/demo.yaml}
   */
  public static void main(String[] args) {
    try {
      Path file = file(List.of(args));
      Gateway gateway = Gateway.start(() -> load(file, System.getenv()), Clock.systemUTC());
      Runtime.getRuntime().addShutdownHook(new Thread(gateway::close, "drain"));
    } catch (SettingException e) {
      exit(e, EXIT_INVALID_CONFIG);
    } catch (StartException e) {
      exit(e, EXIT_START_FAILED);
    }
  }

  static GatewayConfig load(Path file, Map<String, String> environment) {
    GatewayConfig config = Settings.load(file, GatewayConfig.class, environment);
    return ConnectionStore.of(environment).map(config::withConnections).orElse(config);
  }

  private static Path file(List<String> args) {
    if (args.isEmpty()) {
      return DEFAULT_CONFIG;
    }
    if (args.size() == 2 && args.get(0).equals("--config")) {
      return Path.of(args.get(1));
    }
    throw new SettingException("command line", "must be --config FILE, or nothing");
  }

  private static void exit(Exception e, int code) {
    System.err.println("hookline gateway: " + e.getMessage());
    System.exit(code);
  }
}
