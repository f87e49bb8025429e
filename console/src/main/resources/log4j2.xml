<?xml version="1.0" encoding="UTF-8"?>
<Configuration status="WARN">
  <Appenders>
    <Console name="stdout" target="SYSTEM_OUT">
      <PatternLayout pattern="%d{yyyy-MM-dd'T'HH:mm:ss.SSS'Z'}{UTC} %-5level %c{1} %enc{%m}{CRLF}%n%xEx">
        <!-- Replace control characters, so that text from a request cannot inject terminal escape sequences. -->
        <Replace regex="[\x00-\x08\x0B-\x1F\x7F-\x9F\x{61C}\x{200E}\x{200F}\x{2028}-\x{202E}\x{2066}-\x{2069}]" replacement="?"/>
      </PatternLayout>
    </Console>
  </Appenders>
  <Loggers>
    <Logger name="io.javalin" level="warn"/>
    <Logger name="org.eclipse.jetty" level="warn"/>
    <!-- These two loggers warn about every malformed request, which would let anyone fill the log. -->
    <Logger name="org.eclipse.jetty.http" level="error"/>
    <Logger name="org.eclipse.jetty.util.HostPort" level="error"/>
    <Root level="info">
      <AppenderRef ref="stdout"/>
    </Root>
  </Loggers>
</Configuration>
