<!-- The command line tells people what matters itself; HOLDFAST_LOG=info shows what the libraries say. -->
<configuration>
  <appender name="STDERR" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder><pattern>%d{HH:mm:ss.SSS} %-5level %logger{0} %msg%n</pattern></encoder>
  </appender>
  <logger name="dev.holdfast.console" level="INFO"/>
  <root level="${HOLDFAST_LOG:-OFF}"><appender-ref ref="STDERR"/></root>
</configuration>
