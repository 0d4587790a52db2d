<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.tidemark</groupId>
    <artifactId>tidemark</artifactId>
    <version>2.0.0-SNAPSHOT</version>
  </parent>
  <artifactId>tidemark-testing</artifactId>
  <packaging>pom</packaging>
  <name>testing</name>
  <description>What tests and measures the whole product. None of it is in the distribution.</description>
  <modules>
    <module>kafka-peer</module>
    <module>kafka-3</module>
    <module>mirror-maker</module>
    <module>rules</module>
    <module>cluster</module>
    <module>conformance</module>
    <module>faults</module>
    <module>bench</module>
    <module>fuzz</module>
    <module>model</module>
    <module>system</module>
  </modules>
  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <executions>
          <execution>
            <!-- End-to-end tests: they run the distribution, so they come after it was packed. -->
            <id>distribution</id>
            <phase>integration-test</phase>
            <goals>
              <goal>test</goal>
            </goals>
            <configuration>
              <test>${it.test}</test>
              <forkCount>${it.forkCount}</forkCount>
              <failIfNoSpecifiedTests>false</failIfNoSpecifiedTests>
              <!-- Of these, too, the longest come early so. -->
              <runOrder>alphabetical</runOrder>
              <includes>
                <include>${it.pattern}</include>
              </includes>
              <includesFile>${it.includesFile}</includesFile>
              <excludesFile>${it.excludesFile}</excludesFile>
            </configuration>
          </execution>
        </executions>
        <configuration>
          <environmentVariables>
            <!-- Tests clean up by themselves, and the engine is on this machine: nothing has to be fetched for either. -->
            <TESTCONTAINERS_RYUK_DISABLED>true</TESTCONTAINERS_RYUK_DISABLED>
            <TESTCONTAINERS_HOST_OVERRIDE>localhost</TESTCONTAINERS_HOST_OVERRIDE>
          </environmentVariables>
          <systemPropertyVariables>
            <tidemark.home>${tidemark.target}/tidemark</tidemark.home>
            <tidemark.version>${project.version}</tidemark.version>
            <!-- Where AotCache keeps what makes the nodes start sooner. -->
            <tidemark.aot>${tidemark.target}/aot</tidemark.aot>
            <tidemark.compiler>${surefire.compiler}</tidemark.compiler>
          </systemPropertyVariables>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
