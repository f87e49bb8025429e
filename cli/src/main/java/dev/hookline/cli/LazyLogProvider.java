package dev.hookline.cli;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.ServiceLoader;
import org.slf4j.ILoggerFactory;
import org.slf4j.Logger;
import org.slf4j.helpers.NOP_FallbackServiceProvider;
import org.slf4j.spi.SLF4JServiceProvider;

/**
 * Starts Log4j only when there is a warning or an error to log, because its start takes a quarter
 * of a short command's time. The launcher selects this provider unless a log level is set.
 */
public final class LazyLogProvider extends NOP_FallbackServiceProvider {
  @Override
  public ILoggerFactory getLoggerFactory() {
    return LazyLogProvider::logger;
  }

  private static Logger logger(String name) {
    InvocationHandler handler =
        (proxy, method, arguments) ->
            switch (method.getName()) {
              case "isTraceEnabled", "isDebugEnabled", "isInfoEnabled" -> false;
              case "trace", "debug", "info" -> null;
              default -> method.invoke(Log4j.FACTORY.getLogger(name), arguments);
            };
    Class<?>[] types = {Logger.class};
    return (Logger) Proxy.newProxyInstance(Logger.class.getClassLoader(), types, handler);
  }

  private static final class Log4j {
    static final ILoggerFactory FACTORY = start();

    private static ILoggerFactory start() {
      SLF4JServiceProvider provider =
          ServiceLoader.load(SLF4JServiceProvider.class).findFirst().orElseThrow();
      provider.initialize();
      return provider.getLoggerFactory();
    }
  }
}
