<?xml version="1.0" encoding="UTF-8"?>
<!-- The names of Kafka's scripts: with .sh as in Apache's distribution, and without as in Confluent's. They are copies,
     since a script resolves symbolic links to find its installation and its name. -->
<component xmlns="http://maven.apache.org/ASSEMBLY-COMPONENT/2.2.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
           xsi:schemaLocation="http://maven.apache.org/ASSEMBLY-COMPONENT/2.2.0 http://maven.apache.org/xsd/assembly-component-2.2.0.xsd">
  <files>
    <file><source>src/main/dist/bin/kafka-server-start.sh</source><fileMode>0755</fileMode><destName>bin/kafka-server-start</destName></file>
    <file><source>src/main/script/kafka-tool.sh</source><fileMode>0755</fileMode><destName>bin/kafka-acls</destName></file>
    <file><source>src/main/script/kafka-tool.sh</source><fileMode>0755</fileMode><destName>bin/kafka-acls.sh</destName></file>
    <file><source>src/main/script/kafka-tool.sh</source><fileMode>0755</fileMode><destName>bin/kafka-broker-api-versions</destName></file>
    <file><source>src/main/script/kafka-tool.sh</source><fileMode>0755</fileMode><destName>bin/kafka-broker-api-versions.sh</destName></file>
    <file><source>src/main/script/kafka-tool.sh</source><fileMode>0755</fileMode><destName>bin/kafka-cluster</destName></file>
    <file><source>src/main/script/kafka-tool.sh</source><fileMode>0755</fileMode><destName>bin/kafka-cluster.sh</destName></file>
    <file><source>src/main/script/kafka-tool.sh</source><fileMode>0755</fileMode><destName>bin/kafka-configs</destName></file>
    <file><source>src/main/script/kafka-tool.sh</source><fileMode>0755</fileMode><destName>bin/kafka-configs.sh</destName></file>
    <file><source>src/main/script/kafka-tool.sh</source><fileMode>0755</fileMode><destName>bin/kafka-console-consumer</destName></file>
    <file><source>src/main/script/kafka-tool.sh</source><fileMode>0755</fileMode><destName>bin/kafka-console-consumer.sh</destName></file>
    <file><source>src/main/script/kafka-tool.sh</source><fileMode>0755</fileMode><destName>bin/kafka-console-producer</destName></file>
    <file><source>src/main/script/kafka-tool.sh</source><fileMode>0755</fileMode><destName>bin/kafka-console-producer.sh</destName></file>
    <file><source>src/main/script/kafka-tool.sh</source><fileMode>0755</fileMode><destName>bin/kafka-consumer-groups</destName></file>
    <file><source>src/main/script/kafka-tool.sh</source><fileMode>0755</fileMode><destName>bin/kafka-consumer-groups.sh</destName></file>
    <file><source>src/main/script/kafka-tool.sh</source><fileMode>0755</fileMode><destName>bin/kafka-consumer-perf-test</destName></file>
    <file><source>src/main/script/kafka-tool.sh</source><fileMode>0755</fileMode><destName>bin/kafka-consumer-perf-test.sh</destName></file>
    <file><source>src/main/script/kafka-tool.sh</source><fileMode>0755</fileMode><destName>bin/kafka-get-offsets</destName></file>
    <file><source>src/main/script/kafka-tool.sh</source><fileMode>0755</fileMode><destName>bin/kafka-get-offsets.sh</destName></file>
    <file><source>src/main/script/kafka-tool.sh</source><fileMode>0755</fileMode><destName>bin/kafka-leader-election</destName></file>
    <file><source>src/main/script/kafka-tool.sh</source><fileMode>0755</fileMode><destName>bin/kafka-leader-election.sh</destName></file>
    <file><source>src/main/script/kafka-tool.sh</source><fileMode>0755</fileMode><destName>bin/kafka-metadata-quorum</destName></file>
    <file><source>src/main/script/kafka-tool.sh</source><fileMode>0755</fileMode><destName>bin/kafka-metadata-quorum.sh</destName></file>
    <file><source>src/main/script/kafka-tool.sh</source><fileMode>0755</fileMode><destName>bin/kafka-producer-perf-test</destName></file>
    <file><source>src/main/script/kafka-tool.sh</source><fileMode>0755</fileMode><destName>bin/kafka-producer-perf-test.sh</destName></file>
    <file><source>src/main/script/kafka-tool.sh</source><fileMode>0755</fileMode><destName>bin/kafka-reassign-partitions</destName></file>
    <file><source>src/main/script/kafka-tool.sh</source><fileMode>0755</fileMode><destName>bin/kafka-reassign-partitions.sh</destName></file>
    <file><source>src/main/script/kafka-tool.sh</source><fileMode>0755</fileMode><destName>bin/kafka-server-stop</destName></file>
    <file><source>src/main/script/kafka-tool.sh</source><fileMode>0755</fileMode><destName>bin/kafka-server-stop.sh</destName></file>
    <file><source>src/main/script/kafka-tool.sh</source><fileMode>0755</fileMode><destName>bin/kafka-storage</destName></file>
    <file><source>src/main/script/kafka-tool.sh</source><fileMode>0755</fileMode><destName>bin/kafka-storage.sh</destName></file>
    <file><source>src/main/script/kafka-tool.sh</source><fileMode>0755</fileMode><destName>bin/kafka-topics</destName></file>
    <file><source>src/main/script/kafka-tool.sh</source><fileMode>0755</fileMode><destName>bin/kafka-topics.sh</destName></file>
  </files>
</component>
