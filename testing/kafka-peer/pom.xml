<?xml version="1.0" encoding="UTF-8"?>
<!--
  Apache Kafka's own server and tools, for tests and benchmarks that compare. Nothing of it ships, and it is on
  no class path of ours: its jars go to target/lib, and run in class loaders or processes of their own. It has
  no parent, since it needs Kafka's versions of what both use.
-->
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <groupId>io.tidemark</groupId>
  <artifactId>tidemark-kafka-peer</artifactId>
  <version>0.1.0-SNAPSHOT</version>
  <packaging>pom</packaging>
  <name>testing/kafka-peer</name>
  <properties>
    <kafka.peer.version>4.3.1</kafka.peer.version>
    <!-- scripts/faults puts another version beside the one above, for which there is no jar of MirrorMaker. -->
    <kafka.peer.directory>${project.build.directory}/lib</kafka.peer.directory>
    <kafka.mirror.version>4.3.1</kafka.mirror.version>
  </properties>
  <dependencies>
    <dependency>
      <groupId>org.apache.kafka</groupId>
      <artifactId>kafka_2.13</artifactId>
      <version>${kafka.peer.version}</version>
    </dependency>
    <dependency>
      <groupId>org.apache.kafka</groupId>
      <artifactId>kafka-tools</artifactId>
      <version>${kafka.peer.version}</version>
    </dependency>
    <dependency>
      <!-- MirrorMaker 2, and with it Kafka Connect. -->
      <groupId>org.apache.kafka</groupId>
      <artifactId>connect-mirror</artifactId>
      <version>${kafka.mirror.version}</version>
    </dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <version>3.9.0</version>
        <executions>
          <execution>
            <phase>generate-resources</phase>
            <goals>
              <goal>copy-dependencies</goal>
            </goals>
            <configuration>
              <outputDirectory>${kafka.peer.directory}</outputDirectory>
              <includeScope>runtime</includeScope>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
