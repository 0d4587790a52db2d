<?xml version="1.0" encoding="UTF-8"?>
<!-- For scripts/faults: its own output says what happens, so the libraries report only their errors. -->
<configuration>
  <appender name="stderr" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder>
      <pattern>%d{HH:mm:ss.SSS} %-5level %logger{24}: %msg%n</pattern>
    </encoder>
  </appender>
  <!-- Without an engine a run uses namespaces, which is no error. -->
  <logger name="org.testcontainers.dockerclient" level="OFF"/>
  <root level="ERROR">
    <appender-ref ref="stderr"/>
  </root>
</configuration>
