<?xml version="1.0" encoding="UTF-8"?>
<!--
  The log goes to stderr, so that stdout has only a command's output. With TIDEMARK_LOG_DIR a node writes it to files in
  that directory instead. TIDEMARK_LOG_FORMAT=json makes each event a JSON object on a line.
-->
<configuration>
  <statusListener class="ch.qos.logback.core.status.NopStatusListener"/>
  <conversionRule conversionWord="line" class="io.tidemark.deploy.logging.SingleLineMessage"/>
  <property name="pattern" value="%d{yyyy-MM-dd'T'HH:mm:ss.SSS} %-5level [%thread] %logger{24}: %line%n"/>

  <appender name="stderr" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder class="io.tidemark.deploy.logging.LogEncoder">
      <format>${TIDEMARK_LOG_FORMAT:-text}</format>
      <pattern>${pattern}</pattern>
    </encoder>
  </appender>

  <!-- A file ends at midnight or when it is full. The oldest are deleted after 30 days, or when all have 1 GB. -->
  <appender name="files" class="ch.qos.logback.core.rolling.RollingFileAppender">
    <file>${TIDEMARK_LOG_DIR}/tidemark.log</file>
    <rollingPolicy class="ch.qos.logback.core.rolling.SizeAndTimeBasedRollingPolicy">
      <fileNamePattern>${TIDEMARK_LOG_DIR}/tidemark-%d{yyyy-MM-dd}.%i.log.gz</fileNamePattern>
      <maxFileSize>50MB</maxFileSize>
      <maxHistory>30</maxHistory>
      <totalSizeCap>1GB</totalSizeCap>
    </rollingPolicy>
    <encoder class="io.tidemark.deploy.logging.LogEncoder">
      <format>${TIDEMARK_LOG_FORMAT:-text}</format>
      <pattern>${pattern}</pattern>
    </encoder>
  </appender>

  <logger name="org.apache.kafka" level="${TIDEMARK_KAFKA_LOG_LEVEL:-WARN}"/>
  <!-- These repeat the failure of a call, which its caller reports. -->
  <logger name="org.apache.kafka.clients.admin.internals" level="${TIDEMARK_KAFKA_LOG_LEVEL:-OFF}"/>
  <logger name="io.netty" level="WARN"/>
  <!-- These log flaws of clients' schemas and records, with their text and without a limit. -->
  <logger name="org.apache.avro" level="OFF"/>
  <logger name="com.networknt.schema" level="OFF"/>
  <!--
    The raft library logs each attempt to reach a controller or to elect one, several times a second. The package
    io.tidemark.controller.raft logs lost controllers, elections and voters, once each.
  -->
  <logger name="com.alipay.sofa.jraft" level="ERROR"/>
  <logger name="com.alipay.sofa.jraft.rpc.impl.AbstractClientService" level="OFF"/>
  <logger name="com.alipay.sofa.jraft.core.ReplicatorGroupImpl" level="OFF"/>
  <root level="${TIDEMARK_LOG_LEVEL:-INFO}">
    <!-- bin/tidemark sets it to "files" for a node with TIDEMARK_LOG_DIR. -->
    <appender-ref ref="${tidemark.log.appender:-stderr}"/>
  </root>
</configuration>
