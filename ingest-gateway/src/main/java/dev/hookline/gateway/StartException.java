package dev.hookline.gateway;

import io.javalin.util.JavalinBindException;
import java.net.InetSocketAddress;
import java.util.function.IntSupplier;

/** The gateway could not start. The message is one line for the operator. */
public final class StartException extends Exception {
  private static final long serialVersionUID = 1L;

  private StartException(String message, Throwable cause) {
    super(message.replaceAll("\\s*\\R\\s*", " "), cause);
  }

  static StartException of(String setting, Exception cause) {
    Throwable root = cause;
    while (root.getCause() != null) {
      root = root.getCause();
    }
    return new StartException(setting + ": " + root.getMessage(), cause);
  }

  /** Starts a server and returns its port. If that fails, the exception names the setting. */
  static int bind(String section, InetSocketAddress address, IntSupplier start)
      throws StartException {
    try {
      return start.getAsInt();
    } catch (JavalinBindException e) {
      throw new StartException(
          section
              + ": cannot listen on "
              + address.getHostString()
              + ":"
              + address.getPort()
              + ", the port is in use or not allowed; free it or choose another port",
          e);
    } catch (RuntimeException e) {
      throw of(section, e);
    }
  }
}
